extension PBFT {
  /// What a replica has executed, in order, with all that it would otherwise have to walk through it for.
  struct ExecutedLog: Hashable, Sendable {
    private(set) var commands = SharedList<Command>()
    /// What the log is, in one number: FNV-1a over its commands.
    private(set) var digest: UInt64 = 0xCBF2_9CE4_8422_2325
    /// The different commands by their numbers; those without effect under 0.
    private var byNumber = SharedTable<[Command]>()

    var count: Int { commands.count }

    func contains(_ command: Command) -> Bool { byNumber[command.number ?? 0]?.contains(command) ?? false }

    mutating func append(_ command: Command) {
      let number = command.number ?? 0
      commands.append(command)
      if !contains(command) { byNumber[number] = (byNumber[number] ?? []) + [command] }
      for byte in command.text.utf8 { digest = (digest ^ UInt64(byte)) &* 0x100_0000_01B3 }
      digest = (digest ^ UInt64(number)) &* 0x100_0000_01B3
    }
  }
}
