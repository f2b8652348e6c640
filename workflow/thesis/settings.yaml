# What the target `thesis` runs: chapter 9 of Ongaro's dissertation. Options are those of
# election-trials; doc/design/verification.md says where each number comes from.

thesis:
  # The dissertation's measurements are of Raft as it is in chapter 3, without later additions.
  raft: --ns3::RaftApplication::PreVote=false --ns3::RaftApplication::CheckQuorum=false
    --ns3::RaftApplication::LeaderStickiness=false

  # Trials of each experiment by size of the run, and what else a size does in its own way.
  # `thesis_smoke` checks in seconds that every step works.
  sizes:
    thesis:
      trials: 1000
    thesis_smoke:
      trials: 25
      randomness: [150-150, 150-155]
      scale: [12-24]
      readings: {fast-disk: --ns3::NodeDisk::MedianLatency=3ms}
      sweep: [1]
      clusters: [[5, 4]]
      shares: [0.1]
      latencies: [5]
      variable_clusters: [[5, 4]]
      wan_logs: [equal]

  # Section 9.4, LAN: election timeouts in ms, as in figure (a) and figure (b).
  randomness: [150-150, 150-151, 150-155, 150-175, 150-200, 150-300]
  scale: [12-24, 25-50, 50-100, 100-200, 150-300]
  lan: --topology=lan --logs=different --crash=uniform --give-up=20s
  # "A broadcast time (network round trip plus disk write) of roughly 15 ms": what is network and
  # what is disk is not known. The two ends, and what the sweep below points to.
  readings:
    network: --link-delay=3.75ms --ns3::NodeDisk::MedianLatency=0s
    disk: --ns3::NodeDisk::MedianLatency=15ms
    fast-disk: --ns3::NodeDisk::MedianLatency=3ms
  # Where hardly an election succeeds, fewer trials do: shares of the usual number. Without any
  # randomness the published figure has a tenth of the trials, too.
  few:
    network 150-150: 0.1
    network 150-151: 0.1
    disk 150-150: 0.1
    disk 12-24: 0.02
    fast-disk 150-150: 0.1

  # Median time of a synced write in ms, on a LAN of 20 us one way.
  sweep: [0, 0.5, 1, 2, 3, 4, 5, 7.5, 10]
  sweep_ranges: [150-155, 150-200, 12-24]

  # Section 9.3: share of split votes. Clusters as full size and servers that are left; latency as
  # a share of the timeout range; one-way latency in ms.
  clusters: [[5, 4], [5, 3], [9, 8], [9, 5]]
  shares: [0.01, 0.025, 0.05, 0.075, 0.1, 0.15, 0.2, 0.3, 0.4]
  latencies: [1, 20]
  # The same with the latency made of a network of 1 ms and the candidate's own write of 4 ms.
  disk_cluster: [5, 4]
  # Latencies drawn uniformly from one to two times the share.
  variable: 0.1
  variable_clusters: [[5, 4], [5, 3]]

  # Section 9.4, simulated WAN: available servers of five, and the logs.
  wan: --topology=mesh --link-delay=30ms --latency-range=10ms --timeout-min=300ms
    --timeout-max=600ms --crash=heartbeat --ns3::NodeDisk::MedianLatency=0s
  wan_left: [4, 3]
  wan_logs: [equal, different]
  wan_trials: {equal: 10, different: 2} # times the usual number
