/// A rule of composition that a still life breaks, with the measured number.
public struct CompositionFault: Hashable, Sendable, CustomStringConvertible {
  /// What is demanded of a still life, of its finished ink, and of the minutes on the sheet.
  public enum Rule: String, CaseIterable, Sendable {
    /// Neighbours in depth overlap by 8 to 35 % of the smaller outline, in the order of the arrangement.
    case overlap
    /// Outlines, the table's edge and the frame cross clearly or keep 2 % of the width apart.
    case tangency
    /// The axes of the tall and the round object and the middle of the flat one's top lie within 3 % of a third.
    case thirds
    /// Objects keep 5 % from the frame.
    case margin
    /// The group fills at least 62 % of the frame's height.
    case size
    /// Ellipses open as the eye rises.
    case ellipse
    /// All cast shadows point one way, within 1°.
    case shadowDirection
    /// 6 to 15 % of the finished panel is ink.
    case inkCoverage
    /// Cast shadows are darker than form shade by 12 L* or more.
    case shadowDepth
    /// Neighbouring masses differ by 12 L* or more.
    case massContrast
    /// The parts of the timing bar add up.
    case timing
    /// No object stands in another: seen from above they keep apart.
    case footing
    /// What is upright on the table is upright on the page.
    case verticals
    /// No leaf is seen folded over itself.
    case foldedLeaf
    /// A shadow ends 2 % inside the frame or runs 3 % beyond it, and the table's edge cuts none off.
    case shadowFrame
    /// Shadow shapes have no crumbs and no saw-teeth.
    case scraps
    /// Three points, one of each object, make a triangle with no angle over 140°.
    case triangle
    /// Three points of two or three objects lie in a line within 1.5 % of its length.
    case line
    /// Edges of two objects lie on one plumb line, within 0.75 % of the frame's width.
    case plumb
    /// The shadow of a point of a rim or a corner is seen on the contour of the shadow.
    case ray
    /// The light is drawn on the side that the prompt names.
    case lamp
  }

  /// The rule that `reason` falls short of.
  public var rule: Rule
  /// What was measured, with its number.
  public var reason: String

  init(_ rule: Rule, _ reason: String) {
    self.rule = rule
    self.reason = reason
  }

  public var description: String { "\(rule.rawValue): \(reason)" }
}

extension Double {
  /// "12.3 %".
  var percent: String { "\((self * 1000).rounded() / 10) %" }
}
