#!/usr/bin/env bash
# The earlier name of: neural-consensus run-report
exec "$(dirname "$0")/neural-consensus" run-report "$@"
