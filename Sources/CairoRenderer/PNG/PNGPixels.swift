import CCairo
import CDeflate

/// The pixels of an image as PNG stores them: rows from the top, 8 bits for red, green, blue and, unless the image is opaque,
/// alpha.
///
/// No row is filtered. Filters help photographs; a drawing consists of areas and edges that repeat exactly, which they would
/// hide from the compressor.
struct PNGPixels: ~Copyable {
  /// Each row begins with a byte that says that it is not filtered.
  private enum Rows: ~Copyable {
    /// In the memory of the image that they were made from, and whose pixels they replace: asking the system for other memory
    /// takes longer than filling it.
    case image(ImageSurface)
    case array([UInt8])
  }

  let width: Int
  let height: Int
  let isOpaque: Bool
  /// Set when the rows hold places in it instead of colours.
  let palette: PNGPalette?
  private let rows: Rows

  /// Takes the pixels of `surface`, which must be an image of 24 or 32 bits.
  init(_ surface: consuming ImageSurface) {
    cairo_surface_flush(surface.handle)
    (width, height, palette) = (surface.width, surface.height, nil)
    isOpaque = cairo_image_surface_get_format(surface.handle) == CAIRO_FORMAT_RGB24
    if isOpaque, width > 1 {
      Self.pack(surface)
      rows = .image(surface)
    } else {
      rows = .array(Self.unpacked(surface, isOpaque: isOpaque))
    }
  }

  private init(_ image: borrowing PNGPixels, _ palette: PNGPalette, places: [UInt8]) {
    (width, height, isOpaque) = (image.width, image.height, image.isOpaque)
    self.palette = palette
    rows = .array(places)
  }

  /// Moves the pixels of an image that is wider than one together, from four bytes to three.
  private static func pack(_ surface: borrowing ImageSurface) {
    guard let data = cairo_image_surface_get_data(surface.handle) else { return }
    let (width, height) = (surface.width, surface.height)
    let stride = Int(cairo_image_surface_get_stride(surface.handle))
    let target = UnsafeMutableRawPointer(data)
    let second = UnsafeRawPointer(data).load(fromByteOffset: 4, as: UInt32.self)
    var place = 1
    for row in 0..<height {
      let line = UnsafeRawPointer(data + row * stride)
      // Four bytes are written at once. The last is written over by the next pixel, or is the one that begins the next row.
      for column in 0..<width {
        let color = line.load(fromByteOffset: 4 &* column, as: UInt32.self)
        target.storeBytes(of: color.byteSwapped >> 8, toByteOffset: place, as: UInt32.self)
        place &+= 3
      }
      place += 1
    }
    // At the very start they reach into what is not yet read.
    data[0] = 0
    for (place, shift) in zip(4..., [16, 8, 0]) { data[place] = UInt8(truncatingIfNeeded: second >> shift) }
  }

  private static func unpacked(_ surface: borrowing ImageSurface, isOpaque: Bool) -> [UInt8] {
    guard let data = cairo_image_surface_get_data(surface.handle) else { return [] }
    let stride = Int(cairo_image_surface_get_stride(surface.handle))
    var rows: [UInt8] = []
    rows.reserveCapacity(surface.height * (1 + 4 * surface.width))
    for row in 0..<surface.height {
      let line = UnsafeRawPointer(data + row * stride)
      rows.append(0)
      for column in 0..<surface.width {
        let pixel = line.load(fromByteOffset: 4 &* column, as: UInt32.self)
        let color = isOpaque ? pixel : straight(pixel)
        for shift in isOpaque ? [16, 8, 0] : [16, 8, 0, 24] { rows.append(UInt8(truncatingIfNeeded: color >> shift)) }
      }
    }
    return rows
  }

  /// A pixel whose colours are not multiplied by its alpha, as cairo keeps them.
  private static func straight(_ pixel: UInt32) -> UInt32 {
    let alpha = pixel >> 24
    if alpha == 0 { return 0 }
    if alpha == 255 { return pixel }
    func channel(_ shift: UInt32) -> UInt32 {
      min(255, ((pixel >> shift & 0xFF) * 255 + alpha / 2) / alpha) << shift
    }
    return alpha << 24 | channel(16) | channel(8) | channel(0)
  }

  /// The same image in few colours; as it is where that would be seen.
  consuming func inFewColors() -> PNGPixels {
    guard isOpaque else { return self }
    let (width, height) = (width, height)
    let pixels = withRows { rows in
      var pixels: [UInt32] = []
      pixels.reserveCapacity(width * height)
      for row in 0..<height {
        for place in stride(from: row * (1 + 3 * width) + 1, to: (row + 1) * (1 + 3 * width), by: 3) {
          pixels.append(UInt32(rows[place]) << 16 | UInt32(rows[place + 1]) << 8 | UInt32(rows[place + 2]))
        }
      }
      return pixels
    }
    guard let palette = PNGPalette(of: pixels, width: width) else { return self }
    var places: [UInt8] = []
    places.reserveCapacity(height * (width + 1))
    var last = (pixel: pixels.first ?? 0, place: palette.place(of: pixels.first ?? 0))
    for row in 0..<height {
      places.append(0)
      for pixel in pixels[row * width..<(row + 1) * width] {
        if pixel != last.pixel { last = (pixel, palette.place(of: pixel)) }
        places.append(last.place)
      }
    }
    return PNGPixels(self, palette, places: places)
  }

  private borrowing func withRows<Result>(_ body: (UnsafeBufferPointer<UInt8>) -> Result) -> Result {
    switch rows {
    case .image(let surface):
      let data = UnsafePointer(cairo_image_surface_get_data(surface.handle))
      return body(UnsafeBufferPointer(start: data, count: height * (1 + 3 * width)))
    case .array(let bytes): return bytes.withUnsafeBufferPointer(body)
    }
  }

  /// The chunk that says how large the image is and what a pixel holds.
  var header: [UInt8] {
    let (depth, kind): (UInt8, UInt8) = (8, palette != nil ? 3 : isOpaque ? 2 : 6)
    return PNGChunks.chunk(
      "IHDR", PNGChunks.bigEndian(UInt32(width)) + PNGChunks.bigEndian(UInt32(height)) + [depth, kind, 0, 0, 0])
  }

  /// The chunk with the compressed rows.
  func data() throws(RenderError) -> [UInt8] {
    // From level 8 on it takes twice the time and more, for files that are a few percent smaller. A palette is asked for
    // where files are kept: there a tenth less is worth half a second.
    guard let compressor = libdeflate_alloc_compressor(palette == nil ? 6 : 11) else {
      throw RenderError.malformed(format: "PNG", reason: "there is no memory to compress it in")
    }
    defer { libdeflate_free_compressor(compressor) }
    return withRows { rows in
      let bound = libdeflate_zlib_compress_bound(compressor, rows.count)
      let compressed = [UInt8](unsafeUninitializedCapacity: bound) { target, count in
        count = libdeflate_zlib_compress(compressor, rows.baseAddress, rows.count, target.baseAddress, bound)
      }
      return PNGChunks.chunk("IDAT", compressed)
    }
  }
}
