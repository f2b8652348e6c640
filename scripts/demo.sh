#!/usr/bin/env bash
# The first picture: installs what is missing, builds the simulator and lets the neural detector that
# comes with the project watch five servers in five regions, while one fault follows the other.
#
#   scripts/demo.sh           results/demo/timeline.png and detection.csv
#   scripts/demo.sh --train   also runs the research plan, as scripts/workflow.sh plan does
#   scripts/demo.sh --smoke   both in small, to check that everything runs: results/smoke/
# It takes about ten minutes on a bare machine with two cores.
# Interrupted, it goes on where it was when called again.
set -euo pipefail
cd "$(dirname "$0")/.."

size=demo targets=(demo) programs=(consensus-scenario)
case "${1:-}" in
  "") ;;
  --train) targets=(demo demo_training) programs=(programs) ;;
  --smoke) size=smoke targets=(smoke smoke_training) programs=(programs) ;;
  *) echo "demo.sh: unknown argument '$1', expected nothing, --train or --smoke" >&2; exit 2 ;;
esac

scripts/install-deps.sh
scripts/progress.py "Building" scripts/build.sh "${programs[@]}"
scripts/progress.py "Simulating and drawing" scripts/workflow.sh "${targets[@]}"

echo
cat "results/$size/detection.txt"
echo
echo "Picture: results/$size/timeline.png"
echo "Table:   results/$size/detection.csv"
if [ ${#targets[@]} -gt 1 ]; then
  echo "Trained: results/$size/detector.ncm, with training_history.png, confusion_matrix.png and evaluation/"
fi
