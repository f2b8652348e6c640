# What the target `frontier` measures: every classical detector on the arrivals of the same
# fault-free runs, and on live runs with faults. doc/results/baselines.md explains it. Options on the command
# line, for example:
#   scripts/workflow.sh frontier --config frontier='{"runs": {"validation": 8, "test": 30}}'

frontier:
  families: all # or a list of names from the catalogue below
  first_seed: 0 # added to all seeds

  # Fault-free runs of each family. Detectors are tuned on the first and reported on the others.
  run_s: 600
  runs: {validation: 4, test: 12}
  options: --nodes=5 --clients=0 --evidence=0
  warmup: 1000 # heartbeats of each pair that fill the windows before anything counts
  period_s: 0.1
  replicates: 2000 # of the bootstrap over runs

  # The frontier has one point in each of so many stretches of T_D, of equal ratio.
  points: 14
  # Mistakes per pair-hour that the table asks for.
  targets: {pair-hour: 1, pair-day: 0.0416666667}

  # A family is a network; `number` fixes its seeds, whatever else is in the catalogue. `margins_s`
  # are the shortest and the longest margin tried beyond a period, for all detectors that have one.
  # `law` is what the closed form needs to know, where delays and losses are independent.
  catalogue:
    # Every packet is held back, so that none waits for an earlier one. The jitter is so small beside the
    # time between heartbeats that a long delay of one of them is over before the next one leaves.
    independent:
      number: 1
      network: --topology=lan --jitter=2ms --loss=0.01 --reorder=1
        --ns3::HeartbeatMonitor::IntervalJitter=0s
      margins_s: [0.005, 1]
      law: {jitter_s: 0.002, constant_s: 0.001012, loss: 0.01}
    lossy-lan:
      number: 2
      network: --topology=lan --jitter=50us --loss=0.00001
      margins_s: [0.0005, 0.5]
    lossy-multi-az:
      number: 3
      network: --topology=multi-az --loss=0.0001
      margins_s: [0.0005, 0.5]
    bursty-wan:
      number: 4
      network: --topology=wan --jitter=1ms --burst-loss=0.003:4
      margins_s: [0.001, 1]
    internet:
      number: 5
      network: --topology=internet
      margins_s: [0.01, 2]
    starlink:
      number: 6
      network: --topology=starlink
      margins_s: [0.002, 1]
    lte:
      number: 7
      network: --topology=lte
      margins_s: [0.002, 1]

  # Each detector may try as many configurations on the validation runs as any other: its settings
  # share them, each with values of the knob at equal ratios. `margin` takes the family's margins,
  # `timeout` the same after a period.
  configurations: 48
  detectors:
    fixed-timeout:
      knob: {name: timeout, from: timeout}
      settings: [{}]
    chen-nfd-s:
      knob: {name: alpha, from: margin}
      settings: [{}]
    chen-nfd-e:
      knob: {name: alpha, from: margin}
      settings: [{window: 1}, {window: 10}, {window: 100}, {window: 1000}]
    bertier:
      knob: {name: phi, low: 0.25, high: 100}
      settings: [{gamma: 0.01}, {gamma: 0.03}, {gamma: 0.1}, {gamma: 0.3}]
    phi-gaussian:
      knob: {name: threshold, low: 0.3, high: 300}
      settings:
        - {window: 1000, min-std: 0.001}
        - {window: 1000, min-std: 0.01}
        - {window: 100, min-std: 0.001}
        - {window: 100, min-std: 0.01}
    phi-logistic:
      knob: {name: threshold, low: 0.3, high: 300}
      settings:
        - {window: 1000, min-std: 0.001}
        - {window: 1000, min-std: 0.01}
        - {window: 100, min-std: 0.001}
        - {window: 100, min-std: 0.01}
    cassandra:
      knob: {name: threshold, low: 0.44, high: 9}
      settings: [{window: 1000}, {window: 100}]
    two-window:
      knob: {name: margin, from: margin}
      settings:
        - {short: 1, long: 1000}
        - {short: 1, long: 100}
        - {short: 10, long: 1000}
        - {short: 3, long: 100}
    dynatune:
      knob: {name: safety, low: 0.25, high: 100}
      settings:
        - {reliability: 0.9, window: 1000}
        - {reliability: 0.999, window: 1000}
        - {reliability: 0.999, window: 100}
        - {reliability: 0.999999, window: 1000}
    # The shorter window is full when the warm-up ends, the longer one when the run does.
    longest-silence:
      knob: {name: factor, low: 1.02, high: 4}
      settings: [{window: 100}, {window: 600}]

  # A detector that gossips is not replayed here: its points run live, where a peer is
  # suspected when so many of those who watch it do.
  gossip: {detector: chen-nfd-e, quorums: [2, 3]}
  # Nor can one with messages of its own: it runs beside, as it is.
  live: [swim]

  # Live runs with faults that end, for the time to suspicion and to trust again, of the detectors
  # as they were tuned for `tuned_for`. Each server that fails is drawn at random. Slow processors come
  # last: a sender that falls behind shifts its schedule for good, which some detectors take long to
  # learn, and to suspect it still would pass for noticing the next fault at once.
  times:
    tuned_for: pair-hour
    runs: 6
    rounds: 6 # of each kind in a run
    gap_s: 12 # from the start of a fault to that of the next
    first_s: 110
    kinds: # and how long they last
      host-crash: host-crash@{start}s+5s:node=random
      process-crash: process-crash@{start}s+5s:node=random
      partition: partition@{start}s+5s:node=random
      slow-cpu: slow-cpu@{start}s+5s:node=random,delay=300ms

# A minute or so: checks that every step works, far too little to say anything.
frontier_smoke:
  families: [independent, bursty-wan]
  run_s: 60
  runs: {validation: 1, test: 2}
  warmup: 100
  points: 6
  configurations: 8
  replicates: 200
  times: {runs: 2, rounds: 1, first_s: 15}
