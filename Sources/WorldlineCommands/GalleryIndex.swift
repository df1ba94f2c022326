import Scenes

/// The page of a gallery: by topic, each picture small, with its headline and the command that draws it.
struct GalleryIndex {
  private var body = ""
  private var isInTable = false

  mutating func begin(_ topic: String) {
    body += "\n## \(topic)\n"
    isInTable = false
  }

  mutating func add(_ entry: GalleryList.Entry, _ scene: Scene) {
    if !isInTable { body += "\n| | |\n|---|---|\n" }
    isInTable = true
    let alt = scene.description.markdownEscaped.replacing("\"", with: "&quot;")
    let image = "<img src=\"\(entry.name).png\" width=\"300\" alt=\"\(alt)\">"
    let picture =
      entry.isDarkToo
      ? "<picture><source media=\"(prefers-color-scheme: dark)\" srcset=\"\(entry.name)-dark.png\">\(image)</picture>"
      : image
    let command = entry.words.map { $0.contains(" ") ? "'\($0)'" : $0 }.joined(separator: " ").replacing(
      "|", with: "\\|")
    body +=
      "| <a href=\"\(entry.name).png\">\(picture)</a> | **\(scene.title.markdownEscaped)**"
      + (entry.hasSVG ? " ([SVG](\(entry.name).svg))" : "") + "<br>`worldline \(command)` |\n"
  }

  func page(drawnWith tools: String) -> String {
    "# Gallery\n\nEach picture shows what no other shows, and is drawn by the command beside it. `make gallery` draws them again, and many "
      + "more into `pictures/`. [How legible they are](legibility.md) is measured.\n" + body
      + "\nDrawn with \(tools).\n"
  }
}

extension String {
  /// Safe inside a paragraph or an image description of Markdown.
  var markdownEscaped: String {
    var result = ""
    for character in self {
      if "\\[]<>*_`|".contains(character) { result.append("\\") }
      result.append(character.isNewline ? " " : character)
    }
    return result
  }
}
