# SPDX-License-Identifier: MIT
# Transfer to a kind of deployment that the training has left out: scripts/workflow.sh unseen_pauses

unseen_pauses:
  one_in: 3 # of so many runs of corpus_varied, the model is trained on one, unless its hosts pause
  minutes: [60] # of training data on each recording, simulated on its first half
  options: --seed=301 --runs=4 # of the tool adapt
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

# The same for simulated deployments that a classifier with narrower training data has not seen, and on which
# it has many false incidents: scripts/workflow.sh learning_curve
learning_curve:
  minutes: [4, 15, 60] # of training data
  trainings: 3 # of each point
  longer: 4 # one more model from scratch gets so many times the tuned epochs
  options: --seed=601 --model=models/vitals-narrow.ncm # of the tool adapt
  networks: # further options; "" leaves one out
    shifting: --topology=shifting
    thin links: --topology=star --link-rate=256kbps --link-delay=10ms
    slow heartbeats: --topology=lte-driving --ns3::HeartbeatMonitor::Interval=1s
  tuning: # each length with each learning rate, on each network
    options: --minutes=15 --runs=4
    lengths: [0.7, 2] # times the epochs of adapt
    rates: {adapted: [0.0003, 0.001, 0.003], from scratch: [0.001, 0.003, 0.01]}

learning_curve_smoke:
  minutes: [1]
  trainings: 2
  options: --nodes=3 --warm-up=5s --duration=40s --runs=2
  networks: {thin links: "", slow heartbeats: ""}
  tuning: {options: --minutes=1, lengths: [0.1], rates: {adapted: [0.001], from scratch: [0.003, 0.01]}}
