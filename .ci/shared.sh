# SPDX-License-Identifier: MIT
# What .ci/run and .ci/full share. They source it in the repository's root.
export CI=true # warnings are errors

announce() { printf '\n== %s (after %d:%02d min)\n' "$1" $((SECONDS / 60)) $((SECONDS % 60)); }

run_ctest() { ctest --test-dir build --parallel "$(nproc)" --output-on-failure --no-tests=error "$@"; }

# Takes paths below results/.
require_results() {
  local file
  for file in "$@"; do
    [ -s "results/$file" ] || { echo "results/$file is missing or empty" >&2; exit 1; }
  done
}
