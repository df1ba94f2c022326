extension Item {
  /// The same item as part of another page: its own origin lies at `origin` there, and all lengths are `scale` times as long.
  public func placed(at origin: Point, scale: Double) -> Item {
    func place(_ point: Point) -> Point { origin + point * scale }
    func place(_ path: Path) -> Path {
      Path(
        path.elements.map { element in
          switch element {
          case .move(let point): .move(place(point))
          case .line(let point): .line(place(point))
          case .curve(let first, let second, let end): .curve(place(first), place(second), to: place(end))
          case .arc(let center, let radius, let from, let to):
            .arc(center: place(center), radius: radius * scale, from: from, to: to)
          case .close: .close
          }
        })
    }
    var item = self
    switch shape {
    case .fill(let path, let color): item.shape = .fill(place(path), color)
    case .stroke(let path, var stroke):
      (stroke.width, stroke.dash) = (stroke.width * scale, stroke.dash.map { $0 * scale })
      item.shape = .stroke(place(path), stroke)
    case .hatch(let path, var hatch):
      (hatch.width, hatch.gap) = (hatch.width * scale, hatch.gap * scale)
      item.shape = .hatch(place(path), hatch)
    case .text(var text):
      (text.position, text.size) = (place(text.position), text.size * scale)
      text.halo?.width *= scale
      text.extent = TextExtent(
        width: text.extent.width * scale, ascent: text.extent.ascent * scale, descent: text.extent.descent * scale)
      item.shape = .text(text)
    }
    return item
  }
}
