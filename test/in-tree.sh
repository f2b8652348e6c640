#!/usr/bin/env bash
# SPDX-License-Identifier: MIT
# in-tree.sh CHECK: does what users do at the top of an ns-3 tree with a clone in contrib/. It changes
# both, so scripts/test-matrix.sh calls it in copies. From readme_lines on, the tree has to be configured.
set -euxo pipefail
clone=contrib/neural-consensus
tool=$clone/scripts/neural-consensus
[ -f ns3 ] && [ ! -e $clone/.git ] || { echo "in-tree.sh: expected the copies of test-matrix.sh" >&2; exit 2; }
mkdir -p results

# says STATUS PATTERN COMMAND...
says() {
  local status=0
  "${@:3}" >results/said 2>&1 || status=$?
  cat results/said
  [ "$status" = "$1" ]
  grep -qE -- "$2" results/said
}

# configure OPTION...: with CMake, as ./ns3 calls it.
configure() { cmake -S . -B cmake-cache -G Ninja --warn-uninitialized -DNS3_TESTS=ON -DNS3_EXAMPLES=ON "$@"; }

# In a tree that was never configured, since CMake remembers what it has found.
missing_libraries() {
  local hidden=(-DCMAKE_IGNORE_PATH=/usr/include -DCMAKE_DISABLE_FIND_PACKAGE_Boost=ON)
  local packages='libboost-program-options-dev.*libssl-dev.*nlohmann-json3-dev.*zlib1g-dev.*libutf8proc-dev'
  says 0 "Skipping contrib/neural-consensus.*$packages" configure "${hidden[@]}"
  grep -q ns3-core .lock-ns3_*
  [ "$(grep -c "ns3-neural-consensus" .lock-ns3_*)" = 0 ]
  says 1 'CMake Error.*neural-consensus' configure -DNS3_ENABLED_MODULES=neural-consensus
  grep -qzE "$packages" results/said
  # The user has installed them.
  says 0 'Generating done' configure -UCMAKE_IGNORE_PATH -UCMAKE_DISABLE_FIND_PACKAGE_Boost
  grep -q ns3-neural-consensus .lock-ns3_*
  [ "$(grep -c "^CMake Warning.*$clone" results/said)" = 0 ]
}

units() {
  local together apart
  says 0 'Generating done' configure -DNS3_ENABLED_MODULES=neural-consensus -DNC_UNITY=OFF
  apart=$(units_of_libraries)
  says 0 'Generating done' configure -UNC_UNITY
  together=$(units_of_libraries)
  [ "$together" -gt 0 ]
  [ $((4 * together)) -lt "$apart" ]
}

units_of_libraries() {
  grep -cE '"command".*/(lib)?neural-consensus(-obj|-torch)?\.dir/' cmake-cache/compile_commands.json
}

readme_lines() {
  local lines
  lines=$(sed -n '/^```cpp/,/^```$/{/^```/!p}' $clone/README.md)
  cat >scratch/readme-lines.cc <<END
$(grep '^#include' <<<"$lines")
#include "ns3/csma-helper.h"
#include "ns3/internet-stack-helper.h"
#include "ns3/ipv4-address-helper.h"
using namespace ns3;
int main()
{
NodeContainer servers(3), client(1), all(servers, client);
InternetStackHelper().Install(all);
Ipv4AddressHelper("10.0.0.0", "255.255.255.0").Assign(CsmaHelper().Install(all));
$(grep -v '^#include' <<<"$lines")
}
END
  rm -f build/lib/libneural-consensus-torch.so # of an earlier call
  says 0 ': right for the only fault' ./ns3 run readme-lines
  [ -s results/mine/report.html ]
  # LibTorch's library has no copy of a type of the module.
  [ "$(nm -C --defined-only build/lib/libneural-consensus-torch.so | grep -c ::GetTypeId)" = 0 ]
}

# After readme_lines, whose program it builds against the installed tree.
installed() {
  local prefix=$PWD/results/prefix
  rm -rf "$prefix"
  ./ns3 configure --prefix "$prefix"
  ./ns3 build
  ./ns3 install
  # shellcheck disable=SC2046 # a list of words
  c++ -std=c++23 scratch/readme-lines.cc -o "$prefix/readme-lines" \
    $(PKG_CONFIG_PATH=$prefix/lib/pkgconfig pkg-config --cflags --libs ns3-neural-consensus)
  says 0 ': right for the only fault' env -C "$prefix" LD_LIBRARY_PATH="$prefix/lib" ./readme-lines
  [ -s "$prefix/results/mine/report.html" ]
  says 0 'Diagnosis by lstm' env -C "$prefix" "$prefix"/bin/ns*-consensus-scenario* --detector=lstm --duration=3s
}

missing_parts() {
  ./ns3 build consensus-scenario
  rm -r results/mine
  mv build/share/neural-consensus/d3 results/
  says 0 'report.html is left out.*node-d3' ./ns3 run readme-lines --no-build
  [ -s results/mine/summary.json ]
  mv results/d3 build/share/neural-consensus/
  mv build/lib/libneural-consensus-torch.so results/
  says 2 'needs LibTorch.*\./ns3 build' $tool consensus-scenario --detector=lstm
  mv results/libneural-consensus-torch.so build/lib/
}

tools() {
  printf '#!/bin/sh\ntouch "%s/results/second-ns-3"\nexit 1\n' "$PWD" >$clone/scripts/build.sh
  rm -f build/$clone/ns*-replay-detectors* # which the tree then has to build
  local small=(--nodes=3 --runs=1 --warm-up=3s --duration=10s)
  says 0 'best timeout' $tool compare --cases=standard --question=speed "${small[@]}"
  says 0 'mine.ncm|stays' $tool adapt "${small[@]}" --minutes=1 --out=results/mine.ncm
  says 0 'partition' ./ns3 run consensus-scenario -- --duration=9s --out=results/cut \
    --fault='partition@5s+3s:groups=1.2|3.4.5'
  $tool timeline results/cut
  $tool run-report results/cut
  [ ! -e results/second-ns-3 ]
}

attributes() {
  mkdir -p results/bin
  ln -sf "$(PYTHONPATH=$clone/python /usr/bin/python3 -c \
    'from neural_consensus.programs import program; print(program("consensus-scenario"))')" \
    results/bin/consensus-scenario
  NC_PROGRAMS=$PWD/results/bin /usr/bin/python3 $clone/test/python/run_tests.py attributes_test
}

test_py() {
  ./ns3 build test-runner
  says 0 '1 of 1 tests passed' ./test.py --no-build -s neural-consensus
}

changed_module() {
  echo 'seeds: 1
options: {nodes: [3, 5], duration: 3s, detector: fixed-timeout}' >results/own.yaml
  says 0 '2 to do' $tool sweep results/own.yaml
  says 0 '0 to do' $tool sweep results/own.yaml
  source=$(find $clone/contrib -name heartbeat-monitor.cc)
  echo 'int changeOfTheModule = 1;' >>"$source"
  trap 'sed -i "\$d" "$source"; ./ns3 build consensus-scenario' EXIT
  ./ns3 build consensus-scenario
  says 0 '2 to do' $tool sweep results/own.yaml
}

"$1"
