#!/usr/bin/env bash
# Installs the packages of some parts of the project, as far as the system has them and they are not there yet:
# scripts/install-deps.sh [PART...]. Without any, that is all but the last four. Of a package that cannot be
# had, one line says what does without it. In an active conda environment other than base, it installs nothing,
# and names the packages of environment.yml that are not in it.
set -euo pipefail
[[ ! " $* " =~ \ (-h|--help)\  ]] || exec sed -n '1d; /^#/!q; s/^# \?//p' "$0"

declare -A parts=(
  [simulator]="ninja-build libns3-dev libboost-dev libboost-program-options-dev nlohmann-json3-dev
               libssl-dev zlib1g-dev libutf8proc-dev ccache mold libgoogle-perftools-dev git"
  [pictures]="python3-dateutil python3-matplotlib python3-pandas python3-scipy python3-yaml"
  [tools]="python3-dateutil python3-matplotlib python3-pandas python3-scipy python3-yaml
           python3-networkx python3-lxml"
  [libtorch]="libtorch-dev libopenblas0-serial"
  [training]="libtorch-dev libopenblas0-serial libhdf5-dev"
  [extras]="node-d3 help2man dpkg-dev file libfuse3-dev fuse3 pkg-config"
  [studies]="snakemake python3-h5py python3-sklearn python3-xgboost ca-certificates"
  [tests]="libgtest-dev python3-torch iputils-ping"
  [drawing]="graphviz fonts-liberation"
  [linters]="clang-format-22 clang-tidy-22 flake8 mypy"
  [--dev]="clang-22 libclang-rt-22-dev doxygen libbenchmark-dev time chromium chromium-driver firefox-esr
           python3-selenium tshark"
  # Debian starts a service for some of these (doc/real-systems/real-servers.md), which the project neither needs nor touches.
  [--real]="etcd-server openvswitch-common nats-server zookeeper default-jre-headless"
)
parts[--dev]+=" ${parts[linters]}"
declare -A without=(
  [libns3-dev]="nothing builds unless CMAKE_PREFIX_PATH names ns-3 3.37 or later"
  [libtorch-dev]="neural runs, but lstm does not, and no classifier is trained; conda-forge has LibTorch"
  [python3-torch]="the tests of models from PyTorch are left out"
)
usual=(simulator pictures tools libtorch training extras studies tests)
[ $# -gt 0 ] && [[ $1 != --* ]] || set -- "${usual[@]}" "$@"
packages=()
for part in "$@"; do
  [ -n "${parts[$part]:-}" ] || { echo "install-deps.sh: no part '$part', expected ${usual[*]} drawing linters --dev --real" >&2; exit 2; }
  # shellcheck disable=SC2206 # a list of words
  packages+=(${parts[$part]})
done
say() { echo "install-deps.sh: $* (doc/how-to/install.md)" >&2; }
if [[ -n ${CONDA_PREFIX:-} && ${CONDA_DEFAULT_ENV:-} != base ]]; then
  lacking=()
  while read -r package; do
    records=("$CONDA_PREFIX/conda-meta/$package"-[0-9]*.json)
    [ -e "${records[0]}" ] || lacking+=("$package")
  done < <(sed -n '/^dependencies:/,$ s/^ *- \([a-z0-9_-]*\).*/\1/p' "$(dirname "$0")/../environment.yml")
  [ ${#lacking[@]} -eq 0 ] || say "the conda environment $CONDA_PREFIX lacks ${lacking[*]}, and nothing is" \
    "installed while it is active: deactivate it, or add the packages of environment.yml"
  exit 0
fi
# No package brings these, so nothing is installed in vain, and CMake remembers no GCC that is too old.
# A configured build has its compiler already.
is_at_least() { [ "$(printf '%s\n' "$2" "$1" | sort -V | head -n 1)" = "$2" ]; }
if [[ " $* " == *" simulator "* && ! -e $(dirname "$0")/../build/build.ninja ]]; then
  compiler=("${CXX:-c++}")
  command -v "${compiler[0]}" >/dev/null || read -ra compiler <<<"${compiler[0]}" # such as "ccache g++"
  read -r gcc clang < <(echo __GNUC__ __clang__ | "${compiler[@]}" -E -P -x c++ - 2>/dev/null | tail -n 1) || true
  cmake=$(cmake --version 2>/dev/null | sed -n 's/^cmake version //p') || true
  wanted=()
  [ "$clang" = 1 ] || is_at_least "${gcc:-0}" 16 || wanted+=("GCC 16 in place of ${gcc:-none}")
  is_at_least "${cmake:-0}" 4.4 || wanted+=("${wanted:+and }CMake 4.4 in place of ${cmake:-none}")
  [ ${#wanted[@]} -eq 0 ] || { say "needs ${wanted[*]}: run scripts/install-toolchain.sh ~/toolchain"; exit 2; }
fi
command -v apt-get >/dev/null || { say "no apt-get here, so install what stands for: ${packages[*]}"; exit 0; }

# Reads apt's status lines, KIND:PACKAGE[:ARCHITECTURE]:PERCENT:TEXT.
show_progress() {
  local line shown="" step tenths
  while read -r line; do
    [[ $line =~ ^(dl|pm)status:.*:([0-9]+)[.,][0-9]+:(.*)$ ]] || continue
    step=${BASH_REMATCH[1]} tenths=$((10#${BASH_REMATCH[2]} / 10))
    if [ "$step$tenths" != "$shown" ]; then
      shown=$step$tenths
      echo "  ${BASH_REMATCH[2]} %: ${BASH_REMATCH[3]}"
    fi
  done
}

missing=()
for package in $(printf '%s\n' "${packages[@]}" | sort -u); do
  status=$(dpkg-query -W -f='${db:Status-Status}' "$package" 2>/dev/null || true)
  [ "$status" = installed ] || missing+=("$package")
done
[ ${#missing[@]} -gt 0 ] || exit 0

as_root=()
if [ "$(id -u)" -ne 0 ]; then
  command -v sudo >/dev/null || { say "not root and no sudo, so these are not installed: ${missing[*]}"; exit 0; }
  as_root=(sudo)
fi
version_of() { LC_ALL=C apt-cache policy "$1" | sed -n 's/^ *Candidate: \([0-9].*\)/\1/p'; }
is_offered() {
  local version least=0
  version=$(version_of "$1")
  [ "$1" != libns3-dev ] || least=3.37
  [ "$1" != libtorch-dev ] && [ "$1" != python3-torch ] || least=1.13
  [ -n "$version" ] && dpkg --compare-versions "$version" ge "$least~"
}
# The lists are fetched anew unless they are there, and have none of what is missing.
is_stale=$([ -n "$(version_of hello)" ] || echo yes)
for package in "${missing[@]}"; do [ -n "$is_stale" ] || ! is_offered "$package" || is_stale=yes; done
[ -z "$is_stale" ] || "${as_root[@]}" apt-get update -qq
offered=()
for package in "${missing[@]}"; do
  if is_offered "$package"; then
    offered+=("$package")
  else
    say "this system has no suitable $package${without[$package]:+: ${without[$package]}}"
  fi
done
[ ${#offered[@]} -gt 0 ] || exit 0
echo "Installing: ${offered[*]}"
# Of all that apt says, a line for each tenth of the downloads and of the installation.
"${as_root[@]}" env DEBIAN_FRONTEND=noninteractive \
  apt-get install -y -qq --no-install-recommends -o APT::Status-Fd=1 "${offered[@]}" |
  show_progress
