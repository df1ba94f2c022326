import SwiftSyntax
import SwiftSyntaxBuilder

/// Writes both meanings into a file, each chosen place with its switch.
final class Mutator: SyntaxRewriter {
  private let numbers: [Site: Int]

  /// `numbers` has the mutant of each chosen place.
  init(_ numbers: [Site: Int]) {
    self.numbers = numbers
    super.init()
  }

  private func number(of node: some SyntaxProtocol, _ change: Change) -> Int? {
    numbers[Site(node, change)]
  }

  /// `text` in the place of `node`, with the spaces and comments around it.
  private func expression(_ text: String, for node: some SyntaxProtocol) -> ExprSyntax {
    var expression = ExprSyntax("\(raw: text)")
    expression.leadingTrivia = node.leadingTrivia
    expression.trailingTrivia = node.trailingTrivia
    return expression
  }

  override func visit(_ node: InfixOperatorExprSyntax) -> ExprSyntax {
    let inner = super.visit(node)
    guard let name = node.operator.as(BinaryOperatorExprSyntax.self)?.operator.text,
      let number = number(of: node, .infix(name)), let other = Change.operators[name],
      let infix = inner.as(InfixOperatorExprSyntax.self)
    else { return inner }
    let text = infix.trimmedDescription
    let changed = "\(infix.leftOperand.trimmedDescription) \(other) \(infix.rightOperand.trimmedDescription)"
    if ["+=", "-="].contains(name) {
      return expression("if mutantIsOn(\(number)) { \(changed) } else { \(text) }", for: node)
    }
    // A bound is met only where both sides are equal. To ask that, they are worked out twice, which no call may mind.
    let isPlainBound =
      ["<", "<=", ">", ">="].contains(name)
      && !node.trimmedDescription.replacing(/\b(abs|min|max)\(/, with: "").contains(/\w\(|\{/)
    let condition =
      isPlainBound ? ", \(infix.leftOperand.trimmedDescription) == \(infix.rightOperand.trimmedDescription)" : ""
    return expression("(mutantIsOn(\(number)\(condition)) ? (\(changed)) : (\(text)))", for: node)
  }

  override func visit(_ node: ConditionElementSyntax) -> ConditionElementSyntax {
    var element = super.visit(node)
    guard case .expression(let old) = node.condition, let number = number(of: old, .negate),
      case .expression(let condition) = element.condition
    else { return element }
    element.condition = .expression(
      expression("((\(condition.trimmedDescription)) != mutantIsOn(\(number)))", for: condition))
    return element
  }

  override func visit(_ node: IntegerLiteralExprSyntax) -> ExprSyntax {
    literal(node, is: node.literal.text, not: Int(node.literal.text).map { "\($0 + 1)" } ?? "")
  }

  override func visit(_ node: BooleanLiteralExprSyntax) -> ExprSyntax {
    literal(node, is: node.literal.text, not: node.literal.text == "true" ? "false" : "true")
  }

  private func literal(_ node: some ExprSyntaxProtocol, is text: String, not other: String) -> ExprSyntax {
    guard let number = number(of: node, .literal(other)) else { return ExprSyntax(node) }
    return expression("(mutantIsOn(\(number)) ? \(other) : \(text))", for: node)
  }

  override func visit(_ node: CodeBlockItemSyntax) -> CodeBlockItemSyntax {
    var item = super.visit(node)
    guard case .expr(let old) = node.item, let number = number(of: old, .delete), case .expr(let new) = item.item
    else { return item }
    item.item = .expr(expression("if !mutantIsOn(\(number)) { \(new.trimmedDescription) }", for: new))
    return item
  }
}
