// swift-tools-version: 6.1
import PackageDescription

/// Every target of this package has the stricter import rules. `make` and CI take warnings for errors, by a flag there: a package with
/// unsafe flags of its own cannot be depended on by version.
let strict: [SwiftSetting] = [
  .enableUpcomingFeature("ExistentialAny"),
  .enableUpcomingFeature("InternalImportsByDefault"),
  .enableUpcomingFeature("MemberImportVisibility"),
]

/// A library target; its tests lie beside it: `Name` and `NameTests`.
///
/// With `files`, the YAML files beside the sources are built into the module.
func module(_ name: String, _ dependencies: [Target.Dependency] = [], files: Bool = false) -> Target {
  .target(name: name, dependencies: dependencies, swiftSettings: strict, plugins: files ? ["EmbedFiles"] : nil)
}

func tests(
  of name: String, _ dependencies: [Target.Dependency] = [], fixtures: Bool = false, exclude: [String] = []
) -> Target {
  .testTarget(
    name: "\(name)Tests", dependencies: [.target(name: name)] + dependencies, exclude: exclude,
    resources: fixtures ? [.copy("Fixtures")] : nil, swiftSettings: strict)
}

/// What can be depended on one by one.
let libraries = [
  "Timelines", "Simulator", "StrictYAML", "Dialects", "Protocols", "Scenarios", "Imports", "Facts", "Telling", "Checks",
  "Sweeps", "Science", "Notes", "Scenes", "Diagrams", "Sketches", "CairoRenderer", "WorldlineKit", "WorldlineCommands",
]

let argumentParser: Target.Dependency = .product(name: "ArgumentParser", package: "swift-argument-parser")

