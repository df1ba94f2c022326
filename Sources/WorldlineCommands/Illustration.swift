import CairoRenderer
import Scenes
import Timelines

/// A picture laid out and not yet drawn, with what has to be known to draw and to describe it.
struct Illustration {
  /// Its title and description are the headline and the text for readers who cannot see it.
  var scene: Scene
  /// The name of the figure.
  var figure: String
  /// The runs it shows, where it shows single runs.
  var timelines: [Timeline]
  /// With what its texts were measured.
  var measurer: PangoTextMeasurer
  /// Pixels of a PNG for each pixel of the scene.
  var scale: Double
  /// Whether a PNG has 256 colours.
  var hasPalette: Bool
  /// What draws it again; empty until the command signs it.
  var recipe = PictureRecipe(arguments: [], font: "", inputs: [])

  init(
    _ scene: Scene, figure: String, of timelines: [Timeline] = [], _ measurer: PangoTextMeasurer, scale: Double,
    hasPalette: Bool = false
  ) {
    self.scene = scene
    self.figure = figure
    self.timelines = timelines
    self.measurer = measurer
    self.scale = scale
    self.hasPalette = hasPalette
  }

  /// The bytes of the file `path`, whose ending chooses the format.
  func file(named path: String) throws -> [UInt8] {
    guard let format = try Self.format(of: path) else { return Array(scene.dump(decimals: 6).utf8) }
    do {
      return try Renderer(measurer).render(
        scene, as: format == .png(scale: 2) ? .png(scale: scale, hasPalette: hasPalette) : format)
    } catch {
      throw Failure(.badInput, error.description)
    }
  }

  /// Writes the files; all are drawn before any is written.
  func write(to paths: [String]) throws {
    let files = try paths.map { path in try Progress.during("drawing \(path)") { try file(named: path) } }
    for (path, bytes) in zip(paths, files) { try Files.write(bytes, to: Files.target(of: path)) }
  }

  /// The format that the ending of a file name asks for; nil is the scene as text.
  static func format(of path: String) throws -> PictureFormat? {
    if path.lowercased().hasSuffix(".txt") { return nil }
    guard let format = PictureFormat(fileName: path) else {
      let ending = path.split(separator: ".").dropFirst().last.map(String.init) ?? ""
      let hint = nearestWord(to: ending, among: ["png", "svg", "pdf", "txt"]).map { "; did you mean .\($0)?" } ?? ""
      throw Failure(.usage, "-o \(path): the ending must be .png, .svg, .pdf or .txt\(hint)")
    }
    return format
  }

  /// Whether `path` ends like a picture.
  static func isPicture(_ path: String) -> Bool { PictureFormat(fileName: path) != nil }
}
