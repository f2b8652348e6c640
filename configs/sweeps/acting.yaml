# How long clients wait after the leader's crash, with and without --act-on:
#
#   scripts/neural-consensus sweep configs/sweeps/acting.yaml
options:
  topology: [lan, starlink, wan, lte, internet]
  act-on:
    no acting: []
    timeout of 500 ms: fixed-timeout:timeout=500ms
    neural: neural
  warm-up: 10min
  fault: host-crash@1s:node=leader
  duration: 7s
seeds: [101, 102, 103, 104, 105, 106, 107, 108, 109, 110, 111, 112, 113, 114, 115, 116, 117, 118, 119, 120]
plot: {x: topology, y: [latency_max_s, failover_s]}
