#!/usr/bin/env bash
# Installs what is missing, builds, and runs all tests of what was built. Arguments go to ctest (e.g. -R raft).
set -euo pipefail
[[ ! " $* " =~ \ (-h|--help)\  ]] || exec sed -n '1d; /^#/!q; s/^# \?//p' "$0"
cd "$(dirname "$0")/.."

scripts/build.sh
status=0
ctest --test-dir build --parallel "$(nproc)" --output-on-failure --no-tests=error "$@" || status=$?
sed -n 's/^-- \(Tests left out\)/\1/p' build/configure.log
sed -n 's/^\(Tests left out\)/\1/p' build/Testing/Temporary/LastTest.log | sort -u
exit $status
