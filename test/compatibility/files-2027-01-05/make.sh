#!/usr/bin/env bash
# SPDX-License-Identifier: MIT
# Makes the files beside it anew: make.sh FOLDER, from the root of a checkout that is built.
set -euo pipefail
export PATH=$PWD/build/bin:$PATH
mkdir -p "$1"
cd "$1"

consensus-scenario --quiet --nodes=3 --duration=10s --request-rate=5 --detector=neural \
  --fault=host-crash@5s+3s:node=leader --heartbeat-trace --out=run
adapt-detector --quiet --model=models/core.ncm --hold=disk=4s --out=model.ncm
