#!/usr/bin/env bash
# Installs what is missing and builds into build/, programs in build/bin/. In CI (CI=true) warnings
# are errors. Further arguments are targets; without any, everything is built.
set -euo pipefail
[[ ! " $* " =~ \ (-h|--help)\  ]] || exec sed -n '1d; /^#/!q; s/^# \?//p' "$0"
cd "$(dirname "$0")/.."

parts=()
[ $# -gt 0 ] || parts=(simulator tools training extras tests)
for target in "$@"; do
  case "$target" in
    programs) parts+=(simulator tools training extras) ;;
    demo) parts+=(simulator libtorch) ;;
    watch-hosts-package) parts+=(simulator extras) ;;
    *-detector) parts+=(simulator training) ;;
    *) parts+=(simulator) ;;
  esac
done
scripts/install-deps.sh "${parts[@]}"
needs() { echo "build.sh: needs $1 (doc/how-to/install.md)" >&2; exit 2; }
for program in cmake ninja; do
  command -v $program >/dev/null || needs "the program $program"
done
# An older one would only say that it cannot read the presets.
cmake --list-presets &>/dev/null || needs "CMake 4.4: run scripts/install-toolchain.sh ~/toolchain"
preset=release
if [ "${CI:-}" = true ]; then
  preset=ci
fi
mkdir -p build
# Reports need one file of the package node-d3, and none of the 37 packages that it depends on.
if [ ! -e /usr/share/nodejs/d3 ] && [ ! -e build/d3/usr ]; then
  ([[ -z ${CONDA_PREFIX:-} || ${CONDA_DEFAULT_ENV:-} = base ]] &&
    mkdir -p build/d3 && cd build/d3 && apt-get download -qq node-d3 && dpkg-deb -x ./*.deb .) >/dev/null 2>&1 ||
    [ -e node_modules/d3 ] || echo "build.sh: no D3, so --report does not work until you run: npm install d3@7" >&2
fi
cmake --preset "$preset" >build/configure.log 2>&1 || {
  cause=$(sed -n '/^CMake Error/,/^Call Stack\|^-- /{/^  /p}' build/configure.log | tr -s ' \n' ' ')
  echo "build.sh:${cause:0:300}- all of it is in build/configure.log" >&2
  exit 2
}
if [[ " ${parts[*]} " =~ \ (training|libtorch)\  ]]; then
  sed -n 's/^-- \(LibTorch is left out\)/build.sh: \1/p' build/configure.log >&2
fi
cmake --build --preset "$preset" --parallel "$(nproc)" ${1:+--target "$@"}
