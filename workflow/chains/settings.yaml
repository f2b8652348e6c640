# What the target `chains` measures: the shipped detectors on validators of Tendermint,
# beside the monitors that operators of chains use.

chains:
  first_seed: 24000000
  networks: {wan: 0, internet: 1} # each with the place of its seeds
  options: --nodes=7 --clients=1 --request-rate=20 --profile=witness
  protocols: {tendermint: --protocol=tendermint, raft: --protocol=raft}

  # Runs with random faults: to learn from, and to be judged by class.
  runs: {train: 12, test: 12}
  run_s: 300
  healthy_s: 600
  models: [core, witness]
  # What is known of the chain, as options of adapt-detector.
  known:
    healthy: --known=healthy
    episodes: --known=labels --episodes=20 --epochs=3
  training: --type=streaming --epochs=8 --learning-rate=0.002 --weight-decay=0.05

  # Crashes, and healthy time: how soon and how often wrong, beside the monitors in use.
  watch:
    detectors:
      - neural
      - phi-gaussian
      - fixed-timeout:timeout=1200ms
      - tenderduty
      - cosmos-sdk
    presets: {cosmos-hub: 60, osmosis: 60} # with seconds that a crash lasts at least
    options: --watch=3 --profile=witness
    crashes: 10
    healthy_s: 3600

  # Crashes, and links cut between two validators: what do votes tell that others pass on?
  votes:
    fault_s: 10
    gap_s: 18
    faults: 12 # of each kind
    after_s: [2, 5, 9] # when a class is asked for

chains_smoke:
  networks: {internet: null}
  runs: {train: 2, test: 1}
  run_s: 60
  healthy_s: 60
  models: [core]
  training: --type=streaming --epochs=1 --hidden=8
  watch: {presets: {cosmos-hub: null}, crashes: 1, healthy_s: 20}
  votes: {faults: 1}
