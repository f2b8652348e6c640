# What the target `slow_peers` measures: how soon a detector notices that messages of a peer take longer,
# at one false alarm a node-day.

slow_peers:
  options: --nodes=5 --profile=witness --heartbeat-trace --ns3::NeuralFailureDetector::SlownessAlarm=true
  period_s: 0.1
  peers: 4 # that each node watches
  networks:
    lan: --topology=lan
    lan, jitter 5 ms: --topology=lan --jitter=5ms
    multi-az: --topology=multi-az
    wan: --topology=wan
    internet: --topology=internet
  first_seed: 19000000 # of the first network; the others have the next thousands
  warmup_s: 180
  first_s: 900 # of the run with slow peers, so that all detectors have a record as in `detection_speed`

  # Runs in which nobody is slow: thresholds are chosen on some and judged on others.
  quiet: {run_s: 1200, choose: 3, judge: 3}
  alarms_a_day: 1 # false ones, of a node

  # All that a server sends takes longer, all of a sudden, for `lasts_s`.
  delays_ms: [1, 3, 10, 30, 100, 300]
  rounds: 15
  lasts_s: 5
  gap_s: 12

  # CUSUM on the excess of a peer's delay: the drift that it takes off, and the most that one heartbeat
  # may add, both in deviations. Each network gets the quickest.
  drifts: [0.5, 1, 2, 4]
  most: [8, 1000]

slow_peers_smoke:
  networks: {"lan, jitter 5 ms": null, multi-az: null, wan: null, internet: null}
  quiet: {run_s: 60, choose: 1, judge: 1}
  warmup_s: 20
  first_s: 20
  delays_ms: [10, 100]
  rounds: 2
  drifts: [1]
