/// The file that every changed module gets: which mutant is on, and which were met.
///
/// `WORLDLINE_MUTANT` is the number of the one that is on. `WORLDLINE_MUTANTS_MET` names a file with a byte for each mutant, which
/// becomes 1 when a run comes by its place: a test that never comes by need not be tried.
let switches = """
  #if canImport(Glibc)
    internal import Glibc
  #else
    internal import Darwin
  #endif

  @usableFromInline
  let mutantThatIsOn: Int = getenv("WORLDLINE_MUTANT").flatMap { Int(String(cString: $0)) } ?? -1

  @usableFromInline
  nonisolated(unsafe) let mutantsMet: UnsafeMutablePointer<UInt8>? = {
    guard let path = getenv("WORLDLINE_MUTANTS_MET") else { return nil }
    let file = open(path, O_RDWR)
    guard file >= 0, let bytes = mmap(nil, 65536, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0), bytes != MAP_FAILED
    else { return nil }
    return bytes.assumingMemoryBound(to: UInt8.self)
  }()

  @usableFromInline @inline(never)
  func mutantIsOn(_ number: Int, _ matters: Bool = true) -> Bool {
    if matters, let mutantsMet { mutantsMet[number] = 1 }
    return number == mutantThatIsOn
  }

  """
