#!/usr/bin/env bash
# Installs what is missing, builds, and runs the tests of what was built.
#
#   scripts/test.sh           the quick tests of the module, the programs and the tools
#   scripts/test.sh --all     also the extensive ones (test/extensive.cmake), the studies and the manual
# Further arguments go to ctest: -R raft chooses tests by name, and --all -L all runs only what --all adds.
set -euo pipefail
[[ ! " $* " =~ \ (-h|--help)\  ]] || exec sed -n '1d; /^#/!q; s/^# \?//p' "$0"
cd "$(dirname "$0")/.."

left_out=(--label-exclude all)
if [ "${1:-}" = --all ]; then
  shift
  left_out=()
  scripts/install-deps.sh studies
fi
scripts/build.sh
# The tests start the tools hundreds of times. Under PYTHONDONTWRITEBYTECODE, each start would compile them anew.
/usr/bin/python3 -m compileall -q python &>/dev/null || true
status=0
ctest --test-dir build --parallel "$(nproc)" --output-on-failure --no-tests=error "${left_out[@]}" "$@" ||
  status=$?
sed -n 's/^-- \(Tests left out\)/\1/p' build/configure.log
sed -n 's/^\(Tests left out\)/\1/p' build/Testing/Temporary/LastTest.log | sort -u
[ ${#left_out[@]} -eq 0 ] || echo "scripts/test.sh --all also runs the extensive tests, and checks the studies and the manual."
exit $status
