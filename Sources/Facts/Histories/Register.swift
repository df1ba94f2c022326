/// One value that is read, written, or written when it is another.
enum Register {
  /// What it holds before the first operation that tells it; no log has such a text.
  static let untold = "\u{0}"

  enum Step {
    case read(String?)
    case write(String?)
    case swap(from: String, to: String)

    init?(_ operation: ClientOperation) {
      switch operation.function {
      case "read", "r": self = .read(operation.value)
      case "write", "w": self = .write(operation.value)
      case "cas":
        // "[1 0]", "1, 0": what it has to be and what it becomes. One that never ended may not even say that.
        let parts = (operation.value ?? "").split { " ,[]()".contains($0) }.map(String.init)
        guard parts.count == 2 else { return nil }
        self = .swap(from: parts[0], to: parts[1])
      default: return nil
      }
    }

    var isRead: Bool { if case .read = self { true } else { false } }

    /// Whether it puts `value` into the register, if it takes effect.
    func writes(_ value: String?) -> Bool {
      switch self {
      case .read: false
      case .write(let new): new == value
      case .swap(_, let new): new == value
      }
    }

    /// Whether it can be done only where the register holds `value`.
    func needs(_ value: String?) -> Bool {
      switch self {
      case .read(let seen): seen == value
      case .write: false
      case .swap(let old, _): old == value
      }
    }

    /// What the register holds after it; nil when it cannot have happened there. One of unknown fate may have found another value.
    func result(in value: String?, isKnown: Bool) -> String?? {
      switch self {
      case .read(let seen) where value == Register.untold: .some(seen)
      case .swap(_, let new) where value == Register.untold: .some(new)
      case .read(let seen): seen == value ? .some(value) : nil
      case .write(let new): .some(new)
      case .swap(let old, let new): value == old ? .some(new) : isKnown ? nil : .some(value)
      }
    }
  }
}
