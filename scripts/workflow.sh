#!/usr/bin/env bash
# Runs a target of the workflow on all cores: scripts/workflow.sh demo [further snakemake options].
set -euo pipefail
cd "$(dirname "$0")/.."

case " $* " in
  "  ")
    echo "workflow.sh: expected a target, one of" >&2
    cat workflow/targets.txt >&2
    exit 2
    ;;
  *" -h "* | *" --help "*)
    cat <<END
Usage: scripts/workflow.sh TARGET... [OPTION...]
Runs studies on all cores, and writes their tables and pictures to results/TARGET/. An interrupted
study goes on where it was. Most targets have a small version, TARGET_smoke.

$(cat workflow/targets.txt)

Options:
  --config STUDY='{"KEY": VALUE}'  changes settings of workflow/STUDY/settings.yaml
  --configfile FILE                the same from a file; for plan, a changed copy of configs/default.yaml
  --device=cuda                    trains new classifiers on a GPU; Slurm's jobs ask for one
  --dry-run                        lists the steps, and runs none
  --slurm --jobs N                 runs each step as a job of Slurm, N at a time; needs Snakemake 7
  --executor slurm --jobs N        the same with Snakemake 8 or later and its plugin; not tried
  --job-cores N                    on a cluster, the most cores of a step (default: 4, or those of the
                                   smallest node); on one machine, those of all steps (default: all)
All further options go to Snakemake: see snakemake --help.
END
    exit 0
    ;;
esac
stop() {
  echo "workflow.sh: $1" >&2
  exit 2
}
words=()
executor=local
while [ $# -gt 0 ]; do
  case $1 in
    --job-cores=*) export NC_JOB_CORES=${1#*=} ;;
    --job-cores) export NC_JOB_CORES=${2:-} && shift $(($# > 1)) ;;
    --device=*) export NC_DEVICE=${1#*=} ;;
    --device) export NC_DEVICE=${2:-} && shift $(($# > 1)) ;;
    *) words+=("$1") ;;
  esac
  case $1 in
    --slurm) executor=slurm ;;
    --executor=*) executor=${1#*=} ;;
    --executor | -e) executor=${2:-local} ;;
  esac
  shift
