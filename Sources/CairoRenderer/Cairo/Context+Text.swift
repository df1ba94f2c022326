import CCairo
import CPango
import Scenes

extension Context {
  /// Sets one line of text: its halo first, then its letters. The halo lies behind the whole line, never over a letter.
  /// It covers spaces too: a piece of an arrow between two words reads as a full stop or a hyphen.
  func draw(_ text: Text, with measurer: PangoTextMeasurer) {
    guard let first = text.runs.first else { return }
    let isColorful = text.runs.contains { $0.color != first.color }
    let hasImages = !drawsPixels && text.mayHaveEmoji
    // A line whose emoji are taken out is one of its own, not the one that the measurer keeps.
    let shaped =
      isColorful || hasImages
      ? measurer.shape(text.runs, size: text.size, tabular: text.tabular, colored: isColorful)
      : measurer.line(of: text.runs, size: text.size, tabular: text.tabular)
    let width = shaped.extent.width
    let start = text.anchor == .start ? 0 : text.anchor == .middle ? -width / 2 : -width
    cairo_save(handle)
    cairo_translate(handle, text.position.x, text.position.y)
    if text.angle != 0 { cairo_rotate(handle, text.angle * .pi / 180) }
    if let halo = text.halo {
      setSource(halo.color)
      cairo_set_line_width(handle, 2 * halo.width)
      cairo_new_path(handle)
      for space in shaped.spaces {
        cairo_rectangle(handle, start + space.lowerBound, -text.size / 2, space.length, text.size / 2)
      }
      cairo_fill_preserve(handle)
      cairo_move_to(handle, start, 0)
      pango_cairo_layout_line_path(handle, shaped.line)
      cairo_stroke(handle)
    }
    for (run, offset) in hasImages ? shaped.emoji : [] {
      replaceByImage(run, at: start + offset, shaped.extent)
    }
    cairo_new_path(handle)
    cairo_move_to(handle, start, 0)
    setSource(first.color)
    if drawsPixels, !isColorful, text.isTurnedOutline {
      pango_cairo_layout_line_path(handle, shaped.line)
      cairo_fill(handle)
    } else {
      pango_cairo_show_layout_line(handle, shaped.line)
    }
    cairo_new_path(handle)
    cairo_restore(handle)
  }

  /// Pixels of an emoji for each logical one: 384 to the inch.
  private static let sharpness = 4.0

  /// Draws the emoji of a run as an image, and empties its glyphs. Cairo would give them one pixel for each unit of a document, which is a blur.
  private func replaceByImage(_ run: UnsafeMutablePointer<PangoGlyphItem>, at x: Double, _ line: TextExtent) {
    guard let glyphs = run.pointee.glyphs else { return }
    let width = Double(pango_glyph_string_get_width(glyphs)) / Double(PANGO_SCALE)
    let ascent = line.ascent.rounded(.up)
    let pixels = [width, ascent + line.descent].map { Int(($0 * Self.sharpness).rounded(.up)) }
    // One that is too long for an image stays as it is.
    guard let image = try? ImageSurface(width: pixels[0], height: pixels[1], opaque: false),
      let inner = try? Context(image.handle, scale: Self.sharpness)
    else { return }
    cairo_move_to(inner.handle, 0, ascent)
    pango_cairo_show_glyph_string(inner.handle, run.pointee.item.pointee.analysis.font, glyphs)
    cairo_save(handle)
    cairo_translate(handle, x, -ascent)
    cairo_scale(handle, 1 / Self.sharpness, 1 / Self.sharpness)
    cairo_set_source_surface(handle, image.handle, 0, 0)
    cairo_paint(handle)
    cairo_restore(handle)
    for index in 0..<Int(glyphs.pointee.num_glyphs) { glyphs.pointee.glyphs[index].glyph = Self.emptyGlyph }
  }

  /// `PANGO_GLYPH_EMPTY`, a macro that Swift does not see.
  private static let emptyGlyph: PangoGlyph = 0x0FFF_FFFF
}

extension Text {
  /// Whether an image gets the text as outlines. Cairo puts each glyph of an image on a whole pixel, so that the letters
  /// of a turned line dance; outlines stay where they belong. Emoji have none.
  fileprivate var isTurnedOutline: Bool { angle.truncatingRemainder(dividingBy: 90) != 0 && !mayHaveEmoji }

  /// They lie above U+2300.
  fileprivate var mayHaveEmoji: Bool { runs.contains { $0.string.unicodeScalars.contains { $0.value >= 0x2300 } } }
}

extension ClosedRange<Double> {
  fileprivate var length: Double { upperBound - lowerBound }
}
