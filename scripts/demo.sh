#!/usr/bin/env bash
# The first picture: installs what is missing, builds the simulator and lets the neural detector that
# comes with the project watch five servers in five regions, while one fault follows the other.
#
#   scripts/demo.sh           results/demo/timeline.png and detection.csv
#   scripts/demo.sh --train   also runs the research plan, as scripts/workflow.sh plan does
#   scripts/demo.sh --smoke   both in small, to check that everything runs: results/smoke/
# Interrupted, it goes on where it was when called again.
set -euo pipefail
[[ ! " $* " =~ \ (-h|--help)\  ]] || exec sed -n '1d; /^#/!q; s/^# \?//p' "$0"
cd "$(dirname "$0")/.."

size=demo scenario=five-regions training=
case "${1:-}" in
  "") ;;
  --train) training=demo_training ;;
  --smoke) size=smoke scenario=smoke training=smoke_training ;;
  *) echo "demo.sh: unknown argument '$1', expected nothing, --train or --smoke" >&2; exit 2 ;;
esac

scripts/install-deps.sh simulator pictures
export PYTHONPATH=$PWD/python
for python in /usr/bin/python3 python3 ""; do # Debian's own comes first, whatever the PATH says
  [ -n "$python" ] || { echo "demo.sh: needs Python with matplotlib and pandas: pip install . brings both" >&2; exit 2; }
  if $python -c "import matplotlib, pandas" 2>/dev/null; then break; fi
done
scripts/progress.py Building scripts/build.sh consensus-scenario
build/bin/consensus-scenario --quiet --stack=auto --config=configs/live-$scenario.ini --out=results/$size/live
$python -m neural_consensus.detection_table results/$size
cp "$($python scripts/neural-consensus timeline results/$size/live)" results/$size/
if [ -n "$training" ]; then
  scripts/progress.py Training scripts/workflow.sh $training
fi

echo
cat "results/$size/detection.txt"
echo
echo "Picture: results/$size/timeline.png"
echo "Table:   results/$size/detection.csv"
if [ -n "$training" ]; then
  echo "Trained: results/$size/detector.ncm, with training_history.png, confusion_matrix.png and evaluation/"
fi
