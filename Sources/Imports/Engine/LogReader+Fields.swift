import Timelines

extension LogReader {
  /// Reads the fields that a line says of an event. What does not fit is left out and reported once for each rule.
  mutating func readFields(of emit: Emit, into draft: inout Draft) {
    let zone = session.mapping.framings[record.framing].zone ?? session.options.zoneOffset
    draft.fields.reserveCapacity(emit.says.count)
    for index in emit.says.indices {
      let (key, form) = (emit.says[index].key, emit.says[index].form)
      do throws(FieldTemplate.Unfit) {
        let time = { (text: String) in
          (TimeReader.read(text, zone: zone) ?? TimeReader.read(text, .epoch))?.microseconds
        }
        let room = FieldTemplate.importEntryLimit - countedEntries
        guard let value = try emit.says[index].template.value(as: form, time: time, room: room, &record) else {
          continue
        }
        if case .entries(let entries) = value, case .counted = emit.says[index].template {
          countedEntries += entries.count
        }
        draft.fields.add(value, for: key)
      } catch {
        session.leaveOut(key, of: draft, error)
      }
    }
    if draft.fields[.because] != nil { draft.because = lastReceipt }
  }

  // MARK: Bounds of coarse stamps

  /// A unit up to which a stamp is taken as it is.
  static let fineUnit: Int64 = 1_000

  /// Lines keep their order, so a line of a node bounds the events of the lines above it that have coarse stamps.
  mutating func boundCoarseEvents(of node: Int, at time: Int64, by latest: Int64, isFine: Bool) {
    guard !coarse[node].isEmpty else { return }
    for index in coarse[node] {
      let known = session.drafts[index].latest ?? latest
      session.drafts[index].latest = max(session.drafts[index].time, min(known, latest))
    }
    // A node's clock never runs back: no later line bounds those whose bound is over.
    coarse[node].removeAll { isFine || session.drafts[$0].latest ?? .max <= time }
  }
}
