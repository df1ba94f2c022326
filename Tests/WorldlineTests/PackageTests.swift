import Foundation
import Testing

/// What others get who depend on the package.
struct PackageTests {
  @Test(.enabled(if: Shell.has("swift-symbolgraph-extract"), "this toolchain extracts no symbol graphs"))
  func `every public declaration is described`() throws {
    let modules = Program.products.appending(path: "Modules").path
    let outcome = try Shell.run(
      "WORLDLINE_MODULES='\(modules)' packaging/public-interface --undocumented", in: Program.root)
    #expect(outcome.status == 0, "\(outcome.output)\(outcome.errors)")
  }

  @Test(.enabled(if: FileManager.default.fileExists(atPath: Program.products.path + "/../../toolchain"), "needs make"))
  func `the program asks nothing of Foundation`() throws {
    let symbols = try Shell.run("nm -u worldline", in: Program.products).output.split(separator: "\n")
    #expect(symbols.count > 100 && symbols.filter { $0.contains("Foundation") } == [])
    let dump = try Program.run(["--experimental-dump-help"])
    #expect(dump.status == 64 && dump.errors.contains("'swift build'"))
  }

  @Test func `the tutorial shows the whole example, and nothing else`() throws {
    let article = "Sources/WorldlineCommands/WorldlineCommands.docc/OwnProtocol.md"
    let text = try String(contentsOf: Program.root.appending(path: article), encoding: .utf8)
    let blocks = text.matches(of: /(?s)```swift\n(.*?)```/).map { String($0.1) }
    var shown: Set<Substring> = []
    let folder = Program.root.appending(path: "examples/OwnProtocol")
    let files =
      ["Package.swift"]
      + (try FileManager.default.subpathsOfDirectory(atPath: folder.path).filter {
        $0.hasPrefix("Sources") && $0.hasSuffix(".swift")
      })
    let sources = try files.map { try String(contentsOf: folder.appending(path: $0), encoding: .utf8) }
    for block in blocks {
      #expect(sources.contains { ("\n" + $0).contains("\n" + block) }, "no file has\n\(block)")
      shown.formUnion(block.split(separator: "\n"))
    }
    for line in sources.flatMap({ $0.split(separator: "\n") }) { #expect(shown.contains(line), "not shown: \(line)") }
  }

  /// A release of the sources as they are, in a repository of its own.
  private func released(_ version: String, in scratch: Scratch) throws -> String {
    let copy = scratch.path("worldline")
    let outcome = try Shell.run(
      """
      set -e
      mkdir '\(copy)'
      git ls-files -co --exclude-standard | while read -r file; do if [ -e "$file" ]; then echo "$file"; fi; done \
        | tar -cf - -T - | tar -xf - -C '\(copy)'
      cd '\(copy)'
      git init -q && git add -A
      git -c user.name=test -c user.email=test@localhost commit -qm release && git tag \(version)
      """, in: Program.root)
    try #require(outcome.status == 0, "\(outcome.errors)")
    return copy
  }

  /// Builds and runs a package with one program that depends on `product` of a release.
  private func run(_ program: String, with products: [String], of release: String, in scratch: Scratch) throws
    -> Program.Outcome
  {
    let list = products.map { ".product(name: \"\($0)\", package: \"worldline\")" }.joined(separator: ", ")
    try FileManager.default.createDirectory(at: scratch.file("fresh/Sources/fresh"), withIntermediateDirectories: true)
    try scratch.write(
      """
      // swift-tools-version: 6.1
      import PackageDescription
      let package = Package(
        name: "fresh", platforms: [.macOS(.v15)],
        dependencies: [.package(url: "file://\(release)", from: "0.2.0")],
        targets: [.executableTarget(name: "fresh", dependencies: [\(list)])])
      """, to: "fresh/Package.swift")
    try scratch.write(program, to: "fresh/Sources/fresh/main.swift")
    return try Shell.run("swift run -q", in: scratch.file("fresh"))
  }

  @Test func `timelines alone can be depended on by version, and build nothing of the others`() throws {
    let scratch = try Scratch()
    let outcome = try run(
      """
      import Timelines
      var timeline = Timeline(nodes: ["A", "B"])
      timeline.recordFault(.crash, at: Instant(microseconds: 5), node: NodeID(0))
      print(timeline.events.count)
      """, with: ["Timelines"], of: try released("0.2.0", in: scratch), in: scratch)
    #expect(outcome.status == 0 && outcome.output == "1\n", "\(outcome.output)\(outcome.errors)")
    let built = FileManager.default.enumerator(atPath: scratch.path("fresh/.build"))?.compactMap { $0 as? String } ?? []
    let modules = Set(built.filter { $0.hasSuffix(".swiftmodule") }.compactMap { $0.split(separator: "/").last })
    // The package manager builds the tools of the build as well.
    #expect(modules.contains("Timelines.swiftmodule"))
    #expect(modules.isDisjoint(with: ["Simulator", "Dialects", "Facts", "Scenes"].map { "\($0).swiftmodule"[...] }))
  }

  @Test(.enabled(if: Program.number("WORLDLINE_PACKAGES", otherwise: 0) > 0, "takes ten minutes: WORLDLINE_PACKAGES=1"))
  func `a fresh package draws a picture, by version`() throws {
    let scratch = try Scratch()
    let outcome = try run(
      """
      import WorldlineKit
      let facts = RunFacts(
        of: try ScenarioCatalog.scenario(named: "raft-leader-crash").run(seed: 11), in: ProtocolCatalog.dialects)
      let measurer = try PangoTextMeasurer()
      let scene = try Figure.named("space-time").scene(facts, FigureOptions(), measurer)
      print(try Renderer(measurer).render(scene, as: .svg).count > 10_000)
      """, with: ["WorldlineKit"], of: try released("0.2.0", in: scratch), in: scratch)
    #expect(outcome.status == 0 && outcome.output == "true\n", "\(outcome.output)\(outcome.errors)")
  }

  @Test(.enabled(if: Program.number("WORLDLINE_PACKAGES", otherwise: 0) > 0, "takes ten minutes: WORLDLINE_PACKAGES=1"))
  func `the example is a package of its own`() throws {
    let scratch = try Scratch()
    let outcome = try Shell.run(
      "swift run -q --scratch-path '\(scratch.path("build"))' OwnProtocol run token-ring-loss -o '\(scratch.path("ring.png"))'",
      in: Program.root.appending(path: "examples/OwnProtocol"))
    #expect(outcome.status == 0, "\(outcome.errors)")
    #expect(scratch.names.contains("ring.png"))
  }
}
