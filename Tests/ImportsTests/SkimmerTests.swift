import Foundation
import Testing

@testable import Imports

@Suite struct SkimmerTests {
  private static let folders = [
    "etcd/3n-leader-kill", "etcd/3n-leader-partition", "etcd/3n-rolling-restart", "etcd/5n-member-change",
    "consul/3s-leader-kill",
  ]

  /// Reads every line as if nothing could be passed over, and again after the first line with its sentence.
  @Test(arguments: folders)
  func `a line that is passed over tells nothing to anybody`(folder: String) throws {
    var (passed, read) = (0, 0)
    for file in try Samples.logs(in: Samples.etcd.deletingLastPathComponent().appending(path: folder)) {
      let mapping = try ImporterCatalog.mapping(named: String(folder.prefix { $0 != "/" }))
      var (framer, book) = (Framer(mapping, zone: 0), RuleBook(mapping))
      var record = Record()
      guard var skimmer = Skimmer(mapping) else { continue }
      for _ in 0..<2 {
        for line in lineRanges(of: file.bytes) where framer.frame(file.bytes, line, into: &record) {
          let glance = file.bytes.withUnsafeBufferPointer { skimmer.glance($0, line) }
          let rule = book.rule(for: &record)
          var isTold = mapping.identities.contains { !$0.scan && book.select($0.selector, &record) }
          for identity in mapping.identities where identity.scan {
            book.scan(identity.selector, &record) { _ in isTold = true }
          }
          if let glance {
            passed += 1
            #expect(rule == nil && !isTold, "\(record.sentence.text)")
            #expect(framer.stamp(file.bytes, glance.time, framing: 0) == record.stamp)
          } else {
            read += 1
          }
          if rule == nil, book.shortlist(for: record).isDull { skimmer.learn(record.sentence) }
        }
      }
    }
    #expect(passed > 20 || !folder.hasPrefix("etcd"), "\(passed) of \(passed + read)")
  }
}
