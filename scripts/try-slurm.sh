#!/usr/bin/env bash
# Tries sweep, compare, adapt and a study on a Slurm cluster of this machine alone, and compares their results
# with those of local runs, to the byte. It also cancels jobs, kills a call, and lets jobs exceed their limits.
#
#   scripts/try-slurm.sh [FILE.yaml [N]]    as root; by default configs/sweeps/detectors.yaml, 3 runs a job
#
# It replaces results/try-slurm/ and results/false_positives_smoke/. It needs Debian 12's packages slurm-wlm
# and munge; none of their services has to run. Its own daemons have their files in a temporary folder. They
# live in a network of their own, which has nothing but the loopback interface, and end with the script,
# however it ends.
set -euo pipefail
root=$(realpath "$(dirname "$0")/..")
file=$(realpath "${1:-$root/configs/sweeps/detectors.yaml}")
per_job=${2:-3}

if [ "${NC_INSIDE:-}" != 1 ]; then
  [ "$(id -u)" = 0 ] || { echo "try-slurm.sh: expected to be run as root" >&2; exit 2; }
  for program in munged slurmctld slurmd; do
    PATH=$PATH:/usr/sbin command -v "$program" >/dev/null || {
      echo "try-slurm.sh: $program is missing: apt-get install slurm-wlm munge" >&2
      exit 2
    }
  done
  folder=$(mktemp --directory)
  NC_INSIDE=1 NC_FOLDER=$folder unshare --net --uts --pid --fork --mount-proc --kill-child "$0" "$file" "$per_job" &
  inside=$!
  trap 'kill -KILL "$inside" 2>/dev/null || true; rm -rf "$folder"' EXIT
  trap 'exit 130' INT TERM
  wait "$inside"
  exit
fi

cd "$root"
PATH=$PATH:/usr/sbin
folder=$NC_FOLDER
ip link set lo up
ip address add 192.0.2.1/32 dev lo # for documentation only; without any beside 127.0.0.1, Slurm opens no port
hostname localhost
export SLURM_CONF=$folder/slurm.conf
export NC_SLURM_WAIT_S=10 # for jobs that fit no node
chmod 755 "$folder"

