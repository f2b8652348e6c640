# What the target `corpus` makes: runs of many networks, with faults and without, packed into one
# file each. doc/design/corpus.md explains it. Options on the command line, for example:
#   scripts/workflow.sh corpus --config corpus='{"scale": 0.05, "families": ["lan", "wan"]}'

corpus:
  version: 15         # of this configuration: raise it whenever a corpus made by it would change
  scale: 1            # multiplies the numbers of runs; each split of a family keeps one at least
  families: all       # or a list of names from the catalogue below
  first_seed: 30000000 # added to all seeds
  run_s: 600          # simulated time of a run; a family may have its own
  thinning: 4         # one in so many healthy stretches is kept, where nothing happens to a server

  # Options of all runs of a part, and its runs per family and split.
  parts:
    faults:
      options: --random-faults --oracle --observations --profile=vitals --heartbeat-trace
        --detector=fixed-timeout,phi-gaussian --node-spread=0.5 --load-shift=60s
      runs: {train: 9, validation: 3, test: 6}
    # Crashes that can be foreseen, and as many degradations that end well.
    degradations:
      options: --random-faults --fault-gap=4s --oracle --observations --profile=vitals
        --detector=fixed-timeout --node-spread=0.5 --load-shift=60s
        --fault-weights=host-crash:0.5,process-crash:0.5,slow-cpu:0,slow-disk:0,disk-stall:0,slow-link:0,omission:0,partition:0,flapping:0,degrade:9,byzantine-lying:0,byzantine-selective:0,byzantine-equivocating:0,clock-skew:0,byzantine-twin:0,byzantine-term-inflation:0,byzantine-stale-replay:0,byzantine-vote-withholding:0
      runs: {train: 7, validation: 3, test: 7}
    fault-free: # for rates: arrivals and verdicts, nothing thinned
      options: --heartbeat-trace --detector=fixed-timeout,phi-gaussian --node-spread=0.5
        --load-shift=60s
      runs: {validation: 2, test: 28}

  # The runs of a family take turns in these.
  clusters: [--nodes=5, --nodes=5, --nodes=7, --nodes=5, --nodes=5, --nodes=3, --nodes=5]

  # What goes wrong more often than usual: all families take turns in all of these, so that to know
  # the network tells nothing of the fault.
  fault_mixes:
    - --fault-weights=pause:1
    - --fault-weights=partition:6,slow-disk:3,disk-stall:2,pause:1 --fault-splits=0.4
    - --fault-weights=omission:4,slow-link:4,clock-skew:2,pause:1
    - --fault-weights=flapping:4,host-crash:6,slow-cpu:4,pause:1
    - --fault-weights=process-crash:5,degrade:10,blackout:1,pause:1

  # In some runs more than a minority is hit at one time: else who is down would tell who is not.
  fault_lanes: ["", "", --fault-lanes=3]

  # A family is a network. `number` fixes its seeds, whatever else is in the catalogue. `share`
  # multiplies its runs. `like` names a family of the same kind: whoever holds out one holds out both.
  # `draws` are options that each run draws for itself.
  catalogue:
    lan: {number: 1, network: --topology=lan --random-network, fault_gap: 15s}
    multi-az: {number: 2, network: --topology=multi-az --random-network, fault_gap: 20s}
    wan: {number: 3, network: --topology=wan --random-network, fault_gap: 15s}
    internet: {number: 4, network: --topology=internet --random-network, fault_gap: 25s}
    starlink: {number: 5, network: --topology=starlink --random-network, fault_gap: 18s}
    lte: {number: 6, network: --topology=lte --random-network, fault_gap: 18s}
    wifi:
      number: 7
      network: --topology=wifi --random-network
      fault_gap: 15s
      run_s: 60 # every frame meets every radio: thirty times as much as a LAN
      share: 0.2
      clusters: [--nodes=5, --nodes=3]
    leaf-spine:
      number: 8
      network: --topology=leaf-spine --random-network
      fault_gap: 12s
      run_s: 300 # traffic of others costs eight times as much as a LAN without
      share: 0.2
    # Many servers, each watched by a few.
    large:
      number: 9
      like: lan
      network: --topology=lan --random-network
      fault_gap: 60s
      clusters: [--nodes=25 --watch=3]
      share: 0.14
    # To learn from: networks, loads and clusters far beyond all others.
    anything:
      number: 10
      network: --topology=anything --random-network
      fault_gap: 15s
      run_s: 300 # some have 25 servers, or heartbeats each 20 ms
      clusters: [--nodes=5, --nodes=3, --nodes=7, --nodes=9 --watch=3, --nodes=5, --nodes=15 --watch=3, --nodes=25 --watch=3]
      draws:
        "ns3::HeartbeatMonitor::Interval": [20, 500, ms]
        request-rate: [1.25, 320, ""]
      share: 0.8
    shifting: {number: 11, network: --topology=shifting --random-network, fault_gap: 18s}

