import SwiftSyntax

/// Finds the places of a file that can be changed.
final class SiteFinder: SyntaxVisitor {
  private(set) var sites: [Site] = []

  private func add(_ node: some SyntaxProtocol, _ change: Change) {
    sites.append(Site(node, change))
  }

  override func visit(_ node: InfixOperatorExprSyntax) -> SyntaxVisitorContinueKind {
    let text = node.trimmedDescription
    // Both meanings stand on one line, so that every other line keeps its number. Text has no difference.
    if let name = node.operator.as(BinaryOperatorExprSyntax.self)?.operator.text, Change.operators[name] != nil,
      !text.contains("\n"), !(name.hasPrefix("+") && text.contains("\""))
    {
      add(node, .infix(name))
    }
    return .visitChildren
  }

  override func visit(_ node: ConditionElementSyntax) -> SyntaxVisitorContinueKind {
    if case .expression(let condition) = node.condition, !condition.is(InfixOperatorExprSyntax.self) {
      add(condition, .negate)
    }
    return .visitChildren
  }

  override func visit(_ node: IntegerLiteralExprSyntax) -> SyntaxVisitorContinueKind {
    if let value = Int(node.literal.text), value < 1000 { add(node, .literal("\(value + 1)")) }
    return .visitChildren
  }

  override func visit(_ node: BooleanLiteralExprSyntax) -> SyntaxVisitorContinueKind {
    add(node, .literal(node.literal.text == "true" ? "false" : "true"))
    return .visitChildren
  }

  override func visit(_ node: CodeBlockItemListSyntax) -> SyntaxVisitorContinueKind {
    // The only expression of a block may be its value.
    guard node.count > 1 else { return .visitChildren }
    for item in node {
      guard case .expr(let expression) = item.item else { continue }
      let infix = expression.as(InfixOperatorExprSyntax.self)?.operator
      let isChange =
        infix?.is(AssignmentExprSyntax.self) == true
        || infix?.as(BinaryOperatorExprSyntax.self)?.operator.text.hasSuffix("=") == true
      // An initializer that leaves out a property, or the other initializer, does not compile.
      let initializes =
        node.parent?.parent?.is(InitializerDeclSyntax.self) == true
        && (infix?.is(AssignmentExprSyntax.self) == true || expression.trimmedDescription.hasPrefix("self.init"))
      if expression.is(FunctionCallExprSyntax.self) || isChange, !initializes { add(expression, .delete) }
    }
    return .visitChildren
  }

  // What the compiler alone reads has no second meaning.
  override func visit(_: EnumCaseDeclSyntax) -> SyntaxVisitorContinueKind { .skipChildren }
  override func visit(_: AttributeSyntax) -> SyntaxVisitorContinueKind { .skipChildren }
  override func visit(_: FunctionParameterClauseSyntax) -> SyntaxVisitorContinueKind { .skipChildren }
  override func visit(_: SwitchCaseItemListSyntax) -> SyntaxVisitorContinueKind { .skipChildren }
  override func visit(_: ExpressionPatternSyntax) -> SyntaxVisitorContinueKind { .skipChildren }
  override func visit(_: MacroExpansionExprSyntax) -> SyntaxVisitorContinueKind { .skipChildren }

  /// A broken rule of our own code stops the program; what it says is no behaviour.
  override func visit(_ node: FunctionCallExprSyntax) -> SyntaxVisitorContinueKind {
    let name = node.calledExpression.trimmedDescription
    return ["precondition", "assert", "preconditionFailure", "fatalError"].contains(name)
      ? .skipChildren : .visitChildren
  }
}
