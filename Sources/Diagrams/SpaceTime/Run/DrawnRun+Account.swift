import Scenes
import Timelines

// Every message of a run is drawn, folded, in bars or outside: the lint adds them up.

extension DrawnRun {
  /// What became of its messages on a picture without bars, whose panels were given `arrows`.
  ///
  /// - Parameter texture: how many others are ticks or hairlines.
  func account(of panels: [Panel], with arrows: [Arrow], texture: Int = 0) -> Scene.MessageAccount {
    let drawn = Set(panels.flatMap(\.arrows).map(\.arrow.message))
    var account = Scene.MessageAccount()
    account.total = total
    account.drawn = drawn.count + selfMessages.count
    // What leaves at the very end has no room on the page.
    account.outside = outside + Set(arrows.map(\.message)).subtracting(drawn).count
    account.texture = texture
    account.folded = account.total - account.drawn - account.outside - texture
    return account
  }
}

extension Scene.MessageAccount {
  /// The account with the arrivals and losses among the messages that `panels` draw: by their fates, not by their layout,
  /// so that the lint can compare the two.
  func counting(_ panels: [Panel]) -> Self {
    var account = self
    (account.deliveries, account.losses) = (0, 0)
    // What arrives after a panel's last instant is not on it.
    for panel in panels {
      let last = panel.axes.time.windows.last?.to ?? .never
      for layout in panel.arrows {
        let arrow = layout.arrow
        if arrow.isLost {
          // A cut may stop a message on the page that would have arrived beyond it.
          if arrow.end <= last || layout.cross != nil { account.losses = (account.losses ?? 0) + 1 }
        } else if arrow.fate == .received || arrow.fate == .unsent, arrow.landing <= last {
          account.deliveries = (account.deliveries ?? 0) + 1
        }
      }
    }
    return account
  }
}
