import SwiftSyntax

/// A place in a source file where one small change alters the meaning.
struct Site: Hashable {
  /// Where the changed syntax begins, in UTF-8 bytes from the start of the file.
  var offset: Int
  /// Where it ends: in `a && b && c` two conjunctions begin at one place.
  var end: Int
  var change: Change

  init(_ node: some SyntaxProtocol, _ change: Change) {
    offset = node.positionAfterSkippingLeadingTrivia.utf8Offset
    end = node.endPositionBeforeTrailingTrivia.utf8Offset
    self.change = change
  }
}

/// What is changed. The program is built once with both meanings, and a switch chooses between them while it runs.
enum Change: Hashable {
  /// Another operator between the same operands: a bound, a comparison, a sign.
  case infix(String)
  /// The opposite of a condition.
  case negate
  /// Another constant.
  case literal(String)
  /// A statement that is left out.
  case delete

  /// What the operators of the sources are exchanged for.
  static let operators = [
    "<": "<=", "<=": "<", ">": ">=", ">=": ">", "==": "!=", "!=": "==", "&&": "||", "||": "&&", "+": "-", "-": "+",
    "*": "+", "/": "*", "+=": "-=", "-=": "+=",
  ]
}
