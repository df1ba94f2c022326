# A tag v1.2.3 becomes a release with an archive for each system, as `make dist` packs them.
name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: write
jobs:
  build:
    strategy:
      matrix:
        # The oldest system whose libraries the program is to run with.
        include:
          - {runner: ubuntu-22.04, swift: swift:6.3-jammy}
          - {runner: ubuntu-22.04-arm, swift: swift:6.3-jammy}
          - {runner: macos-15, swift: ""}
    runs-on: ${{ matrix.runner }}
    container: ${{ matrix.swift }}
    steps:
      - uses: actions/checkout@v4
      - if: runner.os == 'macOS'
        run: brew install cairo pango libdeflate libyaml libsodium pkgconf font-inter
      # The images of Swift have no make, and their user does not own the checkout.
      - if: runner.os == 'Linux'
        run: apt-get update && apt-get install -y make && git config --global --add safe.directory "$PWD"
      - run: make dist REPOSITORY="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - uses: actions/upload-artifact@v4
        with: {name: "${{ matrix.runner }}", path: dist}
  release:
    needs: build
    runs-on: ubuntu-22.04
    steps:
      - uses: actions/download-artifact@v4
        with: {path: dist}
      - run: cat dist/*/SHA256SUMS >SHA256SUMS
      - run: >
          gh release create "$GITHUB_REF_NAME" dist/*/*.tar.gz dist/*/*.deb dist/*/*.debug dist/macos-*/worldline.rb SHA256SUMS
          --repo "$GITHUB_REPOSITORY" --generate-notes
        env: {GH_TOKEN: "${{ github.token }}"}
