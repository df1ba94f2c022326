import CairoRenderer
import Scenes

/// An entry of a gallery, drawn, measured and held against its files. Making one writes nothing, so many are made at once.
struct GalleryPicture: Sendable {
  let scene: Scene
  let legibility: LegibilityReport
  /// What has to be written; nothing in a check.
  private(set) var newFiles: [(path: String, bytes: [UInt8])] = []
  /// What a check has found, a line for each file that is stale.
  private(set) var faults: [String] = []

  init(_ entry: GalleryList.Entry, of list: GalleryList, in folder: String, isCheck: Bool, isTrusted: Bool) throws {
    let drawing = try list.laidOut(entry, isTrusted: isTrusted)
    scene = drawing.scene
    do throws(RenderError) {
      legibility = try Renderer(drawing.measurer).lint(drawing.scene, embedWidth: drawing.scene.width)
    } catch {
      throw Failure(.badInput, "\(list.file):\(entry.number): \(error.description)")
    }
    for file in entry.files { try compare("\(folder)/\(file)", with: drawing, isCheck: isCheck) }
    if entry.isDarkToo {
      let dark = try list.laidOut(entry.dark, isTrusted: isTrusted)
      try compare("\(folder)/\(entry.dark.name).png", with: dark, isCheck: isCheck)
    }
  }

  /// A picture that shows the same keeps its bytes.
  private mutating func compare(_ path: String, with drawing: Illustration, isCheck: Bool) throws {
    let checked = try RecordedPicture(ifAt: path).map { try PictureCheck(of: $0, against: drawing) }
    switch (checked, isCheck) {
    case (nil, true): faults.append("\(path): it is missing, or no picture of ours")
    case (nil, false): newFiles.append((path, try drawing.file(named: path)))
    case (let checked?, true): if let fault = checked.fault { faults.append("\(path): \(fault)") }
    case (let checked?, false): if checked.needsWriting { newFiles.append((path, checked.bytes)) }
    }
  }
}
