# For how long clients cannot write after the leader has crashed, by Raft's election timeout. 15 short runs,
# less than a minute on two cores:
#
#   scripts/neural-consensus sweep configs/sweeps/election-timeouts.yaml
#
# The results are in results/election-timeouts/. doc/how-to/sweeps.md explains the file.
options:
  election-timeout: # a name of your own, for attributes that change together
    500ms: {ns3::RaftApplication::ElectionTimeoutMin: 500ms, ns3::RaftApplication::ElectionTimeoutMax: 1s}
    1s: {ns3::RaftApplication::ElectionTimeoutMin: 1s, ns3::RaftApplication::ElectionTimeoutMax: 2s}
    2s: {ns3::RaftApplication::ElectionTimeoutMin: 2s, ns3::RaftApplication::ElectionTimeoutMax: 4s}
  topology: wan
  duration: 20s
  fault: host-crash@10s:node=leader
seeds: 5
plot:
  x: election-timeout
  y: [no_writes_s]
