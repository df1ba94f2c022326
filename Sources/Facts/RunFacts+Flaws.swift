import Timelines

extension RunFacts {
  /// The mistakes that are built into the program of a simulated run, by their words in the setting `flaws`.
  package var flaws: [String] {
    header.settings.last { $0.key == "flaws" }?.value.split(separator: ",").map(String.init) ?? []
  }
}