# A minute or so: checks that every step works.
corpus_smoke:
  families: [lan, wan]
  run_s: 60
  parts:
    faults:
      runs: {train: 2, validation: 1, test: 1}
    degradations:
      runs: {train: 1, validation: 1, test: 1}
    fault-free:
      runs: {validation: 1, test: 1}

# What the default models are trained on. A family that is `drawn` gives its name or its `topologies`, and
# workflow/generator draws all else, with the changes in its `generator`. No result is measured on these runs.
# The keys clusters, fault_mixes, fault_lanes, network, draws and fault_gap count only for runs that are not drawn.
#
# These stay out of all training and tuning of the classifiers, so that they can show whether a model carries over:
# ns-3's ad hoc Wi-Fi (a-swarm) and LTE (a-cell), the recordings that are not `taught` in workflow/recordings, logs
# of JVMs, real servers, protocols that a program adds, and bottlenecks with FqCoDel or RED.
corpus_varied:
  first_seed: 40000000
  families: [lan, multi-az, wan, internet, starlink, lte, lte-driving, shifting, anything, star, mesh, dumbbell, csma,
             leaf-spine, wifi, bottleneck, thin-links, busy-links, busy-processors, slow-heartbeats, no-protocol,
             many-servers, light-loss, worn-disks, slow-leaks, three-servers, slow-disks, idle-disks, liars-in-turn,
             twin-leaders, dense-faults, healthy, dense-on-radios, healthy-radios, dense-in-queues, healthy-pauses,
             noisy-disks, healthy-noise]
  run_s: 240
  thinning: 1
  observers: 2 # of each peer are kept; the others see much the same
  # Further runs of each family, which outlast the five minutes that features remember.
  long:
    share: 0.06
    run_s: 600
    generator:
      protocols: [raft]
      servers: [4, 5, 5, 5]
      warm_ups_s: [100]
      conditions: {error-model: {share: 0}, transport: {share: 0}} # these need the slow IP stack
      kinds: {slow-disk: 2, slow-cpu: 1, slow-link: 1, omission: 1}
      gaps_s: [130]
      lengths_s: [200..600]
      plans: 1
      plan_gaps_s: [8..15]
      plan_weights: ["partition:16"]
      plan_splits: 0.8
  parts:
    faults:
      options: --oracle --observations --profile=vitals --detector=fixed-timeout --incidents # for congestion.csv
      runs: {train: 40, validation: 6, test: 0}
    degradations:
      runs: {train: 0, validation: 0, test: 0}
    fault-free:
      runs: {validation: 0, test: 0}
  catalogue:
    lan: {drawn: true, share: 1.8}
    multi-az: {drawn: true}
    wan: {drawn: true, share: 1.5}
    internet: {drawn: true, share: 1.2}
    starlink: {drawn: true, share: 0.8}
    lte: {drawn: true, share: 0.5}
    lte-driving: {number: 12, like: lte, network: --topology=lte-driving, drawn: true, share: 1.2}
    shifting: {drawn: true, share: 1.3, generator: {warm_ups_s: [0, 60..200, 310], gaps_s: [30..100]}}
    anything: {drawn: true, share: 0.5, run_s: 240}
    star: {number: 13, like: lan, network: --topology=star, drawn: true, share: 0.1}
    mesh: {number: 14, like: lan, network: --topology=mesh, drawn: true, share: 0.1}
    dumbbell: {number: 15, like: wan, network: --topology=dumbbell, drawn: true, share: 0.1}
    # These take many times as long to simulate.
    csma: {number: 16, like: lan, network: --topology=csma, drawn: true, share: 0.04, generator: &small {servers: [3, 4], warm_ups_s: [0], request_rates: [20]}}
    leaf-spine: {drawn: true, share: 0.06, run_s: 120, generator: *small}
    wifi: {drawn: true, share: 0.06, generator: *small}

    # Deployments in which packets or messages wait.
    bottleneck:
      number: 17
      like: wan
      drawn: true
      topologies: [dumbbell]
      share: 0.3
      generator:
        servers: [3, 4, 4, 5]
        warm_ups_s: [0, 10..100]
        request_rates: [5..20]
        value_sizes: [16]
        conditions:
          link-rate: {share: 1, values: [1..3Mbps]}
          tcp-flows: {share: 1, values: [0.05..0.5]}
          queue-disc: {share: 0.85, values: ["ns3::FifoQueueDisc", "ns3::CoDelQueueDisc", "ns3::PieQueueDisc"]}
    thin-links:
      number: 18
      like: lan
      drawn: true
      topologies: [star]
      share: 0.35
      generator:
        servers: [3, 4, 5, 5]
        request_rates: [10..40]
        value_sizes: [16]
        conditions:
          link-rate: {share: 1, values: [220..900kbps]}
          link-delay: {share: 1, values: [1..30ms]}
          "ns3::HeartbeatMonitor::Interval": {share: 0.2, values: [100..1000ms]}
    busy-links:
      number: 19
      like: lan
      drawn: true
      topologies: [star]
      share: 0.15
      generator:
        <<: &busy {protocols: [raft], servers: [3, 3, 5], clients: [1, 2], warm_ups_s: [0, 10..100], request_rates: [50..150]}
        value_sizes: [1000]
        conditions: {link-rate: {share: 1, values: [1.5..5Mbps]}, load-shift: {share: 1}}
    busy-processors:
      number: 20
      like: lan
      drawn: true
      topologies: [lan, wan]
      share: 0.15
      generator:
        <<: *busy
        conditions: {"ns3::NodeCpu::MessageCost": {share: 1, values: [0.3..2ms]}, load-shift: {share: 1}}

    # Unusual clusters.
    slow-heartbeats:
      number: 21
      drawn: true
      topologies: [lte-driving, lan, lte-driving, wan, internet, lte-driving, lte, starlink]
      share: 0.9
      generator:
        warm_ups_s: [0, 10..100, 310]
        conditions: {"ns3::HeartbeatMonitor::Interval": {share: 1, values: [400..1000ms, 1000ms, 1000..2000ms]}}
    no-protocol:
      number: 22
      drawn: true
      topologies: &wired [lan, wan, multi-az, lan, internet]
      share: 0.5
      generator: {protocols: [none], clients: [0]}
    many-servers:
      number: 23
      drawn: true
      topologies: *wired
      share: 0.15
      run_s: 120
      generator: {protocols: [raft], servers: [11, 15, 21], request_rates: [5..20], gaps_s: [3..10], plan_gaps_s: [3..8]}

    # Faults that are easily missed.
    light-loss:
      number: 24
      drawn: true
      topologies: *wired
      share: 0.7
      generator:
        <<: &few_others {plans: 0.3, plan_gaps_s: [15..40], warm_ups_s: [0, 10..100, 10..100, 310]}
        kinds: {omission: 1}
        fault_keys: {omission: [["node={node}"], ["", "", "to={peers}"], ["direction={direction}"], ["loss=0.02..0.2"]]}
        gaps_s: [25..50]
        lengths_s: [2..30]
    worn-disks:
      number: 25
      drawn: true
      topologies: *wired
      share: 0.4
      generator:
        <<: *few_others
        kinds: {degrade: 1}
        fault_keys: {degrade: [["node={node},resource=disk,down=3s"], ["severity=0.03..1"]]}
        gaps_s: [30..60]
        degradations_s: [30..90]
    slow-leaks:
      number: 26
      drawn: true
      topologies: *wired
      share: 0.2
      run_s: 400
      generator:
        <<: *few_others
        kinds: {degrade: 1}
        fault_keys: {degrade: [["node={node},down=3s"], ["resource=heap", "resource=heap", "resource=cpu"], ["severity=0.05..1"]]}
        gaps_s: [80..120]
        degradations_s: [80..300]
    three-servers:
      number: 27
      drawn: true
      topologies: *wired
      share: 0.6
      generator:
        <<: *few_others
        servers: [3]
        kinds: {slow-link: 2, slow-cpu: 1, slow-disk: 1}
        fault_keys: {slow-link: [["node={node},jitter=0ms"], ["delay=5..300ms"]]}
        on_two_servers: 0.4
        gaps_s: [40..80]
        lengths_s: [4..40, 4..40, 40..120]
    # On a noisy host, a healthy disk can be as slow as these.
    slow-disks:
      number: 28
      drawn: true
      topologies: *wired
      share: 0.5
      run_s: 120
      generator: &slow_disks
        <<: *few_others
        servers: [3, 3, 4, 5, 5]
        warm_ups_s: [0, 0, 10..100, 310]
        kinds: {slow-disk: 1}
        fault_keys: {slow-disk: [["node={node}"], ["factor=15..200"]]}
        on_two_servers: 0.25
        gaps_s: [20..35]
        lengths_s: [5..30]
    idle-disks:
      number: 29
      drawn: true
      topologies: *wired
      share: 0.4
      run_s: 120
      generator: {<<: *slow_disks, protocols: [none], clients: [0]}

    # A server that has lied before must not be blamed for the lies of the next one.
    liars-in-turn:
      number: 30
      drawn: true
      topologies: [lan, wan, internet, lte, starlink, shifting]
      share: 0.5
      generator:
        <<: *few_others
        protocols: [raft]
        servers: [4, 5, 5]
        kinds: {byzantine-lying: 3, byzantine-term-inflation: 3, byzantine-equivocating: 2, byzantine-twin: 0.5}
        gaps_s: [18..30]
        lengths_s: [2..20]
    # A leader's twin splits the cluster. The logs of honest servers then differ, as if they lied.
    twin-leaders:
      number: 31
      drawn: true
      topologies: *wired
      share: 0.45
      run_s: 120
      generator:
        <<: *few_others
        protocols: [raft]
        servers: [3, 4, 5, 5, 5, 5, 7]
        clients: [1, 1, 1, 2]
        warm_ups_s: [0, 10..100]
        kinds: {byzantine-twin: 1}
        fault_keys: {byzantine-twin: [["node=leader"]]}
        gaps_s: [35..50]
        lengths_s: [8..25]

    # Faults of all strengths and lengths in quick succession, and the same deployments without any.
    dense-faults:
      number: 32
      drawn: true
      topologies: &simulated [lan, wan, internet, lte, starlink, multi-az, shifting, lte-driving, lan, wan]
      share: 1.8
      generator: &dense
        regime: dense
        servers: [3, 4, 5, 5, 5, 5]
        warm_ups_s: [10..100, 100..310, 310]
        clients: [1]
        request_rates: [20, 20, 5..40]
    healthy:
      number: 33
      drawn: true
      topologies: *simulated
      share: 0.5
      generator: &healthy {<<: *dense, regime: healthy}
    # Each server is behind a recorded radio, whose delays are multiplied by the factor in the file's name.
    dense-on-radios:
      number: 34
      like: lte
      drawn: true
      topologies: &radios
        - radios:results/recordings/radios/drives-2023-times-0.3.csv
        - radios:results/recordings/radios/drives-2023-times-0.6.csv
        - radios:results/recordings/radios/drives-2023-times-1.csv
        - radios:results/recordings/radios/drives-2023-times-2.csv
        - radios:results/recordings/radios/test-site-times-1.csv
        - radios:results/recordings/radios/test-site-times-3.csv
      share: 1.1
      generator:
        <<: *dense
        stalls: &seldom [none, none, none, none, none, random]
        conditions: &recorded
          random-network: {share: 0}
          error-model: {share: 0}
          transport: {share: 0}
          jitter: {share: 0.05}
          loss: {share: 0.25}
          burst-loss: {share: 0.25}
    healthy-radios:
      number: 35
      like: lte
      drawn: true
      topologies: *radios
      share: 1
      generator: {<<: *healthy, stalls: *seldom, conditions: *recorded}
    dense-in-queues:
      number: 36
      like: lan
      drawn: true
      topologies: [star]
      share: 0.2
      generator:
        <<: *dense
        value_sizes: [16]
        conditions: {link-rate: {share: 1, values: [220..900kbps]}, link-delay: {share: 1, values: [1..30ms]}}
    healthy-pauses:
      number: 37
      drawn: true
      topologies: *wired
      share: 0.7
      generator: {<<: *healthy, servers: [3, 3, 4, 5], stalls: [random, random, random, some, others]}
    noisy-disks:
      number: 38
      drawn: true
      topologies: *wired
      share: 0.6
      generator:
        <<: *slow_disks
        fault_keys: {slow-disk: [["node={node}"], ["factor=30..120"]]}
        gaps_s: [15..25]
        conditions: {"ns3::HostVitals::Noise": {share: 1, values: [2..4]}}
    # Without these, a model learns that disks on noisy hosts fail often.
    healthy-noise:
      number: 39
      drawn: true
      topologies: *wired
      share: 0.9
      generator: {<<: *healthy, conditions: {"ns3::HostVitals::Noise": {share: 1, values: [2..4]}}}