# Waits until a command succeeds.
await() {
  for _ in $(seq 120); do
    if "$@" >/dev/null 2>&1; then return; fi
    sleep 1
  done
  echo "try-slurm.sh: '$*' did not succeed within two minutes" >&2
  tail -n 5 "$folder"/*.log >&2
  exit 1
}

mkdir -m 755 "$folder/munge"
head -c 128 /dev/urandom >"$folder/munge/key"
chmod 400 "$folder/munge/key"
munged --key-file="$folder/munge/key" --socket="$folder/munge/socket" --pid-file="$folder/munge/pid" \
  --seed-file="$folder/munge/seed" --log-file="$folder/munge/munged.log"

# One node with one core, and no accounting. Slurm ends a job that takes too much memory.
cat >"$folder/slurm.conf" <<END
ClusterName=here
SlurmctldHost=localhost
SlurmUser=root
AuthType=auth/munge
AuthInfo=socket=$folder/munge/socket
StateSaveLocation=$folder/state
SlurmdSpoolDir=$folder/spool
SlurmctldPidFile=$folder/slurmctld.pid
SlurmdPidFile=$folder/slurmd.pid
SlurmctldLogFile=$folder/slurmctld.log
SlurmdLogFile=$folder/slurmd.log
ProctrackType=proctrack/linuxproc
TaskPlugin=task/none
MpiDefault=none
ReturnToService=2
SelectType=select/cons_tres
SelectTypeParameters=CR_Core_Memory
SchedulerParameters=batch_sched_delay=0
JobAcctGatherType=jobacct_gather/linux
JobAcctGatherFrequency=2
JobAcctGatherParams=OverMemoryKill
MaxArraySize=11
NodeName=localhost CPUs=1 RealMemory=4000
PartitionName=all Nodes=localhost Default=YES MaxTime=120
END
slurmctld
slurmd
await sh -c 'sinfo --noheader --format=%T | grep -qx idle'
sinfo --version
sinfo

fail() {
  echo "try-slurm.sh: $1" >&2
  exit 1
}
# begin COMMAND... starts it in the background, and ends_with STATUS [TEXT] checks its end and what it has said.
begin() {
  "$@" >"$folder/said" 2>&1 &
  call=$!
}
ends_with() {
  local status=0
  wait "$call" || status=$?
  grep -vE ': [0-9]+ of [0-9]+ steps' "$folder/said" | tail -n 12 || true
  [ "$status" = "$1" ] || fail "expected exit status $1, got $status"
  [ $# = 1 ] || grep -qF -- "$2" "$folder/said" || fail "expected the words '$2'"
  await sh -c '[ -z "$(squeue --noheader)" ]'
}
# The same, but it returns once jobs are in the queue. They stay there until `release`.
begin_held() {
  scontrol update PartitionName=all State=DOWN
  begin "$@"
  await sh -c 'squeue --noheader | grep .'
}
release() { scontrol update PartitionName=all State=UP; }
cancel_a_job() {
  scancel "$(squeue --noheader --array --format=%i | tail -n 1)"
  release
}
jobs_so_far() { squeue --noheader --array --states=all --format=%i | sort; }
# The files of the first folder that have these patterns must be in the second one, too.
same() {
  local name
  for name in $(cd "$1" && echo ${*:3}); do cmp "$1/$name" "$2/$name"; done
  echo "The same bytes:" $(cd "$1" && echo ${*:3})
}
tool=$root/scripts/neural-consensus

# Under a name of its own, so that no results of the sweep are lost.
cp "$file" "$folder/try-slurm.yaml"
sweep=("$tool" sweep "$folder/try-slurm.yaml")
results=results/try-slurm

echo "== sweep, here"
rm -rf "$results"
begin "${sweep[@]}"
ends_with 0
mv "$results" "$folder/sweep"
sweep+=(--slurm --per-job="$per_job")

echo "== sweep on Slurm, interrupted"
begin_held "${sweep[@]}"
kill -INT "$call"
ends_with 130 interrupted
release

echo "== sweep on Slurm, where a user cancels a job"
begin_held "${sweep[@]}"
cancel_a_job
ends_with 1 "got cancelled"

echo "== sweep on Slurm, killed and called again"
begin_held "${sweep[@]}"
kill -KILL "$call"
wait "$call" 2>/dev/null || true
jobs_so_far >"$folder/jobs"
begin "${sweep[@]}"
await grep "an earlier call" "$folder/said"
release
ends_with 0
[ -z "$(jobs_so_far | comm -13 "$folder/jobs" -)" ] || fail "the second call has submitted jobs"
same "$folder/sweep" "$results" 'runs.csv means.*'

printf '#!/bin/sh\ncase "$*" in *--duration=1ms*) ;; *) sleep 600 ;; esac\n' >"$folder/idle"
chmod +x "$folder/idle"
echo "{program: $folder/idle, options: {nodes: 3}, seeds: 1}" >"$folder/idle.yaml"
while read -r resource status words; do
  echo "== sweep on Slurm, of a run without an end, with $resource"
  begin "$tool" sweep --folder="$folder" "$folder/idle.yaml" --slurm --resource "$resource"
  ends_with "$status" "$words --resource $resource"
done <<END
slurm_partition=none 2 change
mem_mb=8000 2 change
runtime=600 2 change
cpus_per_task=2 2 change
mem_mb=1 1 ran out of memory: raise
runtime=1 1 ran out of time: raise
END

# Calls a tool in two folders, here and on Slurm.
in_both() {
  mkdir -p "$folder/here" "$folder/slurm"
  echo "== $1, here"
  begin env --chdir="$folder/here" "$tool" "$@"
  ends_with 0
  echo "== $1 on Slurm"
  begin env --chdir="$folder/slurm" "$tool" "$@" --slurm --per-job=2 --resource runtime=10
  ends_with 0 "in Slurm's array"
}
small=(--nodes=3 --warm-up=10s --duration=20s)
in_both compare "${small[@]}" --runs=1 --without=lstm
same "$folder"/{here,slurm}/results/compare '*.csv *.md *.png'
in_both adapt "${small[@]}" --runs=2 --minutes=1 --out=adapted.ncm
same "$folder"/{here,slurm} 'adapted* results/adapt/models/*.ncm'

study=false_positives_smoke
echo "== $study, here"
rm -rf "results/$study"
begin scripts/workflow.sh $study --quiet
ends_with 0
mv "results/$study" "$folder/study"
on_slurm=(scripts/workflow.sh $study --quiet --slurm --jobs 4 --max-status-checks-per-second 1)

echo "== $study on Slurm, with more cores than a node has"
begin "${on_slurm[@]}" --job-cores=2
ends_with 2 --job-cores
begin "${on_slurm[@]}" --set-threads compare_false_positives=2
ends_with 1 "Slurm refused"

echo "== $study on Slurm, where a user cancels a job"
begin_held "${on_slurm[@]}"
cancel_a_job
ends_with 1 CANCELLED

echo "== $study on Slurm, killed and called again"
begin_held "${on_slurm[@]}"
kill -KILL "$call"
wait "$call" 2>/dev/null || true
begin "${on_slurm[@]}"
await grep "an earlier call" "$folder/said"
release
ends_with 0
same "$folder/study" "results/$study" '*.csv *.md *.png'
echo "try-slurm.sh: all results of Slurm and of this machine are the same"
