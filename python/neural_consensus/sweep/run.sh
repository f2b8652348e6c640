#!/usr/bin/env bash
# A run of a sweep: run.sh FOLDER THEN PROGRAM [OPTION...]. It keeps the small files of the run, its report and
# its warnings, or what the program said of an error. THEN is empty, or a command that gets the folder
# with all files of the run, and FOLDER. summary.json comes last: a run that has it is complete.
set -euo pipefail
folder=$1 then=$2
shift 2
[ ! -e "$folder/summary.json" ] || exit 0 # Slurm begins a job again if its node fails
mkdir -p "$folder"
temporary=$(mktemp --directory)
trap 'rm -rf "$temporary"' EXIT
whole=$temporary/$(basename "$folder") # by which a report calls the run
mkdir "$whole"
export NC_USED_FILES=$temporary/used-files.list # for used_files.py
touch "$folder/started"
printf '%s\0' "$(pwd -P)" "$1" >"$NC_USED_FILES" # the program itself names only the target of a link
status=0
NC_MODEL_INPUTS=$temporary/model-inputs.ndjson "$@" --quiet --out="$whole" 2>"$whole/errors.txt" || status=$?
cp "$whole/errors.txt" "$temporary/warnings.txt"
if [ "$status" = 0 ] && [ -n "$then" ]; then
  sh -c "$then"' "$0" "$1"' "$whole" "$folder" 2>"$whole/errors.txt" || status=$?
fi
if [ "$status" = 0 ]; then
  rm -f "$folder/warnings.txt"
  for file in "$whole"/{qos.csv,report.html} "$temporary"/{warnings.txt,model-inputs.ndjson}; do
    if [ -s "$file" ]; then cp "$file" "$folder"; fi
  done
  cp "$NC_USED_FILES" "$folder"
  cp "$whole/summary.json" "$folder/summary.part"
  mv "$folder/summary.part" "$folder/summary.json"
else
  echo "ended with exit status $status" | cat - "$whole/errors.txt" >"$folder/errors.txt"
fi