# What the cluster network is trained on: corpus_varied with these changes. It keeps the rows of all observers,
# so its clusters are smaller, and it leaves out most of what needs the slow IP stack.
corpus_clusters:
  first_seed: 60000000
  families: [lan, multi-az, wan, internet, starlink, lte, lte-driving, shifting, anything, bottleneck, thin-links,
             busy-links, busy-processors, slow-heartbeats, no-protocol, light-loss, worn-disks, slow-leaks,
             three-servers, slow-disks, idle-disks, liars-in-turn, twin-leaders, dense-faults, healthy,
             dense-on-radios, healthy-radios, dense-in-queues, healthy-pauses, noisy-disks, healthy-noise,
             slow-paths, larger-clusters, lying-validators]
  observers: 0 # all
  generator:
    servers: [3, 3, 3, 4, 4, 4, 5, 5, 5, 5, 5, 5]
    request_rates: [20, 20, 1..60]
    conditions: {error-model: {share: 0}, transport: {share: 0}}
  long: {share: 0.05}
  parts:
    faults:
      options: --observations --profile=vitals --detector=fixed-timeout --incidents # for the congestion
      runs: {train: 20, validation: 0}
  catalogue:
    lan: {share: 1.2}
    wan: {share: 1}
    multi-az: {share: 0.6}
    bottleneck: {share: 1.4} # its queue fills and drains all the time, which is no incident
    lte-driving: {share: 0.8}
    shifting: {share: 1}
    anything: {share: 0.4}
    slow-heartbeats: {share: 0.6}
    liars-in-turn: {share: 0.8}
    dense-faults: {share: 3.5}
    dense-on-radios: {share: 2.2}
    healthy-radios: {share: 1.5}
    healthy-noise: {share: 0.6}
    healthy-pauses: {share: 0.5}
    # Slow paths that are no server's own link.
    slow-paths:
      number: 40
      drawn: true
      topologies: *simulated
      share: 0.8
      generator:
        <<: *few_others
        servers: [4, 5, 5, 5, 6]
        kinds: {slow-link: 1, omission: 1.5}
        fault_keys:
          slow-link: [["groups={groups}", "groups={groups}", "cut={links}"], ["delay=5..300ms"]]
          omission: [["groups={groups}", "groups={groups}", "cut={links}"], ["loss=0.08..0.6"]]
        gaps_s: [18..30]
        lengths_s: [4..30]
    larger-clusters:
      number: 41
      drawn: true
      topologies: *simulated
      share: 0.5
      run_s: 120
      generator: {<<: *dense, servers: [7, 7, 7, 12, 20], warm_ups_s: [10..100], request_rates: [5..20]}
    # A validator's rounds begin anew at each height, which must not look like a lie.
    lying-validators:
      number: 42
      drawn: true
      topologies: [lan, wan, internet]
      share: 0.3
      run_s: 120
      generator:
        <<: *few_others
        protocols: [tendermint]
        servers: [4, 4, 5]
        warm_ups_s: [0, 10..100]
        kinds: {byzantine-lying: 1, byzantine-equivocating: 2, byzantine-twin: 0.5}
        gaps_s: [18..30]
        lengths_s: [2..20]

# More runs to learn from, as those of the corpus but for their seeds.
corpus_more:
  first_seed: 50000000
  parts:
    faults:
      runs: {train: 9, validation: 0, test: 0}
    degradations:
      runs: {train: 5, validation: 0, test: 0}
    fault-free:
      runs: {validation: 0, test: 0}
