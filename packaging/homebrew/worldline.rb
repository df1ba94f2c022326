# A formula for a tap. `make dist REPOSITORY=ADDRESS` fills it in and writes it to dist/.
class Worldline < Formula
  desc "Space-time diagrams of distributed protocols, simulated or from real logs"
  homepage "@REPOSITORY@"
  url "@REPOSITORY@", using: :git, tag: "v@VERSION@"
  license "MIT"
  depends_on "pkgconf" => :build
  depends_on xcode: ["16.3", :build]
  depends_on "cairo"
  depends_on "libdeflate"
  depends_on "libsodium"
  depends_on "libyaml"
  depends_on "pango"

  uses_from_macos "swift" => :build

  def install
    system "swift", "build", "--disable-sandbox", "-c", "release", "--product", "worldline"
    ENV["PREFIX"] = prefix
    system "packaging/install"
  end

  def caveats
    "Pictures are set in the font Inter: brew install --cask font-inter"
  end

  test do
    system bin/"worldline", "run", "raft-lost-vote", "-o", "lost-vote.svg"
    assert_path_exists testpath/"lost-vote.svg"
  end
end
