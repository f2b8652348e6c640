# SPDX-License-Identifier: MIT
# Transfer to a kind of deployment that the training has left out: scripts/workflow.sh unseen_pauses

unseen_pauses:
  one_in: 3 # of so many runs of corpus_varied, the model is trained on one, unless its hosts pause
  minutes: [5, 15, 60] # of training data on each recording, simulated on its first half
  options: --seed=301 --warm-up=310s --runs=4 # of the tool adapt; features remember five minutes
  # Further options for each recording; "" leaves one out. The study `stalls` names the logs of troubled JVMs.
  recordings:
    zookeeper: --host-stalls=examples/zookeeper-pauses.csv.gz
    # Three servers have fewer faults, and adapt needs 100 to decide.
    server1: --topology=multi-az --nodes=3 --runs=6 --host-stalls=results/recordings/pauses/server1.pauses
    apptio: --host-stalls=results/recordings/pauses/apptio.pauses

unseen_pauses_smoke:
  one_in: 50 # leaves a run without pauses in both splits
  minutes: [1, 2]
  options: --nodes=3 --warm-up=5s --duration=30s --runs=2
  recordings: {server1: "", apptio: ""}
