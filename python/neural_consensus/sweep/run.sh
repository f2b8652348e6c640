#!/usr/bin/env bash
# A run of a sweep: run.sh FOLDER THEN PROGRAM [OPTION...]. It keeps two files of the run and its report, since
# the others are large, or what the program said of an error. THEN is empty, or a command that gets the folder
# with all files of the run, and FOLDER. summary.json comes last: a run that has it is complete.
set -euo pipefail
folder=$1 then=$2
shift 2
mkdir -p "$folder"
temporary=$(mktemp --directory)
trap 'rm -rf "$temporary"' EXIT
whole=$temporary/$(basename "$folder") # by which a report calls the run
mkdir "$whole"
status=0
"$@" --quiet --out="$whole" 2>"$whole/errors.txt" || status=$?
if [ "$status" = 0 ] && [ -n "$then" ]; then
  sh -c "$then"' "$0" "$1"' "$whole" "$folder" 2>"$whole/errors.txt" || status=$?
fi
if [ "$status" = 0 ]; then
  for file in qos.csv report.html; do
    if [ -e "$whole/$file" ]; then cp "$whole/$file" "$folder"; fi
  done
  cp "$whole/summary.json" "$folder/summary.part"
  mv "$folder/summary.part" "$folder/summary.json"
else
  echo "ended with exit status $status" | cat - "$whole/errors.txt" >"$folder/errors.txt"
fi