done
[ ${#words[@]} -gt 0 ] || stop "expected a target"
set -- "${words[@]}"
[[ ${NC_JOB_CORES-1} =~ ^[1-9][0-9]{0,4}$ ]] || stop "--job-cores: expected a number above 0"
[[ ${NC_DEVICE-cpu} =~ ^(cpu|cuda)$ ]] || stop "--device: expected cpu or cuda"
# Slurm would keep a job that fits no node in its queue for ever.
nodes=() # their cores
[ "$executor" != slurm ] || mapfile -t nodes < <(sinfo --noheader --exact --format=%c 2>/dev/null | sort -n)
if [ ${#nodes[@]} -gt 0 ]; then
  export NC_JOB_CORES=${NC_JOB_CORES:-$((nodes[0] < 4 ? nodes[0] : 4))}
  [ "$NC_JOB_CORES" -le "${nodes[-1]}" ] ||
    stop "--job-cores: expected at most ${nodes[-1]}, the cores of the largest node"
fi

libraries="h5py matplotlib pandas scipy sklearn xgboost yaml"
# Prints the first Snakemake on the PATH whose Python has the libraries. Debian's comes last.
find_snakemake() {
  local candidate
  while read -r candidate; do
    if LIBRARIES=$libraries "$candidate" --dry-run --cores 1 \
      --snakefile workflow/shared/libraries.smk </dev/null &>/dev/null; then
      echo "$candidate"
      return
    fi
  done < <(type -aP snakemake; type -P /usr/bin/snakemake)
}
# The demo and the tools build only those that they run.
has_all_programs() {
  local source
  for source in scratch/*.cc; do
    [[ ! -e $source || -x build/bin/$(basename "$source" .cc) ]] || return 1
  done
}
found=$(find_snakemake)
if ! has_all_programs || [ -z "$found" ]; then
  scripts/install-deps.sh simulator tools training extras studies
  scripts/progress.py Building scripts/build.sh programs
  found=${found:-$(find_snakemake)}
fi
[ -n "$found" ] || stop "needs a snakemake on the PATH whose Python has $libraries"
if [ "${NC_DEVICE:-}" = cuda ]; then
  check=(build/bin/adapt-detector --check --device=cuda)
  [ "$executor" != slurm ] || check=(srun --gpus=1 --test-only true)
  said=$("${check[@]}" 2>&1) || stop "no GPU to train on (${said//$'\n'/; })"
fi
# These studies run examples, which are not among the programs.
if [[ " $* " =~ \ (radios(_smoke)?|all)\  ]] && [[ ! -x build/bin/a-swarm || ! -x build/bin/a-cell ]]; then
  scripts/progress.py Building scripts/build.sh a-swarm a-cell
fi
if [[ " $* " =~ \ (models|acceptance)\  && ! -x build/bin/a-swarm ]]; then
  scripts/progress.py Building scripts/build.sh a-swarm
fi
if [[ " $* " =~ \ ((protocols|paxos_safety)(_smoke)?|all)\  && ! -x build/bin/a-protocol-of-your-own ]]; then
  scripts/progress.py Building scripts/build.sh a-protocol-of-your-own check-history
fi
if [[ " $* " =~ \ (pbft_safety(_smoke)?|all)\  && ! -x build/bin/a-byzantine-protocol ]]; then
  scripts/progress.py Building scripts/build.sh a-byzantine-protocol check-history
fi
cores=${NC_JOB_CORES:-$(nproc)} # before the settings below, which it would heed
snakemake=("$found")
# On a cluster Snakemake counts the cores of all jobs, and --jobs says how many there may be.
if [[ ! $executor =~ ^(local|dryrun|touch)$ ]]; then
  cores=100000
  export NC_JOB_CORES=${NC_JOB_CORES:-4}
  export USER=${USER:-$(id -un)} # Snakemake asks Slurm for this user's accounts
fi
if [[ " $* " =~ \ (--executor[\ =]|-e\ ) && $("$found" --version) == [0-7].* ]]; then
  stop "--executor needs Snakemake 8 or later; with this one, use --slurm"
elif [[ " $* " == *" --slurm "* ]]; then
  python=/usr/bin/python3 # for Snakemake 7, which Debian 12 has
  [ -x /usr/bin/snakemake ] || python=$(dirname "$(realpath "$found")")/python3
  snakemake=(env "PYTHONPATH=$PWD/python${PYTHONPATH:+:$PYTHONPATH}" "$python" -m workflow.shared.snakemake_7)
fi
# Parallelism comes from processes: a second pool of threads in each would only get in the way.
export OPENBLAS_NUM_THREADS=1 OMP_NUM_THREADS=1
export NC_NS3_TREE= # the tools take the programs of build/, also in a clone inside an ns-3 tree
# One run at a time. Snakemake's own lock would outlive a run that was killed.
mkdir -p results
exec 9>results/.lock
# Linux's SMB client denies a lock that is held. Any other failure means that the file system has no locks.
said=$(LC_ALL=C flock --nonblock --conflict-exit-code 9 9 2>&1) || [[ $? != 9 && $said != *"Permission denied"* ]] ||
  stop "another run is under way in this folder"
common=(--snakefile workflow/Snakefile --cores "$cores" --nolock --rerun-incomplete --rerun-triggers mtime params)
if [[ "$1" = models && ! " ${*:2}" =~ \ -([^-]|-[^c]|-c[^o]) ]]; then
  # The corpus has hundreds of like steps. The later steps are few and long, and show their own progress.
  scripts/progress.py "The training data" "${snakemake[@]}" data_of_models "${@:2}" "${common[@]}"
  "${snakemake[@]}" "$@" "${common[@]}" --quiet
  echo "Models:   results/models/"
  echo "Picture:  results/acceptance/acceptance.png"
  exec cat results/acceptance/tables.md
fi
snakemake+=("$@" "${common[@]}")
# The plan is the first study of many users: it shows one line of progress, unless options ask for more.
if [[ $1 != plan?(_smoke) ]] || [[ " ${*:2}" =~ \ -([^-]|-[^c]|-c[^o]) ]]; then
  exec "${snakemake[@]}"
fi
scripts/progress.py "The plan" "${snakemake[@]}"
echo "Tables:   results/$1/tables.md"
printf 'Picture:  %s\n' results/"$1"/*.png
