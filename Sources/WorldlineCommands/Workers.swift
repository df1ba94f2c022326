import ArgumentParser
import Sweeps

/// For commands that draw many pictures.
struct Workers: ParsableArguments {
  @Option(help: "How many threads run at once; as many as there are processors when absent.")
  var threads: Int?

  func validate() throws {
    if let threads, threads < 1 { throw ValidationError("--threads must be at least 1") }
  }

  var count: Int { threads ?? Sweep.processors }

  /// Does `work` for several jobs at once, within the caller's ``Reach``, and hands the results to `take` in the order of the jobs.
  ///
  /// `take` runs on the calling thread, and is the place to write files. So what is written, and which error comes first, does
  /// not depend on the number of threads.
  func forEach<Job: Sendable, Outcome: Sendable>(
    _ jobs: [Job], work: @escaping @Sendable (Job) throws -> Outcome, take: (Job, Outcome) throws -> Void
  ) throws {
    let reach = Reach.current
    Clock.prepareForThreads()
    try Parallel.forEach(of: jobs.count, threads: count) { number in
      (number, Result { try Reach.$current.withValue(reach) { try work(jobs[number]) } })
    } take: { number, result in
      try take(jobs[number], result.get())
    }
  }
}
