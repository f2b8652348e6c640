#!/usr/bin/env bash
# The earlier name of: neural-consensus sweep. It works in the root of the checkout.
NEURAL_CONSENSUS_CALLED=sweep.sh exec "$(dirname "$0")/neural-consensus" --folder="$(dirname "$0")/.." "$@"
