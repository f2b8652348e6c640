#!/usr/bin/env bash
# The earlier name of: neural-consensus recommend-timeouts
NEURAL_CONSENSUS_CALLED=recommend-timeouts.sh exec "$(dirname "$0")/neural-consensus" "$@"
