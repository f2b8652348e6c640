#!/usr/bin/env bash
# Builds the project where it is not developed, and checks that nothing changes. --help says where.
set -euo pipefail
cd "$(dirname "$0")/.."

cache=${XDG_CACHE_HOME:-$HOME/.cache}/neural-consensus
module=contrib/neural-consensus

usage() {
  cat <<END
Usage: scripts/test-matrix.sh NAME...

  demo          on a Debian 12 with only GCC and CMake added, made anew at each call, how long the
                demo takes with an empty compiler cache, and how many packages it installs
  fresh         the same, and then all tests pass there
  no-torch      the same where LibTorch and PyTorch cannot be installed, as on Ubuntu 24.04
  trixie        on Debian 13 one scenario writes the same bytes as on this system
  trixie-tests  all tests pass there
  tree-configure
                as a clone in the source tree of this system's ns-3, or in a copy of NS3_SOURCE: the
                tree configures, also if the module's libraries are missing; compiles nothing
  tree          inside the source tree of Debian 12's ns-3, as a clone there, with wifi, LibTorch and
                GoogleTest: ./test.py passes, the scenario writes the same bytes
  tree-minimal  the same without these three, with a link to the module's folder
  tree-source   as a clone in a copy of the ns-3 source tree that the variable NS3_SOURCE names, with
                this system's packages and LibTorch: the README's C++ lines, ./ns3 install, the tools,
                error models and ./test.py work, and the scenario writes the same bytes. The variable
                NS3_OPTIONS may have further options for ./ns3 configure.
  newest        with the latest CMake, Python, Python libraries and LibTorch of conda-forge, it builds,
                lstm and a program with LibTorch run, and the tests of the tools pass

All but tree-configure and tree-source need micromamba, and those that install a Debian need root and
debootstrap. All but tree-configure take up to an hour at their first call. Systems, source trees and
logs are kept in $cache; remove it to start anew.
END
}

say() { printf '== %s (%s)\n' "$*" "$(date +%T)"; }
fail() { echo "test-matrix.sh: $*" >&2; exit 1; }

# step NAME WHAT COMMAND...: what the command prints goes to a log, and is shown where it fails.
step() {
  local log=$cache/$1.log
  say "$1: $2"
  "${@:3}" >"$log" 2>&1 </dev/null || {
    tail -n 30 "$log" >&2
    fail "$1 failed at: $2; all of it is in $log"
  }
}

# install_system NAME RELEASE: a Debian of its own below $cache, made once.
install_system() {
  local root=$cache/$1
  step toolchain "GCC and CMake" scripts/install-toolchain.sh "$cache/toolchain"
  [ ! -e "$root.made" ] || return 0
  rm -rf "$root" # what an interrupted call left
  mkdir -p "$root"
  step "$1" "Debian $2" debootstrap --variant=minbase "$2" "$root"
  mkdir "$root/neural-consensus" "$root/ccache"
  touch "$root.made"
}

