/// What a surface is made of, by which it is hatched.
enum Material: String, CaseIterable, Sendable {
  case porcelain, cover, pages, clay, soil, leaf, stem, glass, paper, peel, card, canvas, rubber, metal, cloth, glaze

  /// Leaves and their stalks: too slight to be moved, measured or to throw a shadow one by one.
  var isGreen: Bool { self == .leaf || self == .stem }
}
