# Does --act-on=neural ever harm clients? scripts/workflow.sh harm. The result is in doc/results/clients-wait.md.

harm:
  clusters: 300
  first_seed: 83000000
  run_s: 300
  acting: --act-on=neural --ns3::ElectionAdviser::OperatorHold=0s # a transfer places the first leader

  # These replace or extend workflow/generator/settings.yaml, which explains them.
  protocols: [raft]
  warm_ups_s: [0]
  writes_as_etcd: 0.5
  topologies: [lan, lan, multi-az, wan, wan, internet, starlink, lte, uneven, uneven, uneven, uneven]
  servers: [3, 3, 5, 5, 7]
  profiles: [core, witness, vitals]
  stalls: [none, none, random, zookeeper, some, others]
  disks_ms: [0.2, 0.2, 2, 20, 100]
  retries_ms: [1000, 1000, 100]
  clients: [1, 1, 2, 3]
  request_rates: [20, 20, 20, 60]
  value_sizes: [16, 16, 1000, 4000]
  operations: 0.2
  conditions: {"ns3::HostVitals::Noise": {share: 0}}
  uneven: # each server at a site of its own; the shares of these networks with each flaw
    delays_ms: [0.5, 10, 40] # from a site to the hub
    thin: 0.35
    utilisations: [0.7, 1, 1.5, 2] # of that link, if its server leads
    lossy: 0.25
    losses: [0.005, 0.02, 0.1]
    blocked: 0.4 # one of several clients cannot reach one server
  fault_kinds: [] # empty for all that the simulator knows
  lengths_s: [1, 3, 10, 30, 300, 300]
  repeating: 0.4 # share of the faults that come again and again, each time for a part of the period
  periods_s: [4, 8, 15, 40]
  duties: [0.1, 0.25, 0.5]
  early_lies: 0.33 # share of the clusters in which the leader or a follower also lies until the end
  early_lies_within_s: 10 # after the clients have begun

  # Acting harms if it raises the mean latency or the lost time by more than this factor. A cluster
  # that seems harmed runs again with so many other seeds, which then decide.
  tolerated: 1.1
  repeats: 8
  listed: 10 # the worst clusters
  batch: 10 # clusters in one step of the workflow

harm_smoke:
  first_seed: 73000000
  clusters: 8
  run_s: 40
  servers: [3]
  repeats: 4
  batch: 4
