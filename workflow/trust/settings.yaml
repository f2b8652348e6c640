# How far incidents can be trusted: scripts/workflow.sh trust. The runs are like those of the acceptance.

trust:
  warm_up_s: 310
  cases: [standard, rough, congested]
  runs_of_case: 1
  recorded: [drives-2024, pings-2022, starlink-lossy]
  unusual: {}
  # The runs to which the weights of the confidence are fitted, and those that test it and the explanations.
  fit: {first_seed: 7700, long_s: 300, runs_of_recording: 3}
  test: {first_seed: 8100, long_s: 1200, runs_of_recording: 6}
  thresholds:
    first_seed: 8200
    long_s: 300
    runs_of_recording: 2
    cases: [standard]
    wrong_reports: [100, 10, 1, 0.1, 0.01]
  # For each kind of fault, a small LSTM is trained on runs without it, and then meets only that kind.
  unseen:
    first_seed: 8300
    kinds: [slow-disk, slow-cpu, omission]
    topologies: [lan, wan, internet]
    cluster: --nodes=4 --warm-up=1min
    training_runs: 3 # on each topology
    training_s: 180
    training: --epochs=3 --windows-per-epoch=30000 --batch-size=128 --learning-rate=0.002 --cosine=1
    faults: 8 # in one run on each topology
    fault_s: 10

trust_smoke:
  warm_up_s: 5
  cases: [standard]
  recorded: []
  fit: {long_s: 40}
  test: {long_s: 40}
  thresholds: {long_s: 20, wrong_reports: [10, 1]}
  unseen:
    kinds: [slow-disk]
    topologies: [lan]
    cluster: --nodes=3 --warm-up=5s
    training_s: 20
    training: --epochs=1 --windows-per-epoch=500
    faults: 1
