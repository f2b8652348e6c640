#!/usr/bin/env bash
# Checks that includes point only downwards through the folders of the module, as
# doc/architecture.md draws them, that exported headers include no private ones, and that LibTorch is
# included only where it may be. In Python, tools import no study.
set -euo pipefail
cd "$(dirname "$0")/../contrib/neural-consensus"

# By the last part of its path, what a folder may include besides itself. "ns3" stands for ns-3's own headers.
# All folders may include format.h and nanoseconds.h.
declare -A may=(
  # model/codec and model/environment
  [codec]=""
  [stalls]="codec"
  [host]="ns3 stalls"
  [net]="ns3 codec host"
  # model/consensus
  [store]="codec"
  [raft]="codec store"
  [tendermint]="codec"
  [evidence]="codec raft tendermint"
  [plugin]="codec store"
  [server]="ns3 codec store plugin raft tendermint evidence host net"
  # model/detector
  [classical]="codec"
  [forecast]="codec classical"
  [features]="codec classical"
  [neural]="codec classical features forecast"
  [diagnosis]="codec classical features neural"
  [learning]="codec classical forecast neural stalls features diagnosis"
  [observer]="ns3 codec classical forecast neural host net features diagnosis"
  # model/faults and model/leadership
  [leadership]="ns3 codec classical features forecast neural host raft server observer"
  [faults]="ns3 codec classical host net"
  [kinds]="ns3 faults"
  [byzantine]="ns3 raft tendermint evidence classical host server observer faults"
  # the rest of the module
  [topology]="ns3 codec host net"
  [helper]="ns3 codec plugin raft classical evidence host net neural server observer leadership faults byzantine
            diagnosis"
  # programs
  [options]="ns3 diagnosis codec classical neural learning faults net topology features"
  [truth]="classical faults"
  [judge]="diagnosis faults truth"
  [files]="ns3 judge codec store raft evidence classical neural host net server observer faults topology truth
           features diagnosis"
  [replay]="codec classical forecast neural learning files options"
  [elections]="ns3 host net server topology helper files options"
  [real]="ns3 codec neural host net topology"
  [slow-disk]=""
  [report]="codec neural files options features diagnosis"
  [setup]="ns3 codec classical neural store plugin raft tendermint host net stalls server observer leadership faults
           byzantine topology helper files options real truth features diagnosis"
  [figures]="ns3 judge classical forecast neural host net server observer faults topology files options truth
             diagnosis setup"
  [printing]="ns3 codec judge classical forecast neural host faults files options truth diagnosis setup figures"
  [scenario]="ns3 codec host net server observer faults topology helper files options report truth
              setup figures printing"
  [main]="ns3 options real replay report scenario setup"
)

declare -A owner exported path_of
for folder in $(find model topology helper programs -regex '.*\.\(h\|cc\)' -printf '%h\n' | sort -u); do
  if [ -z "${may[${folder##*/}]+known}" ]; then
    echo "$folder is a folder that scripts/check-layers.sh has no rule for"
    exit 1
  fi
  if [ -n "${path_of[${folder##*/}]:-}" ]; then
    echo "$folder and ${path_of[${folder##*/}]} have one name, but each needs a rule of its own"
    exit 1
  fi
  path_of[${folder##*/}]=$folder
  for header in "$folder"/*.h; do
    [ -e "$header" ] && owner[${header##*/}]=${folder##*/}
  done
done
while read -r header; do
  exported[${header##*/}]=yes
done < <(grep -oE '[a-z0-9/-]+\.h$' headers.cmake)

failed=0
while IFS=: read -r file include; do
  folder=${file%/*}
  folder=${folder##*/}
  header=${include##*/}
  to=${owner[$header]:-ns3}
  if [[ $to != "$folder" && $header != @(format|nanoseconds).h ]] && ! grep -qw -- "$to" <<<"${may[$folder]}"; then
    echo "$file includes $header of $to, which $folder may not use"
    failed=1
  fi
  if [ "$folder" = truth ] && [ "$to" = faults ] && [ "$header" != fault-log.h ]; then
    echo "$file includes $header: the truth about a run is what fault-log.h says"
    failed=1
  fi
  if [ "$folder" = judge ] && [ "$to" = diagnosis ] && [ "$header" != incident.h ]; then
    echo "$file includes $header: the judge knows what an incident is, but not how it was found"
    failed=1
  fi
  if [ "$to" != ns3 ] && [ -n "${exported[${file##*/}]:-}" ] && [ -z "${exported[$header]:-}" ]; then
    echo "$file is exported (headers.cmake) and includes $header, which is private"
    failed=1
  fi
done < <(grep -roE '^#include "[^"]+"' model topology helper programs --include='*.h' --include='*.cc' |
         sed -E 's/#include "([^"]+)"/\1/')
while read -r file; do
  case "$file" in
    */neural/neural-torch-*.cc | */learning/neural-torch-*.cc) ;; # compiled into a library of their own
    *) echo "$file includes LibTorch"; failed=1 ;;
  esac
done < <(grep -rlE '^ *# *include *[<"](torch|ATen|c10)/' model topology helper programs)

# Studies use the tools. No tool or script uses a study, and the package no script.
cd ../..
if grep -rnE --include='*.py' --include='*.sh' --exclude={workflow,test-matrix}.sh \
  '(from|import|-m) +(workflow|scripts)\b|"(workflow|scripts)\.|\bworkflow/[a-z]' python scripts; then
  echo "python/ and scripts/ may use nothing of workflow/, and import nothing of scripts/"
  failed=1
fi
exit $failed
