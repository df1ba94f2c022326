/// What can be shown in one still life and in no other: its relations, and a ray that finds a shadow.
struct Lesson: Sendable {
  /// At most one of each kind.
  var relations: [Relation]
  var ray: RayTriangle?
  /// Whether the longest shadow, that of the tall object, is seen to begin at it.
  var isShadowJoined: Bool

  /// Looks at a size of its own, so that sheet and plates teach the same.
  init(_ life: StillLife) {
    let view = View(life, width: 360, shadowCells: 4)
    relations = RelationFinder(view).all
    ray = RayTriangle(bestIn: view)
    isShadowJoined = view.isJoinedToShadow(0)
  }

  /// How many wishes are open: a line through all three objects, a ray that nothing hides, a gap, one between two
  /// objects, and a plumb line along edges. A joined shadow counts as three: it is seen in every panel.
  var wishes: Int {
    let isTied = relations.contains { $0.kind == .line && $0.objects == 3 }
    let areSure = [Relation.Kind.gap, .plumb].map { kind in relations.contains { $0.kind == kind && !$0.isMakeshift } }
    return ([isTied, ray?.isClear == true, relations.contains { $0.kind == .gap }] + areSure).count { !$0 }
      + (isShadowJoined ? 0 : 3)
  }

  /// What is not there to be taught. A gap that equals a width is shown where there is one, and not asked for.
  var faults: [CompositionFault] {
    let wanted: [(Relation.Kind, CompositionFault)] = [
      (.triangle, CompositionFault(.triangle, "every triangle has an angle over \(Relation.widestAngle)°")),
      (.line, CompositionFault(.line, "no three points lie in a line within \(Relation.straightness.percent)")),
      (.plumb, CompositionFault(.plumb, "no two edges lie on a plumb line within \(Relation.reach.percent)")),
    ]
    return wanted.filter { kind, _ in !relations.contains { $0.kind == kind && $0.holds } }.map(\.1)
      + (ray == nil ? [CompositionFault(.ray, "no rim and no corner has its shadow on a contour in sight")] : [])
  }
}
