import Scenes

/// The rules by which the picture can be set up on a table and copied without learning something wrong.
extension CompositionCheck {
  /// A shadow that leaves the frame goes so far beyond it, in parts of its width: more than a tip is cut.
  static let shadowBeyond = 0.03
  /// The part of a leaf that may show its other side.
  static let fold = 0.02

  func footings() -> [CompositionFault] {
    let prints = life.objects.map { $0.footprint.map(\.onPlan) }
    return [(0, 1), (0, 2), (1, 2)].compactMap { first, second in
      let gap = Hull.gap(prints[first], prints[second])
      guard gap < Self.footing - 1e-9 else { return nil }
      return CompositionFault(.footing, "\(name(first)) and \(name(second)) stand \(Int(gap * 100)) mm apart")
    }
  }

  func verticals() -> [CompositionFault] {
    life.objects.compactMap { object in
      let lean = object.base.map { life.camera.frame($0 + .up) - life.camera.frame($0) }.map { ($0.x / $0.y).magnitude }
      guard let most = lean.max(), most > 0.001 else { return nil }
      return CompositionFault(.verticals, "the \(object.kind.rawValue) leans by \(most.percent)")
    }
  }

  func leaves() -> [CompositionFault] {
    life.objects.flatMap(\.patches).filter { $0.material == .leaf }.compactMap { leaf in
      let share = leaf.foldedShare(life.camera)
      return share > Self.fold ? CompositionFault(.foldedLeaf, "\(share.percent) of \(leaf.name) is folded over") : nil
    }
  }

  func shadowEnds() -> [CompositionFault] {
    life.objects.flatMap { object -> [CompositionFault] in
      let box = life.shadowBox(object)
      let sides = [("left", -box.minX), ("right", box.maxX - 1), ("bottom", box.maxY - Camera.aspect)]
      return sides.filter { $0.1 > -Self.clearance && $0.1 < Self.shadowBeyond }.map {
        CompositionFault(
          .shadowFrame,
          "the shadow of the \(object.kind.rawValue) ends \($0.1.magnitude.percent) from the \($0.0) of the frame")
      }
    }
  }

  func shadowsOnTable() -> [CompositionFault] {
    life.reach < life.tableDepth ? [] : [CompositionFault(.shadowFrame, "a shadow falls over the table's edge")]
  }
}
