#!/usr/bin/env bash
# The earlier name of: neural-consensus timeline
NEURAL_CONSENSUS_CALLED=timeline.sh exec "$(dirname "$0")/neural-consensus" "$@"