# inside NAME COMMAND...: runs a command there, in this checkout but with a build/ and results/ of its
# own. All systems share the toolchain and its cache. Nobody else sees the mounts, and they end with the command.
inside() {
  mkdir -p build results "$cache/ccache" "$cache/$1"/{build,results} "$cache/$1$cache/toolchain"
  # shellcheck disable=SC2016 # for the inner shell
  unshare --mount bash -euc '
    root=$1 toolchain=${1%/*}/toolchain
    mount --bind "$toolchain" "$root$toolchain"
    mount --bind "${root%/*}/ccache" "$root/ccache"
    mount --bind . "$root/neural-consensus"
    for own in build results; do
      mount --bind "$root/$own" "$root/neural-consensus/$own"
    done
    mount -t proc proc "$root/proc"
    mount --rbind /dev "$root/dev"
    export PATH=$toolchain/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LC_ALL=C.UTF-8
    export DEBIAN_FRONTEND=noninteractive CCACHE_DIR=/ccache
    exec chroot "$root" env -C /neural-consensus "${@:2}"' bash "$cache/$1" "${@:2}"
}

# A run with everything in it but the neural detector. PROGRAM and where it runs come first.
run_scenario() {
  "$@" --quiet --RngRun=7 --topology=internet --duration=60s --loss=0.01 --jitter=2ms \
    --node-spread=0.3 --random-faults --fault-gap=5s --fault=byzantine-lying@40s+10s:node=leader \
    --detector=fixed-timeout,chen-nfd-e,phi-gaussian:gossip=2,swim \
    --observations --heartbeat-trace --raft-trace --pcap --out=build/matrix
}

# same_captures FOLDER FOLDER: but for a UDP checksum of 0, which is 0xffff from ns-3.42 on (RFC 768).
same_captures() {
  local file
  [ "$(cd "$1" && wc -c -- *)" = "$(cd "$2" && wc -c -- *)" ] || return 1
  for file in "$1"/*; do
    awk '$2 $3 !~ /^(0377|3770)$/ || (NR % 2 == 0 && $1 != last + 1) { wrong = 1 } { last = $1 }
         END { exit wrong || NR % 2 }' <(cmp -l "$file" "$2/${file##*/}") || return 1
  done
}

# compare NAME: its files with those of this system. One of them has ns-3's version, and the commit, which
# a copy of the checkout does not know.
compare() {
  if [ -z "${compared:-}" ]; then
    step host "build" scripts/build.sh consensus-scenario
    rm -rf build/matrix
    step host "scenario" run_scenario build/bin/consensus-scenario
    compared=yes
  fi
  diff -rq -I '"ns3_version"' -I '^    "commit": ' -x pcap build/matrix "$cache/$1/build/matrix" &&
    same_captures build/matrix/pcap "$cache/$1/build/matrix/pcap" ||
    fail "$1: the scenario's files are not the same as on this system"
  say "$1: all $(find build/matrix -type f | wc -l) files of the scenario are the same as here"
}

trixie() {
  install_system trixie trixie
  step trixie "packages and build" inside trixie scripts/build.sh consensus-scenario
  rm -rf "$cache/trixie/build/matrix"
  step trixie "scenario" run_scenario inside trixie build/bin/consensus-scenario
  compare trixie
}

demo() {
  rm -f "$cache/fresh.made" # a package that an earlier call installed would hide that it is missing
  install_system fresh bookworm
  local packages began=$SECONDS
  packages=$(inside fresh dpkg-query -W | wc -l)
  step fresh "scripts/demo.sh" inside fresh env CCACHE_DIR=/root/ccache scripts/demo.sh
  tail -n 15 "$cache/fresh.log"
  say "demo: $((SECONDS - began)) s, $(($(inside fresh dpkg-query -W | wc -l) - packages)) packages"
}

fresh_tests() {
  step fresh "scripts/test.sh" inside fresh scripts/test.sh
  tail -n 15 "$cache/fresh.log"
  step fresh "what --all adds" inside fresh scripts/test.sh --all -L all
  tail -n 15 "$cache/fresh.log"
}

trixie_tests() {
  install_system trixie trixie
  step trixie "packages, build and all tests" inside trixie scripts/test.sh --all
  tail -n 5 "$cache/trixie.log"
}