let package = Package(
  name: "worldline",
  platforms: [.macOS(.v15)],
  products: [.executable(name: "worldline", targets: ["worldline"])]
    + libraries.map { .library(name: $0, targets: [$0]) },
  dependencies: [
    .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2")
  ],
  targets: [
    module("Timelines"),
    module("Simulator", ["Timelines"]),
    .systemLibrary(name: "CYAML", pkgConfig: "yaml-0.1", providers: [.apt(["libyaml-dev"]), .brew(["libyaml"])]),
    module("StrictYAML", ["Timelines", "CYAML"]),
    module("Dialects", ["Timelines", "StrictYAML"], files: true),
    .systemLibrary(
      name: "CSodium", pkgConfig: "libsodium", providers: [.apt(["libsodium-dev"]), .brew(["libsodium"])]),
    module("Protocols", ["Timelines", "Simulator", "Dialects", "CSodium"], files: true),
    module("Scenarios", ["Timelines", "Simulator", "Dialects", "Protocols", "Facts", "StrictYAML"]),
    module("Imports", ["Timelines", "StrictYAML", "Dialects", "CDeflate"], files: true),
    module("Facts", ["Timelines", "Dialects"]),
    module("Telling", ["Timelines", "Dialects", "Facts"]),
    module("Checks", ["Timelines", "Dialects", "Facts"]),
    module("Sweeps", ["Timelines", "Dialects", "Protocols", "Scenarios", "Facts"]),
    module("Science", ["Timelines", "Simulator", "Protocols", "Scenarios", "Facts", "Telling", "Sweeps"]),
    module("Notes", ["Timelines", "StrictYAML"]),
    module("Scenes"),
    module("Diagrams", ["Timelines", "StrictYAML", "Dialects", "Facts", "Telling", "Scenes"]),
    module("Sketches", ["Scenes"]),
    .systemLibrary(name: "CCairo", pkgConfig: "cairo", providers: [.apt(["libcairo2-dev"]), .brew(["cairo"])]),
    .systemLibrary(name: "CPango", pkgConfig: "pangocairo", providers: [.apt(["libpango1.0-dev"]), .brew(["pango"])]),
    .systemLibrary(
      name: "CDeflate", pkgConfig: "libdeflate", providers: [.apt(["libdeflate-dev"]), .brew(["libdeflate"])]),
    module("CairoRenderer", ["Scenes", "CCairo", "CPango", "CDeflate"]),
    .executableTarget(
      name: "SceneToC", dependencies: ["Scenes", "CairoRenderer", "CCairo"], path: "Benchmarks/SceneToC",
      swiftSettings: strict),
    .systemLibrary(name: "CBacktrace"),
    module(
      "WorldlineKit",
      [
        "Timelines", "Simulator", "Dialects", "Protocols", "Scenarios", "Imports", "Facts", "Telling", "Checks",
        "Scenes",
        "Diagrams", "CairoRenderer",
      ]),
    .target(
      name: "WorldlineCommands",
      dependencies: [
        "Timelines", "Simulator", "Dialects", "Protocols", "Scenarios", "Imports", "Facts", "Telling", "Checks",
        "Sweeps", "Science", "Scenes", "Diagrams", "Sketches", "CairoRenderer", "Notes", "CBacktrace", "StrictYAML",
        argumentParser,
      ],
      swiftSettings: strict, plugins: ["BuildOrigin"]),
    .executableTarget(
      name: "worldline", dependencies: ["WorldlineCommands"], swiftSettings: strict, plugins: ["BuildOrigin"]),
    // Tools of the build, and the plugins that run them: nobody has to commit what they write.
    .executableTarget(name: "CodeDigest", swiftSettings: strict),
    .plugin(name: "BuildOrigin", capability: .buildTool(), dependencies: ["CodeDigest"], path: "Sources/BuildOrigin"),
    .executableTarget(name: "FileEmbedder", swiftSettings: strict),
    .plugin(name: "EmbedFiles", capability: .buildTool(), dependencies: ["FileEmbedder"], path: "Sources/EmbedFiles"),
    .executableTarget(
      name: "FloodBenchmark", dependencies: ["Timelines", "Simulator"], path: "Benchmarks/FloodBenchmark",
      swiftSettings: strict),
    .executableTarget(
      name: "GossipBenchmark", dependencies: ["Timelines", "Protocols"], path: "Benchmarks/GossipBenchmark",
      swiftSettings: strict),
    .executableTarget(
      name: "RunBenchmark", dependencies: ["Timelines", "Scenarios"], path: "Benchmarks/RunBenchmark",
      swiftSettings: strict),
    // The example is a package of its own; here it is built for the tests, with the modules that are there already.
    .executableTarget(
      name: "OwnProtocol", dependencies: ["WorldlineKit", "WorldlineCommands"],
      path: "examples/OwnProtocol/Sources/OwnProtocol", swiftSettings: strict),

    tests(of: "Timelines", exclude: ["Fixtures"]),
    tests(of: "Simulator", ["Timelines"]),
    tests(of: "Dialects", ["Timelines"], exclude: ["Fixtures"]),
    tests(
      of: "Protocols", ["Timelines", "Simulator", "Dialects", "Facts", "Telling", "Checks"],
      exclude: ["Fixtures", "Scenarios"]),
    tests(of: "Scenarios", ["Timelines", "Simulator", "Protocols", "StrictYAML"], fixtures: true),
    tests(of: "Imports", ["Timelines", "Dialects", "Facts"], fixtures: true),
    tests(of: "Telling", ["Timelines", "Dialects", "Facts", "Checks", "Protocols", "Scenarios", "Imports"]),
    tests(of: "Sweeps", ["Timelines", "Protocols", "Scenarios", "Facts"]),
    tests(of: "Science", ["Timelines", "Scenarios", "Facts", "Sweeps"], exclude: ["Fixtures"]),
    tests(of: "Notes"),
    tests(of: "Scenes"),
    tests(
      of: "Diagrams",
      [
        "Timelines", "Dialects", "Facts", "Telling", "Scenes", "Simulator", "Protocols", "Scenarios", "Imports",
        "CairoRenderer",
      ],
      fixtures: true),
    tests(of: "Sketches", ["Scenes"]),
    tests(of: "CairoRenderer", ["Scenes", "CCairo"]),
    tests(of: "CodeDigest"),
    .testTarget(
      name: "ClaimsTests",
      dependencies: ["Timelines", "Dialects", "Facts", "Checks", "Telling", "Protocols", "Scenarios", "Simulator"],
      swiftSettings: strict),
    .testTarget(
      name: "WorldlineTests",
      dependencies: ["worldline", "CodeDigest", "Simulator", "Timelines", "Scenes", "CairoRenderer"],
      exclude: ["Fixtures"], swiftSettings: strict),
  ]
)

// `make fuzz` builds every module with the counters that fuzzing wants, and nobody else builds this.
if Context.environment["WORLDLINE_FUZZ"] != nil {
  package.targets.append(
    .executableTarget(
      name: "Fuzz",
      dependencies: [
        "Timelines", "Dialects", "Protocols", "Scenarios", "Imports", "Facts", "Telling", "Checks", "Scenes",
        "Diagrams", "CairoRenderer", "Notes",
      ],
      path: "Fuzz", exclude: ["run"], swiftSettings: strict))
}

// `make docs` alone needs the plugin that writes documentation.
if Context.environment["WORLDLINE_DOCS"] != nil {
  package.dependencies.append(.package(url: "https://github.com/swiftlang/swift-docc-plugin", from: "1.4.0"))
}
