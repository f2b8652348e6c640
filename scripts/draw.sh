#!/usr/bin/env bash
# SPDX-License-Identifier: MIT
# Makes the README's drawing, doc/images/detector.svg, from doc/detector.dot. It needs Graphviz.
set -euo pipefail
[[ ! " $* " =~ \ (-h|--help)\  ]] || exec sed -n '1,2d; /^#/!q; s/^# \?//p' "$0"
cd "$(dirname "$0")/.."

scripts/install-deps.sh drawing
dot -Tsvg doc/detector.dot -o doc/images/detector.svg