# in_tree NAME MODULES FOLDER PACKAGES...: FOLDER of this checkout becomes contrib/neural-consensus of an
# ns-3 tree, on a system with these packages only.
# shellcheck disable=SC2016 # for the inner shells
in_tree() {
  local name=$1 modules=$2 folder=$3
  install_system "$name" bookworm
  step "$name" "packages" inside "$name" bash -euc '
    sed "s/^deb /deb-src /" /etc/apt/sources.list >/etc/apt/sources.list.d/source.list
    apt-get update
    apt-get install -y --no-install-recommends dpkg-dev ccache libc6-dev ninja-build python3 "${@:2}"
    cd /
    [ -d ns-3 ] || { apt-get source ns3 && mv ns3-*/ns-3.* ns-3; }
    ln -sfn "$1" ns-3/contrib/neural-consensus' bash "/neural-consensus/$folder" "${@:4}"
  step "$name" "build and test.py" inside "$name" env -C /ns-3 bash -euxc '
    CXXFLAGS="-include cstdint" ./ns3 configure --disable-werror --enable-modules="$1" --enable-examples --enable-tests \
      --filter-module-examples-and-tests=neural-consensus
    ./ns3 build
    ./test.py -s neural-consensus' bash "$modules"
  rm -rf "$cache/$name/build/matrix"
  step "$name" "scenario" run_scenario inside "$name" \
    bash -c '/ns-3/build/contrib/neural-consensus/ns3*-consensus-scenario-default "$@"' bash
  compare "$name"
}

# copy_into_tree TOP: NS3_SOURCE without its build, and this checkout in its contrib/. Files keep their
# times, so a further call builds only what has changed.
copy_into_tree() {
  rm -rf "${1:?}/$module" "$1/results"
  mkdir -p "$1/$module"
  tar -C "$NS3_SOURCE" -c --exclude=./{.git,build,'cmake-cache*','.lock-ns3*','contrib/*'} . | tar -C "$1" -x
  git ls-files -z --cached --others --exclude-standard | tar -c --null --ignore-failed-read -T - |
    tar -C "$1/$module" -x
}

# Sets NS3_SOURCE. apt gets lists of its own, so this needs neither root nor a deb-src line of the system.
# shellcheck disable=SC2016 # for apt and the inner shell
fetch_source_of_system() {
  local folder=$cache/source-of-system
  NS3_SOURCE=$folder/ns-3
  [ ! -e "$NS3_SOURCE" ] || return 0
  rm -rf "$folder"
  mkdir -p "$folder"/{lists/partial,parts}
  apt-get indextargets --no-release-info --format 'deb-src $(REPO_URI) $(RELEASE) $(COMPONENT)' \
    "Release: $(. /etc/os-release && echo "$VERSION_CODENAME")" | sort -u >"$folder/sources.list"
  step tree-configure "source of ns-3" env -C "$folder" bash -euc '
    apt-get "$@" update || true # other repositories may have no sources
    apt-get "$@" source ns3
    mv ns3-*/ns-3.* ns-3' bash -o Dir::Etc::SourceList="$folder/sources.list" \
    -o Dir::Etc::SourceParts="$folder/parts" -o Dir::State::Lists="$folder/lists" -o Dir::Cache="$folder"
}

tree_configure() {
  local top=$cache/tree-configure check
  [ -n "${NS3_SOURCE:-}" ] || { local NS3_SOURCE; fetch_source_of_system; }
  rm -rf "$top"
  copy_into_tree "$top"
  for check in missing_libraries units; do
    # ns-3 changes the settings of ccache.
    step tree-configure "$check" env -C "$top" CCACHE_CONFIGPATH="$top/ccache.conf" "$module/test/in-tree.sh" "$check"
  done
}

tree_source() {
  local name top options check
  name=ns-$(<"$NS3_SOURCE/VERSION")
  top=$cache/$name
  local there=(env -C "$top" -u NC_PROGRAMS -u NC_NS3_TREE CCACHE_DIR="$cache/ccache")
  read -ra options <<<"${NS3_OPTIONS:-}"
  copy_into_tree "$top"
  [[ " ${options[*]} " == *" -- "* ]] || options+=(--)
  step "$name" "configure" "${there[@]}" ./ns3 configure --enable-modules='neural-consensus;wifi' \
    --enable-tests --filter-module-examples-and-tests=neural-consensus "${options[@]}" \
    -DNC_TESTS=OFF -UTorch_DIR
  ! grep -A 3 "^CMake Warning.*$module" "$cache/$name.log" || fail "$name: the module makes CMake warn"
  for check in readme_lines installed missing_parts tools attributes test_py changed_module; do
    step "$name" "$check" "${there[@]}" "$module/test/in-tree.sh" "$check"
  done
  step "$name" "scenario" run_scenario "${there[@]}" ./ns3 run consensus-scenario --
  compare "$name"
}

