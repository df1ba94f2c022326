import Foundation
import Testing

/// A picture is stale when its scene differs; the rest of its recipe explains why.
struct PictureCheckTests {
  private static let command = ["run", "raft-election", "--scale", "1"]
  private let folder: Scratch

  init() throws { folder = try Scratch() }

  private func drawn(_ name: String = "a.svg", _ more: [String] = []) throws -> DrawnPicture {
    try DrawnPicture(Self.command + more, name, in: folder)
  }

  /// What is drawn for the command with other words and without remarks, as if it were the command's own picture.
  private func oldScene() throws -> DrawnPicture {
    var picture = try drawn("a.svg", ["--title", "Old words", "--no-callouts"])
    try picture.replace(",\"--title\",\"Old words\",\"--no-callouts\"", with: "")
    try picture.replace(" --title 'Old words' --no-callouts\"", with: "\"")
    return picture
  }

  @Test(arguments: ["a.svg", "a.png"])
  func `the same scene of another release is not stale, and what differs is told`(name: String) throws {
    var picture = try drawn(name)
    let (release, code) = (try picture.member("worldline"), try picture.member("code"))
    try picture.setMember("worldline", to: "0.0.1")
    try picture.setMember("code", to: String(repeating: "c", count: code.count))
    try picture.write(sealed: true)
    let (status, words) = try picture.check()
    let other = try picture.member("code")
    #expect(status == 0)
    #expect(
      words == "the same picture: drawn by worldline 0.0.1, now \(release); drawing code \(other), now \(code)\n")
    // It keeps its bytes.
    #expect(try Program.run(["redraw", picture.file.path]).status == 0)
    #expect(try DrawnPicture(at: picture.file).recipe == picture.recipe)
  }

  @Test func `other pixels of the same scene are not stale when something explains them`() throws {
    var picture = try drawn("a.png")
    let whole = picture.bytes
    picture.changePixels()
    try picture.replace("\"libraries\":\"cairo 1", with: "\"libraries\":\"cairo 0")
    try picture.write(sealed: true)
    let (status, words) = try picture.check()
    #expect(status == 0 && words.hasPrefix("the same scene in other bytes: with cairo 0."), "\(words)")
    #expect(try Program.run(["redraw", picture.file.path]).status == 0)
    #expect(try DrawnPicture(at: picture.file).bytes == whole)
  }

  @Test(arguments: [false, true])
  func `a pixel that was changed by hand is found, whichever release drew it`(isOfOtherCode: Bool) throws {
    var picture = try drawn("a.png")
    if isOfOtherCode { try picture.setMember("code", to: String(repeating: "c", count: picture.member("code").count)) }
    try picture.write(sealed: true)
    #expect(try picture.check().status == 0)
    picture = try DrawnPicture(at: picture.file)
    picture.changePixels()
    try picture.write(sealed: false)
    let (status, words) = try picture.check()
    #expect(status == 1 && words.hasPrefix("the file was changed after the picture was drawn\n"), "\(words)")
  }

  @Test func `a PDF with more in it than was drawn is found`() throws {
    var picture = try drawn("a.pdf")
    #expect(try picture.check().words == "the same bytes\n")
    try picture.replace("%%EOF", with: "%%EOF\n%")
    try picture.write(sealed: false)
    let (status, words) = try picture.check()
    #expect(status == 1 && words.hasPrefix("the file was changed"), "\(words)")
  }

  @Test(arguments: [("worldline", "0.0.1"), ("font", "Other"), ("timeline", "1234"), ("code", "1234")])
  func `a recipe that was changed by hand is found`(key: String, value: String) throws {
    var picture = try drawn()
    try picture.setMember(key, to: value)
    try picture.write(sealed: false)
    let (status, words) = try picture.check()
    #expect(status == 1)
    let told = key == "timeline" ? "the recipe was changed by hand" : "the recipe was changed after"
    #expect(words.contains(told), "\(words)")
  }

  @Test func `another run is a mistake of the recipe only when the same code would draw it`() throws {
    var picture = try drawn()
    let now = try picture.member("timeline")
    try picture.setMember("timeline", to: "1234")
    try picture.write(sealed: true)
    var (status, words) = try picture.check()
    #expect(status == 1 && words.contains("although release and drawing code are the same"), "\(words)")
    #expect(try Program.run(["redraw", picture.file.path]).status == 65)
    try picture.setMember("code", to: "5678")
    try picture.write(sealed: true)
    (status, words) = try picture.check()
    #expect(status == 0, "\(words)")
    #expect(
      words.contains("the timeline had the digest 1234, now \(now), because the program runs this otherwise since"),
      "\(words)")
  }

  @Test func `a scene that differs is told by what differs and why`() throws {
    let now = try drawn("now.svg")
    var picture = try oldScene()
    try picture.setMember("code", to: "5678")
    try picture.write(sealed: true)
    let (status, words) = try picture.check()
    #expect(status == 1)
    let lines = words.split(separator: "\n").map(String.init)
    #expect(lines[0] == "stale")
    #expect(lines[1] == "  the headline was \"Old words\", is \"A clean election: A leads after 236 ms\"", "\(words)")
    let remarks = "  remarks in the margin: there were none, now 6 (the first \"All start as followers in t0.\" at "
    #expect(lines.contains { $0.hasPrefix(remarks) }, "\(words)")
    let code = try now.member("code")
    #expect(lines.contains("  because: drawing code 5678, now \(code)"), "\(words)")
    #expect(try Program.run(["redraw", picture.file.path]).status == 0)
    #expect(try DrawnPicture(at: picture.file).bytes == now.bytes)
    // With the same code there is no reason that could be told.
    picture = try oldScene()
    try picture.write(sealed: true)
    #expect(try picture.check().words.contains("\n  nothing that its recipe holds explains it\n"))
  }

  // MARK: Pictures of releases whose recipes held less

  @Test(arguments: ["a.svg", "a.png"])
  func `an old recipe is read, and the same picture is not stale`(name: String) throws {
    let now = try drawn(name)
    var picture = now
    // A PNG's chunk would have to become shorter, so there the members get names that nobody reads.
    if name.hasSuffix("svg") {
      try picture.forgetScene()
    } else {
      for key in ["code", "scene"] { try picture.replace("\"\(key)\":", with: "\"\(key.uppercased())\":") }
    }
    try picture.write(sealed: false)
    let (status, words) = try picture.check()
    let code = try now.member("code")
    #expect(status == 0 && words == "the same picture: drawing code not recorded, now \(code)\n", "\(words)")
    let recipe = try Program.run(["recipe", picture.file.path]).output
    #expect(recipe.contains("drawing code  not recorded\n") && recipe.contains("scene         not recorded\n"))
    // Drawn again, it can be told later what differs.
    #expect(try Program.run(["redraw", picture.file.path]).status == 0)
    #expect(try DrawnPicture(at: picture.file).bytes == now.bytes)
  }

  @Test func `of an old recipe it is told what is known, and that the rest is not`() throws {
    var picture = try oldScene()
    try picture.forgetScene()
    try picture.write(sealed: false)
    var (status, words) = try picture.check()
    #expect(status == 1 && words.contains("stale\n  the headline was \"Old words\", is "), "\(words)")
    picture = try drawn()
    try picture.forgetScene()
    try picture.replace("<path ", with: "<path  ")
    try picture.write(sealed: false)
    (status, words) = try picture.check()
    #expect(status == 1 && words.contains("it is not known whether the scene differs"), "\(words)")
    // Nor whether another run is the program's or the recipe's.
    picture = try drawn()
    try picture.setMember("timeline", to: "1234")
    try picture.forgetScene()
    try picture.write(sealed: false)
    #expect(try picture.check().words.contains("or the recipe was changed, is not known"))
  }
}
