extension NaiveChecks {
  /// Claims on the order of operations are held against every order there is.
  static let orders: [String: Check] = [
    "reads from": { run, claim in
      run.holdsInEveryOrder { order in
        guard let read = order.firstIndex(where: { $0.number == claim["read"].number }) else { return false }
        return order[..<read].last { $0.function != "read" }?.number == claim["write"].number
      }
    },
    "is overtaken": { run, claim in
      run.holdsInEveryOrder { order in
        let pair = order.filter { [claim["write"].number, claim["by"].number].contains($0.number) }
        return pair.count == 2 && pair[1].number == claim["write"].number && pair[1].invoked < pair[0].invoked
      }
    },
    "is never read": { run, claim in
      run.operations.contains { $0.number == claim["write"].number && $0.done == nil && !$0.hasFailed }
        && run.holdsInEveryOrder { order in
          !zip(order, order.dropFirst()).contains { $0.number == claim["write"].number && $1.function != "write" }
        }
    },
  ]
}

extension NaiveRun {
  /// Whether some order explains the operations on a register that may hold anything at first, and `rule` holds of each that does. Exponential.
  fileprivate func holdsInEveryOrder(_ rule: ([Operation]) -> Bool) -> Bool {
    func orders(of rest: [Operation], from value: String?) -> [[Operation]] {
      var found: [[Operation]] = rest.allSatisfy { $0.done == nil } ? [[]] : []
      for next in rest where !rest.contains(where: { $0.done ?? .max < next.invoked }) {
        let values = (next.value ?? "").split(separator: " ").map(String.init)
        guard next.function == "write" || values.first == value else { continue }
        found += orders(of: rest.filter { $0.number != next.number }, from: values.last).map { [next] + $0 }
      }
      return found
    }
    let counted = operations.filter { !$0.hasFailed && ($0.done != nil || $0.function != "read") }
    let firsts = Set(counted.map { $0.value?.split(separator: " ").first.map(String.init) })
    let all = firsts.flatMap { orders(of: counted, from: $0) }
    return !all.isEmpty && all.allSatisfy(rule)
  }
}
