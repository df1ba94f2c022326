import Simulator
import Timelines

// What a replica says of its records.

extension Turn {
  /// Records that `replica` holds something new under `key`: what a reader is told, and the bytes of the record.
  mutating func recordLearn(_ key: String, in replica: Replica) {
    let record = replica[key]
    recordLearn(key, version: replica.version(of: key), value: record.text, bytes: record.bytes.count)
  }

  /// Records under which keys a replica falls back from `lost` to `kept`.
  mutating func recordLoss(of lost: Replica, keeping kept: Replica) {
    for key in lost.records.keys.sorted() where lost[key] != kept[key] {
      record(kept.isAsAtFirst(key) ? .lost : .reverted, key: key)
      if !kept.isAsAtFirst(key) { recordLearn(key, in: kept) }
    }
  }

  /// Says that the other side wrote without knowing of what was written here: "concurrent x: 1 | 2, kept both".
  mutating func recordConflict(_ key: String, here: Record, arrived: Record, now: Record) {
    let (code, verdict) =
      if now.siblings.count > 1 {
        ("siblings", "kept \(now.siblings.count == 2 ? "both" : "all \(now.siblings.count)")")
      } else if now.kinds == [.register] { ("kept", "kept \(now.text)") } else { ("merged", "merged \(now.text)") }
    recordConflict(
      "concurrent \(key): \(here.text) | \(arrived.text), \(verdict)", code: code, key: key, here: here.values,
      arrived: arrived.values, kept: code == "siblings" ? now.siblings : [now.text])
  }
}

extension Record {
  /// What a timeline knows it by: the first bits of its hash.
  var version: Int { Int(hash.prefix) }
}
