#!/usr/bin/env bash
# The first pictures: installs what is missing, and builds the simulator, with LibTorch where it can be had.
# The detectors then watch five servers in five regions, while one fault follows the other. Last comes a quick
# look at whether the neural detectors beat timeouts, on lan and internet.
#
#   scripts/demo.sh           results/demo/timeline.png, and results/demo/compare/summary.png
#   scripts/demo.sh --train   also runs the research plan, as scripts/workflow.sh plan does
#   scripts/demo.sh --smoke   all of it in small, to check that everything runs: results/smoke/
# Interrupted, it goes on where it was when called again.
set -euo pipefail
[[ ! " $* " =~ \ (-h|--help)\  ]] || exec sed -n '1d; /^#/!q; s/^# \?//p' "$0"
cd "$(dirname "$0")/.."

size=demo scenario=five-regions training= compared=(--topology=lan,internet)
case "${1:-}" in
  "") ;;
  --train) training=demo_training ;;
  --smoke) size=smoke scenario=smoke training=smoke_training compared=(--runs=1 --warm-up=5s --duration=10s --nodes=3) ;;
  *) echo "demo.sh: unknown argument '$1', expected nothing, --train or --smoke" >&2; exit 2 ;;
esac

scripts/install-deps.sh simulator pictures libtorch
export NC_NS3_TREE= # the tools take the programs of build/, also in a clone inside an ns-3 tree
export PYTHONPATH=$PWD/python
for python in /usr/bin/python3 python3 ""; do # Debian's own comes first, whatever the PATH says
  [ -n "$python" ] || { echo "demo.sh: needs Python with matplotlib, pandas, SciPy and YAML: pip install . brings them" >&2; exit 2; }
  if $python -c "import matplotlib, pandas, scipy, yaml" 2>/dev/null; then break; fi
done
scripts/progress.py Building scripts/build.sh demo
lstm=()
[ ! -e build/lib/libneural-consensus-torch.so ] || lstm=(--detector=lstm)
build/bin/consensus-scenario --quiet --stack=auto --config=configs/live-$scenario.ini "${lstm[@]}" \
  --out=results/$size/live
$python -m neural_consensus.detection_table results/$size
cp "$($python scripts/neural-consensus timeline results/$size/live)" results/$size/
echo
cat "results/$size/detection.txt"
echo
echo "Table:   results/$size/detection.csv"
echo "Picture: results/$size/timeline.png, after $((SECONDS / 60)) min $((SECONDS % 60)) s"
echo

$python scripts/neural-consensus compare "${compared[@]}" --out=results/$size/compare
if [ -n "$training" ]; then
  scripts/progress.py Training scripts/workflow.sh $training
  echo "Trained: results/$size/detector.ncm, with training_history.png, confusion_matrix.png and evaluation/"
fi
