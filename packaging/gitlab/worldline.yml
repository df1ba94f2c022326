# The job fails when a note says or shows something else than its runs. Include this file, and set among your variables
# WORLDLINE_PACKAGE, the address of the .deb of a release, and WORLDLINE_NOTES unless your notes are docs/*.md.
# The job has no variables of its own: they would override yours.
worldline-notes:
  image: debian:12-slim
  script:
    - apt-get update -q
    - apt-get install -yq --no-install-recommends ca-certificates curl
    - curl -fsSL "${WORLDLINE_PACKAGE:?set it to the address of the .deb of a release}" -o /tmp/worldline.deb
    - apt-get install -yq --no-install-recommends /tmp/worldline.deb fonts-inter
    - worldline notes --check ${WORLDLINE_NOTES:-docs/*.md}
