import CairoRenderer
import Dispatch
import Synchronization

/// The fonts of a picture, which another thread loads while this one makes or reads the run: both take about as long.
final class LoadingFonts: Sendable {
  private let group = DispatchGroup()
  private let loaded = Loaded()

  init(strict: Bool) {
    let loaded = loaded
    // Fontconfig reads the environment.
    Clock.prepareForThreads()
    DispatchQueue.global().async(group: group) {
      do throws(RenderError) { loaded.measurer = .success(try PangoTextMeasurer(strictFonts: strict)) } catch {
        loaded.measurer = .failure(error)
      }
    }
  }

  /// The program must not end under the other thread.
  deinit { group.wait() }

  func measurer() throws -> PangoTextMeasurer {
    group.wait()
    do { return try loaded.measurer.get() } catch { throw Failure(.badInput, error.description) }
  }
}

/// Belongs to one thread at a time: to the one that loads, and once the group is done, to the one that waited for it.
private final class Loaded: @unchecked Sendable {
  var measurer = Result<PangoTextMeasurer, RenderError>.failure(.fontMissing(wanted: "", found: nil))
}

extension LoadingFonts {
  private static let early = Mutex<LoadingFonts?>(nil)

  /// Begins before the command line is understood, which takes a while too, where it looks as if a run were to be drawn.
  static func begin(for arguments: [String]) {
    guard arguments.count > 2, ["run", "draw"].contains(arguments[1]), arguments.contains(where: { $0.hasPrefix("-o") })
    else { return }
    let fonts = LoadingFonts(strict: false)
    early.withLock { $0 = fonts }
  }

  /// Has to be called before the program ends.
  static func end() { early.withLock { $0 = nil } }

  /// Those that are being loaded already, or others.
  static func next(strict: Bool) -> LoadingFonts {
    let begun = early.withLock { $0.take() }
    return strict ? LoadingFonts(strict: true) : begun ?? LoadingFonts(strict: false)
  }
}
