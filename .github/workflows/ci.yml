# SPDX-License-Identifier: MIT
# Runs the quick checks on Debian 12 for each change, and all checks weekly and for tags. It also builds the
# module in a tree of ns-3.
name: CI
on:
  push:
  pull_request:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  checks:
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --privileged # for tests in namespaces; the log names those that are left out
    timeout-minutes: 150
    env:
      CCACHE_DIR: /tmp/ccache
      RUNS_ALL: ${{ github.ref_type == 'tag' || github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends git ca-certificates bzip2
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v3
      - run: scripts/install-toolchain.sh /opt/toolchain && echo /opt/toolchain/bin >>"$GITHUB_PATH"
      - uses: actions/cache@v6
        with:
          path: /tmp/ccache
          key: ccache-${{ github.sha }}
          restore-keys: ccache-
      - if: env.RUNS_ALL != 'true'
        run: .ci/run
      - if: env.RUNS_ALL == 'true'
        run: .ci/full
  tree:
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --privileged # for the mounts of the Debian that it installs
    timeout-minutes: 150
    env:
      XDG_CACHE_HOME: /tmp/cache
      CCACHE_DIR: /tmp/cache/neural-consensus/ccache
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends git ca-certificates bzip2 debootstrap
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v3
      - run: scripts/install-toolchain.sh /opt/toolchain && echo /opt/toolchain/bin >>"$GITHUB_PATH"
      - uses: actions/cache@v6
        with:
          path: /tmp/cache/neural-consensus/ccache
          key: tree-${{ github.sha }}
          restore-keys: tree-
      - run: scripts/test-matrix.sh tree
