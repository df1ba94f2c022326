import Scenes

extension Mask {
  /// A piece of shadow smaller than this is a scrap, in squares of the frame's width: 11 by 11 pixels of 436.
  static let scrap = 0.00064

  /// Every pixel as most of those within `reach`, a part of the width, are: teeth and hairs go, narrow gaps close.
  ///
  /// - Parameter oneIn: a pixel is set where more than one in so many round it are.
  func smoothed(reach: Double = 0.006, oneIn: Int = 2) -> Mask {
    let reach = max(Int(Double(width) * reach), 1)
    guard let box = bounds else { return self }
    let (left, top) = (Int(box.minX), Int(box.minY))
    let (columns, rows) = (Int(box.width), Int(box.height))
    // How many pixels of the box are set above and left of each corner.
    var sums = [Int32](repeating: 0, count: (columns + 1) * (rows + 1))
    for y in 0..<rows {
      var row: Int32 = 0
      for x in 0..<columns {
        if values[(top + y) * width + left + x] > 127 { row += 1 }
        sums[(y + 1) * (columns + 1) + x + 1] = sums[y * (columns + 1) + x + 1] + row
      }
    }
    var result = self
    for y in 0..<rows {
      let (above, below) = (max(y - reach, 0) * (columns + 1), min(y + reach + 1, rows) * (columns + 1))
      for x in 0..<columns {
        let (from, to) = (max(x - reach, 0), min(x + reach + 1, columns))
        let count = Int(sums[below + to] - sums[below + from] - sums[above + to] + sums[above + from])
        result.values[(top + y) * width + left + x] = oneIn * count > (2 * reach + 1) * (2 * reach + 1) ? 255 : 0
      }
    }
    return result
  }

  /// With its narrow gaps filled and nothing taken away.
  func closed() -> Mask {
    var result = smoothed()
    result.formUnion(self)
    return result
  }

  /// Without the pieces that are too small to be read as a shadow.
  func withoutScraps(under least: Double = scrap) -> Mask {
    var (result, left) = (self, self)
    for start in values.indices where left.values[start] > 127 {
      var piece = [start]
      left.values[start] = 0
      var next = 0
      while next < piece.count {
        let (x, y) = (piece[next] % width, piece[next] / width)
        next += 1
        func take(_ x: Int, _ y: Int) {
          guard left[x, y] > 127 else { return }
          left.values[y * width + x] = 0
          piece.append(y * width + x)
        }
        take(x - 1, y)
        take(x + 1, y)
        take(x, y - 1)
        take(x, y + 1)
      }
      if Double(piece.count) < least * Double(width * width) { for index in piece { result.values[index] = 0 } }
    }
    return result
  }
}
