#!/usr/bin/env bash
# Compares drawing by Worldline with plain C programs that make the same cairo and pango calls for the same picture and write the
# same pixels, but for a few where the scene's text is rounded: one by cairo's own encoder, one by the encoder that Worldline
# uses. Whole processes are timed, in turn, so that a busy machine slows all alike.
#
#   Benchmarks/compare-plain-c.sh                              a sample scene, drawn from its text
#   Benchmarks/compare-plain-c.sh SCENE.txt COMMAND...         COMMAND gets the path of the PNG as its last argument:
#   Benchmarks/compare-plain-c.sh run.txt .build/release/worldline run raft-minority-partition -o
#
# ROUNDS (default 21) is the number of turns. With LIMIT set, a median ratio to the first program above it is a failure, and
# with SAME_LIMIT one to the second.
set -euo pipefail
cd "$(dirname "$0")/.."

# `make bench` has built it, with options of its own.
[ -n "${BUILT:-}" ] || swift build -c release --product SceneToC >&2
tool=$(swift build -c release --show-bin-path)/SceneToC
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

if [ $# -eq 0 ]; then
  "$tool" sample >"$work/scene.txt"
  set -- "$tool" draw "$work/scene.txt"
else
  cp "$1" "$work/scene.txt"
  shift
fi

# The same way by hand: make -C Benchmarks/plain-cairo SCENE=...
"$tool" c "$work/scene.txt" >"$work/drawing.c"
cc -O2 -o "$work/cairo" "$work/drawing.c" $(pkg-config --cflags --libs pangocairo) -lm
cc -O2 -DDEFLATE -o "$work/deflate" "$work/drawing.c" $(pkg-config --cflags --libs pangocairo libdeflate) -lm

"$@" "$work/worldline.png"
for program in cairo deflate; do
  "$work/$program" "$work/$program.png"
  same=$("$tool" same "$work/$program.png" "$work/worldline.png")
done

milliseconds() {
  local before=${EPOCHREALTIME/[.,]/}
  "$@" >/dev/null
  local after=${EPOCHREALTIME/[.,]/}
  echo $((after - before)) | awk '{ printf "%.2f\n", $1 / 1000 }'
}

for _ in $(seq "${ROUNDS:-21}"); do
  echo "$(milliseconds "$work/cairo" "$work/cairo.png") $(milliseconds "$work/deflate" "$work/deflate.png")" \
    "$(milliseconds "$@" "$work/worldline.png")"
done >"$work/times"

column() { awk "{ print $1 }" "$work/times" | sort -n; }
middle() { awk '{ v[NR] = $1 } END { print v[int((NR + 1) / 2)] }'; }
show() { printf '%-31s min %s ms, median %s ms\n' "$1" "$(column "$2" | head -n 1)" "$(column "$2" | middle)"; }
ratio=$(column '$3 / $1' | middle)
same_ratio=$(column '$3 / $2' | middle)
echo "items                           $(($(grep -c ' | ' "$work/scene.txt")))"
echo "pixels                          $same"
show "plain C, cairo's encoder" '$1'
show "plain C, the same encoder" '$2'
show "worldline" '$3'
echo "ratio, medians of turns         $ratio to cairo's encoder, $same_ratio to the same encoder"
awk -v a="$ratio" -v b="$same_ratio" -v la="${LIMIT:-1e9}" -v lb="${SAME_LIMIT:-1e9}" 'BEGIN { exit a > la || b > lb }'
