# The failover of the example's Paxos beside Raft's, by timeouts and with a detector:
#
#   scripts/build.sh a-protocol-of-your-own
#   scripts/neural-consensus sweep configs/sweeps/paxos.yaml
program: build/bin/a-protocol-of-your-own
options:
  protocol: [paxos, raft]
  act-on:
    timeouts: []
    neural: neural
  topology: [lan, wan, internet]
  warm-up: 1min
  fault: host-crash@1s:node=leader
  duration: 10s
seeds: 20
plot: {x: topology, y: [failover_s]}
