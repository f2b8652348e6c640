#!/usr/bin/env bash
# Checks that includes point only downwards through the folders of the module, as
# doc/architecture.md draws them, that exported headers include no private ones, and that LibTorch is
# included only where it may be. In Python, tools import no study.
set -euo pipefail
cd "$(dirname "$0")/../contrib/neural-consensus"

# folder: what it may include besides itself ("ns3" stands for ns-3's own headers)
declare -A may=(
  [model/codec]=""
  [model/store]="model/codec"
  [model/raft]="model/codec model/store"
  [model/tendermint]="model/codec"
  [model/evidence]="model/codec model/raft model/tendermint"
  [model/detection]="model/codec"
  [model/stalls]="model/codec"
  [model/forecast]="model/codec model/detection"
  [model/features]="model/codec model/detection"
  [model/neural]="model/codec model/detection model/features model/forecast"
  [model/diagnosis]="model/codec model/detection model/features model/neural"
  [model/learning]="model/codec model/detection model/forecast model/neural model/stalls
                    model/features model/diagnosis"
  [model/host]="ns3 model/stalls"
  [model/net]="ns3 model/codec model/host"
  [model/server]="ns3 model/codec model/store model/raft model/tendermint model/evidence model/host
                  model/net"
  [model/watch]="ns3 model/codec model/detection model/forecast model/neural model/host model/net
                 model/features model/diagnosis"
  [model/leadership]="ns3 model/codec model/detection model/features model/forecast model/neural model/host model/server model/watch"
  [model/legacy]="ns3 model/neural model/host model/watch model/features"
  [model/faults]="ns3 model/codec model/detection model/host model/net"
  [model/faults/kinds]="ns3 model/faults"
  [model/byzantine]="ns3 model/raft model/tendermint model/evidence model/detection model/host model/server model/watch
                     model/faults"
  [topology]="ns3 model/codec model/host model/net"
  [helper]="ns3 model/codec model/raft model/detection model/evidence model/host model/net model/neural model/server
            model/watch model/leadership model/faults model/byzantine model/diagnosis"
  [study/options]="ns3 model/diagnosis model/codec model/detection model/neural model/learning model/faults model/net topology
                   model/features"
  [study/truth]="model/detection model/faults"
  [study/judge]="model/diagnosis model/faults study/truth"
  [study/files]="ns3 study/judge model/codec model/store model/raft model/evidence model/detection model/neural model/host
                 model/net model/server model/watch model/faults topology study/truth
                 model/features model/diagnosis"
  [study/replay]="model/codec model/detection model/forecast model/neural model/learning study/files
                  study/options"
  [study/elections]="ns3 model/host model/net model/server topology helper study/files study/options"
  [study/real]="ns3 model/codec model/neural model/host model/net topology"
  [study/report]="model/codec model/neural study/files study/options model/features"
  [study/scenario]="ns3 study/judge model/codec model/detection model/forecast model/neural model/raft model/tendermint model/host model/net
                    model/stalls model/server model/watch model/leadership model/faults topology helper study/files study/options study/real study/report study/truth
                    model/features model/diagnosis"
  [study/programs]="ns3 study/options study/real study/replay study/report study/scenario"
)

declare -A owner exported
for folder in model/* model/faults/kinds topology helper study/*; do
  if [ -z "${may[$folder]+known}" ]; then
    echo "$folder is a folder that scripts/check-layers.sh has no rule for"
    exit 1
  fi
  for header in "$folder"/*.h; do
    [ -e "$header" ] && owner[${header##*/}]=$folder
  done
done
while read -r header; do
  exported[${header##*/}]=yes
done < <(grep -oE '[a-z0-9/-]+\.h$' headers.cmake)
declare -A old
while read -r header; do
  old[$header]=yes
done < <(grep -oE '^  [a-z0-9-]+\.h' old-headers.cmake)

failed=0
while IFS=: read -r file include; do
  folder=${file%/*}
  header=${include##*/}
  to=${owner[$header]:-ns3}
  if [ "$to" != "$folder" ] && ! grep -qw -- "$to" <<<"${may[$folder]}"; then
    echo "$file includes $header of $to, which $folder may not use"
    failed=1
  fi
  if [ "$folder" = study/truth ] && [ "$to" = model/faults ] && [ "$header" != fault-log.h ]; then
    echo "$file includes $header: the truth about a run is what fault-log.h says"
    failed=1
  fi
  if [ "$folder" = study/judge ] && [ "$to" = model/diagnosis ] && [ "$header" != incident.h ]; then
    echo "$file includes $header: the judge knows what an incident is, but not how it was found"
    failed=1
  fi
  if [[ "$include" == ns3/* && -n "${old[$header]:-}" ]]; then
    echo "$file includes $include, a name that old-headers.cmake keeps for older programs"
    failed=1
  fi
  if [ "$to" != ns3 ] && [ -n "${exported[${file##*/}]:-}" ] && [ -z "${exported[$header]:-}" ]; then
    echo "$file is exported (headers.cmake) and includes $header, which is private"
    failed=1
  fi
done < <(grep -roE '^#include "[^"]+"' model topology helper study --include='*.h' --include='*.cc' |
         sed -E 's/#include "([^"]+)"/\1/')
while read -r file; do
  case "$file" in
    model/neural/neural-torch-*.cc | model/learning/neural-torch-*.cc) ;; # compiled into a library of their own
    *) echo "$file includes LibTorch"; failed=1 ;;
  esac
done < <(grep -rlE '^ *# *include *[<"](torch|ATen|c10)/' model topology helper study)

# Studies use the tools. No tool or script uses a study, and the package no script.
cd ../..
if grep -rnE --include='*.py' --include='*.sh' --include=Snakefile --exclude={workflow,test-matrix}.sh \
  '(from|import|-m) +(workflow|scripts)\b|"(workflow|scripts)\.|\bworkflow/[a-z]' python scripts; then
  echo "python/ and scripts/ may use nothing of workflow/, and import nothing of scripts/"
  failed=1
fi
exit $failed
