#!/usr/bin/env bash
# Runs clang-tidy on all sources, those changed last first (a file that only moved has not changed), for
# as long as it is given, and says how many it left out.
#
#   scripts/tidy.sh              everything
#   scripts/tidy.sh --minutes=5
set -euo pipefail
cd "$(dirname "$0")/.."

minutes=100000
case "${1:-}" in
  "") ;;
  --minutes=[0-9]*) minutes=${1#--minutes=} ;;
  *) echo "tidy.sh: unknown argument '$1', expected nothing or --minutes=N" >&2; exit 2 ;;
esac
# Its list of commands has each file by itself. Nothing is built there.
cmake --preset release -B build-tidy -DNC_UNITY=OFF >/dev/null

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
{
  git log --format= --name-status -M100% --diff-filter=AMR -- '*.cc' | awk '$1 != "R100" {print $NF}'
  git ls-files '*.cc'
} | awk '!seen[$0]++' | while read -r file; do
  grep -q "/$file\"" build-tidy/compile_commands.json || continue
  # LibTorch's headers take clang-tidy minutes.
  case "$file" in */neural-torch-*) echo "$file" >>"$work/torch" ;; *) echo "$file" ;; esac
done >"$work/files" || true

export work deadline=$(($(date +%s) + 60 * minutes))
status=0
xargs -a "$work/files" -r -P "$(nproc)" -n 1 bash -c '
  if [ "$(date +%s)" -ge "$deadline" ]; then
    echo "$1" >>"$work/left"
  else
    clang-tidy-22 --quiet -p build-tidy --warnings-as-errors="*" "$1" 2>/dev/null
  fi' _ || status=1
touch "$work/left" "$work/torch"
echo "clang-tidy: looked at $(($(wc -l <"$work/files") - $(wc -l <"$work/left"))) files," \
     "left out $(wc -l <"$work/left") for lack of time and $(wc -l <"$work/torch") that include LibTorch"
exit $status