# with_packages NAME PACKAGES...: these come from conda-forge, and all else from this system.
with_packages() {
  local name=$1 prefix=$cache/$1 build=$PWD/build-$1
  [ -e "$prefix/bin/cmake" ] || step "$name" "packages" micromamba create -y -p "$prefix" -c conda-forge "${@:2}"
  step "$name" "configure" "$prefix/bin/cmake" --preset release -B "$build" -DNC_TESTS=OFF \
    -DTorch_ROOT="$prefix"
  step "$name" "build" "$prefix/bin/cmake" --build "$build" --target demo a-model-in-libtorch
  step "$name" "lstm" "$build/bin/consensus-scenario" --detector=lstm --duration=10s
  step "$name" "a program with LibTorch" "$build/bin/a-model-in-libtorch"
  step host "build" scripts/build.sh programs
  step "$name" "the tools in the environment" env CONDA_PREFIX="$prefix" CONDA_DEFAULT_ENV="$name" \
    PATH="$prefix/bin:$PATH" PYTHONVERBOSE=1 bash -o pipefail -c \
    'scripts/neural-consensus sweep --help 2>&1 | grep -F "$CONDA_PREFIX/lib" | grep -c argparse'
  for test in compare compare_figures compare_scores import_network import_guesses advice_inputs; do
    step "$name" "${test}_test" env PYTHONPATH="$PWD:$PWD/python" NC_PROGRAMS="$PWD/build/bin" \
      "$prefix/bin/python" test/python/run_tests.py "${test}_test"
  done
}

[ $# -gt 0 ] || { usage >&2; exit 2; }
for name in "$@"; do
  case "$name" in
    -h | --help) usage; exit ;;
    tree-configure | tree-source)
      [[ $name == tree-configure && -z ${NS3_SOURCE:-} ]] && continue
      [ -f "${NS3_SOURCE:-}/ns3" ] && [[ $NS3_SOURCE == /* ]] ||
        { echo "test-matrix.sh: expected the absolute path of an ns-3 source tree in NS3_SOURCE" >&2; exit 2; }
      ;;
    newest)
      command -v micromamba >/dev/null || fail "$name needs micromamba"
      mkdir -p "$cache"
      ;;
    demo | fresh | no-torch | trixie | trixie-tests | tree | tree-minimal)
      [ "$(id -u)" = 0 ] || fail "$name needs root"
      command -v debootstrap >/dev/null || fail "$name needs Debian's package debootstrap"
      command -v micromamba >/dev/null || fail "$name needs micromamba"
      mkdir -p "$cache"
      ;;
    *) echo "test-matrix.sh: unknown name '$name', see --help" >&2; exit 2 ;;
  esac
done
for name in "$@"; do
  case "$name" in
    newest)
      with_packages newest cmake python pandas matplotlib-base scipy pyyaml networkx lxml 'libtorch=*=cpu*'
      ;;
    demo) demo ;;
    fresh) demo && fresh_tests ;;
    no-torch)
      demo
      printf 'Package: libtorch* python3-torch\nPin: version *\nPin-Priority: -1\n' \
        >"$cache/fresh/etc/apt/preferences.d/no-torch"
      fresh_tests
      ;;
    tree-configure) tree_configure ;;
    tree-source) tree_source ;;
    trixie) trixie ;;
    trixie-tests) trixie_tests ;;
    tree)
      in_tree tree 'neural-consensus;wifi' . libboost-program-options-dev nlohmann-json3-dev libssl-dev \
        zlib1g-dev libutf8proc-dev libtorch-dev libgtest-dev
      ;;
    tree-minimal)
      in_tree tree-minimal neural-consensus contrib/neural-consensus \
        libboost-program-options-dev nlohmann-json3-dev libssl-dev zlib1g-dev libutf8proc-dev
      ;;
  esac
done
