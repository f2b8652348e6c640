#!/usr/bin/env bash
# Lists the published figures that may be outdated, or measures them again: see --help.
set -euo pipefail
cd "$(dirname "$0")/.."

python=/usr/bin/python3
"$python" -c 'import yaml' 2>/dev/null || python=python3
PYTHONPATH=$PWD/python exec "$python" -m workflow.published "$@"
