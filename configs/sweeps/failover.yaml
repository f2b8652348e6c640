# How election timeout, packet loss and cluster size change failover time and uptime:
#
#   scripts/neural-consensus sweep configs/sweeps/failover.yaml
options:
  election-timeout: [300ms, 1s, 2s] # each timeout is drawn between this time and twice as much
  loss: [0, 0.05]
  nodes: [3, 5, 7]
  fault: host-crash@20s:node=leader
  duration: 40s
seeds: 30
plot: {x: election-timeout, panels: nodes, y: [failover_s, uptime, lost_s_per_hour]}
