# What clients lose on a LAN whose hosts have the pauses of a real ZooKeeper, by what acts:
#
#   scripts/neural-consensus sweep configs/sweeps/acting-pauses.yaml
options:
  act-on:
    no acting: []
    timeout of 102 ms: fixed-timeout:timeout=102ms
    timeout of 110 ms: fixed-timeout:timeout=110ms
    heap rule: heap
    neural: neural
  host-stalls: examples/zookeeper-pauses.csv.gz
  warm-up: 10min
  duration: 10min
seeds: [101, 102, 103, 104, 105, 106, 107, 108, 109, 110, 111, 112, 113, 114, 115, 116, 117, 118, 119, 120]
plot: {x: act-on, y: [lost_s_per_hour, elections]}
