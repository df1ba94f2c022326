# Fails a build when a note says or shows something else than its runs:
#
#     - uses: OWNER/worldline/packaging/github-action@v0.2.0
#       with: {notes: docs/*.md}
name: Check notes with Worldline
description: Draws the pictures of Markdown notes again and compares them and the numbers between them.
inputs:
  notes:
    description: The notes, as names or patterns with spaces between them.
    required: true
  package:
    description: The address of a .deb; by default that of the release to which this action belongs.
    required: false
runs:
  using: composite
  steps:
    # Inputs reach the shell as variables: as text of the script they could be commands.
    - shell: bash
      env:
        NOTES: ${{ inputs.notes }}
        PACKAGE: ${{ inputs.package }}
        RELEASES: ${{ github.server_url }}/${{ github.action_repository }}/releases/download
      run: |
        version=$(cat "$GITHUB_ACTION_PATH/../../VERSION")
        released=$RELEASES/v$version/worldline_${version}_$(dpkg --print-architecture).deb
        curl -fsSL "${PACKAGE:-$released}" -o "$RUNNER_TEMP/worldline.deb"
        sudo apt-get update -q
        sudo apt-get install -yq "$RUNNER_TEMP/worldline.deb" fonts-inter
        worldline notes --check $NOTES
