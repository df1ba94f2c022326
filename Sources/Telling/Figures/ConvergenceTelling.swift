package import Facts

/// The words over a convergence figure: those of the run.
package struct ConvergenceTelling {
  package let headline: String
  package let subtitle: String
  /// Nil where the run has a lesson of its own.
  private let lesson: NeverApart?

  package init(_ store: Replication, _ caption: Caption) {
    let lesson = store.divergences.isEmpty ? NeverApart(divergences: Count("divergences", 0)) : nil
    headline = lesson?.told ?? caption.headline
    subtitle = caption.subtitle
    self.lesson = lesson
  }

  /// What is said here and not of the run.
  package var sentences: [any Sentence] { [lesson].compactMap { $0 } }
}

/// "All replicas hold the same throughout".
private struct NeverApart: Sentence {
  let divergences: Count

  var told: String { "All replicas hold the same throughout" }
}
