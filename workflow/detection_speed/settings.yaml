# What the target `detection_speed` measures: how soon detectors notice failures with one setting for
# all networks. Options on the command line, for example:
#   scripts/workflow.sh detection_speed --config detection_speed='{"runs": {"validation": 8, "test": 8}}'

detection_speed:
  families: [lan, multi-az, wan, internet, starlink, lte, shifting]
  first_seed: 15000000 # added to all seeds
  options: --nodes=5 --profile=vitals
  period_s: 0.1
  replicates: 2000 # of the bootstrap over runs

  # Fault-free runs of each family: settings are chosen on the first and reported on the others.
  run_s: 1450
  runs: {validation: 3, test: 1}
  # Heartbeats of each pair before anything counts: 15 minutes, since `longest-silence` learns for ten.
  warmup: 9000

  # What a setting has to keep to in each family, on the runs for validation.
  mistakes_per_hour: 3 # of a pair, by its 95 % bound; as the neural detector promises by default
  p_a: 0.9994

  # The networks are those of the target `frontier`, and these. All detectors try the same margins
  # everywhere.
  margins_s: [0.01, 1.5]
  catalogue:
    shifting: {number: 8, network: --topology=shifting}

  # As in `frontier`: each detector may try as many configurations as any other.
  configurations: 36
  alone:
    fixed-timeout:
      knob: {name: timeout, from: timeout}
      settings: [{}]
    chen-nfd-s:
      knob: {name: alpha, from: margin}
      settings: [{}]
    chen-nfd-e:
      knob: {name: alpha, from: margin}
      settings: [{window: 10}]
    bertier:
      knob: {name: phi, low: 0.5, high: 5000}
      settings: [{gamma: 0.1}]
    phi-gaussian:
      knob: {name: threshold, low: 1, high: 300}
      settings: [{window: 1000, min-std: 0.01}, {window: 1000, min-std: 0.1}]
    phi-logistic:
      knob: {name: threshold, low: 1, high: 3000}
      settings: [{window: 1000, min-std: 0.01}]
    cassandra:
      knob: {name: threshold, low: 0.44, high: 9}
      settings: [{window: 1000}]
    two-window:
      knob: {name: margin, from: margin}
      settings: [{short: 1, long: 100}]
    dynatune:
      knob: {name: safety, low: 0.5, high: 5000}
      settings: [{reliability: 0.999, window: 1000}]
    longest-silence:
      knob: {name: factor, low: 1.02, high: 4}
      settings: [{}]
  witnesses:
    fixed-timeout:
      knob: {name: timeout, from: timeout}
      settings: [{gossip: 2}, {gossip: 3}]
    chen-nfd-e:
      knob: {name: alpha, from: margin}
      settings: [{window: 10, gossip: 2}, {window: 10, gossip: 3}]
    phi-gaussian:
      knob: {name: threshold, low: 1, high: 300}
      settings: [{window: 1000, min-std: 0.01, gossip: 2}, {window: 1000, min-std: 0.01, gossip: 3}]
    longest-silence:
      knob: {name: factor, low: 0.5, high: 3}
      settings: [{gossip: 2}, {gossip: 3}]

  # The neural detector with its default. More values run side by side, the quickest first.
  # What `vitals` sees beyond `witness` has no part in suspicion.
  neural:
    core: {model: models/core.ncm, key: mistakes, values: [3]}
    witness: {model: models/witness.ncm, key: mistakes, values: [3]}
    vitals: {model: models/vitals.ncm, key: mistakes, values: [3]}

  # Live runs with faults that end, at a server that changes from run to run.
  times:
    runs: 3
    rounds: 3 # of each kind in a run
    gap_s: 10 # from the start of a fault to that of the next
    first_s: 900 # all have observed as long as in runs without faults
    kinds: # and how long they last
      host-crash: host-crash@{start}s+5s:node={node}
      process-crash: process-crash@{start}s+5s:node={node}
      partition: partition@{start}s+5s:node={node}
      flapping: flapping@{start}s+5s:node={node},period=2s

# Checks that every step works, far too little to say anything.
detection_speed_smoke:
  families: [lan, shifting]
  run_s: 40
  runs: {validation: 1, test: 2}
  warmup: 100
  configurations: 4
  neural: {core: {values: [3, 0.3]}}
  replicates: 200
  times: {runs: 2, rounds: 1, first_s: 15}
