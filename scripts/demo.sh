#!/usr/bin/env bash
# The first look: installs what is missing, and builds the simulator, with LibTorch where it can be had.
# The detectors then watch five servers in five regions, while one fault follows the other. A quick
# comparison of the neural detector with timeouts follows, on the same kind of network. Last, classifiers are
# transferred to hosts that pause as a real JVM did, if the build has LibTorch.
#
#   scripts/demo.sh           writes a report, captures and pictures to results/demo/
#   scripts/demo.sh --train   also runs the five experiments, as scripts/workflow.sh plan does
#   scripts/demo.sh --smoke   all of it in small, to check that everything runs: results/smoke/
# Interrupted, it goes on where it was when called again.
set -euo pipefail
[[ ! " $* " =~ \ (-h|--help)\  ]] || exec sed -n '1d; /^#/!q; s/^# \?//p' "$0"
cd "$(dirname "$0")/.."

size=demo scenario=five-regions training=
# Two short runs have too few crashes of the kind that the question of warnings needs.
compared=(--topology=wan --runs=2 --duration=100s --without=lstm --question=speed,classes,waits)
transferred=(--quick --from=lan --cases=configs/cases/recorded-pauses.yaml --seed=1)
case "${1:-}" in
  "") ;;
  --train) training=plan ;;
  --smoke)
    size=smoke scenario=smoke training=plan_smoke
    compared=(--runs=1 --warm-up=5s --duration=10s --nodes=3)
    transferred+=(--minutes=1 --warm-up=5s --duration=20s --nodes=3)
    ;;
  *) echo "demo.sh: unknown argument '$1', expected nothing, --train or --smoke" >&2; exit 2 ;;
esac

scripts/install-deps.sh simulator pictures libtorch
export NC_NS3_TREE= # the tools take the programs of build/, also in a clone inside an ns-3 tree
export PYTHONPATH=$PWD/python
pythons=(python3) # outside an environment, Debian's own comes first
[[ -n ${VIRTUAL_ENV:-} || (-n ${CONDA_PREFIX:-} && ${CONDA_DEFAULT_ENV:-} != base) ]] || pythons=(/usr/bin/python3 python3)
for python in "${pythons[@]}" ""; do
  [ -n "$python" ] || { echo "demo.sh: needs Python with matplotlib, pandas, SciPy and YAML: pip install . brings them" >&2; exit 2; }
  if $python -c "import matplotlib, pandas, scipy, yaml" 2>/dev/null; then break; fi
done
scripts/progress.py Building scripts/build.sh demo
lstm=()
[ ! -e build/lib/libneural-consensus-torch.so ] || lstm=(--detector=lstm)
printf '\n== One run: faults hit five servers on a WAN, one after the other\n\n'
build/bin/consensus-scenario --brief --config=configs/live-$scenario.ini "${lstm[@]}" --report --pcap \
  --out=results/$size/live
$python -m neural_consensus.detection_table results/$size
cp "$($python scripts/neural-consensus timeline results/$size/live)" results/$size/

printf '\n== Several runs with other faults: neural beside timeouts and alert rules\n'
printf 'lstm is left out to save time. It suspects a server at the same moment as neural.\n\n'
$python scripts/neural-consensus compare --brief "${compared[@]}" --out=results/$size/compare

printf '\n== Transfer learning: classifiers meet hosts with recorded pauses, as they are and fine-tuned\n\n'
if [ ${#lstm[@]} -gt 0 ]; then
  $python scripts/neural-consensus transfer "${transferred[@]}" --out=results/$size/transfer
else
  echo "This step is left out: fine-tuning needs LibTorch, which this build lacks."
fi

echo
echo "Timeline: results/$size/timeline.png"
[ ! -e results/$size/live/report.html ] || echo "Report:   results/$size/live/report.html"
echo "Captures: results/$size/live/pcap"
[ -z "$training" ] || scripts/workflow.sh $training
