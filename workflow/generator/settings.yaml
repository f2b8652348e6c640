# The random scenarios of corpus_varied. The search for harm changes some of these settings.
# A run draws one entry of each list. An entry that stands twice is drawn twice as often, and
# LOW..HIGH in an entry stands for a log-uniform number.

generator:
  protocols: [raft, raft, raft, raft, raft, tendermint]
  servers: [3, 3, 3, 3, 4, 4, 4, 5, 5, 5, 5, 5, 5, 5, 5, 5, 5, 5, 7, 10]
  partial_watch: 0.15 # share of the clusters of four to seven servers in which each watches only some
  warm_ups_s: [0, 0, 10..100, 10..100, 310]
  # Hosts that pause. some: a random part of the hosts; others: all but one; zookeeper: as in a JVM's log.
  stalls: [none, none, none, none, none, none, random, random, some, others]
  disks_ms: ["", "", "", 0.1..30] # "" is the default
  retries_ms: [1000, 1000, 1000, 100] # after which a client asks another server
  clients: [0, 1, 1, 1, 1, 1, 1, 1, 1, 1, 2, 3]
  request_rates: [20, 20, 1..160] # a second, of all clients
  value_sizes: [16, 16, 16, 16, 1000]
  operations: 0.05 # share of the clusters in which an operator transfers leadership, or removes and adds a server
  writes_as_etcd: 0.1 # share of the clusters with SilentWhileWriting, and of those with LeaderWritesFirst

  # Further options of consensus-scenario. Each is given to its share of the runs, whatever the others.
  conditions:
    random-network: {share: 0.6, values: [""]}
    loss: {share: 0.2, values: [0.005..0.1]}
    burst-loss: {share: 0.15, values: ["0.005..0.05:2..8", "0.005..0.05:50..800ms"]}
    error-model:
      share: 0.06
      values:
        - ns3::RateErrorModel[ErrorRate=0.005..0.05|ErrorUnit=ERROR_UNIT_PACKET]
        - ns3::RateErrorModel[ErrorRate=0.000002..0.00002|ErrorUnit=ERROR_UNIT_BIT]
        - ns3::BurstErrorModel[ErrorRate=0.003..0.02]
    jitter: {share: 0.2, values: [0.5..60ms]}
    duplicate: {share: 0.04, values: [0.001..0.05]}
    reorder: {share: 0.04, values: [0.001..0.1]}
    transport: {share: 0.02, values: [tcp]}
    node-spread: {share: 0.5, values: [0.2..1]}
    load-shift: {share: 0.4, values: [20..120s]}
    evidence: {share: 0.08, values: [0]}
    "ns3::HeartbeatMonitor::Interval": {share: 0.2, values: [30..1000ms]}
    "ns3::HostVitals::Noise": {share: 0.35, values: [0.3..1, 1..4, 2..4]}

  # The faults of a training run. workflow/generator/faults.py has their kinds and keys.
  regime: mixed # by the keys below; dense: only those of python/neural_consensus/training_faults.py; healthy: none
  plans: 0.7 # share of the runs with --random-faults
  plan_gaps_s: [5..25]
  plan_weights: [] # of --fault-weights
  plan_splits: 0 # of --fault-splits
  kinds: {} # weights of the other faults, in place of those in faults.py
  fault_keys: {} # by kind, their keys, in place of those in faults.py
  on_two_servers: 0 # share of them that hit the next server, too
  gaps_s: [12..100] # between the starts of the other faults, on average
  lengths_s: [0.3..4, 0.3..4, 4..40, 4..40, 4..40, 4..40, 4..40, 4..40, 4..40, 60..240]
  degradations_s: [10..60] # no resource runs out in a moment
