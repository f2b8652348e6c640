# What the target `end_to_end` measures: what clients notice of a leader's crash, by what drives
# elections. Options on the command line, for example:
#   scripts/workflow.sh end_to_end --config end_to_end='{"crash": {"runs": 30}}'

end_to_end:
  families: [lan, wan, internet, starlink]
  first_seed: 7000000 # added to all seeds
  options: --nodes=5

  # The client leaves a silent server after three round trips of the network, at least 100 ms.
  patience_s: {lan: 0.1, multi-az: 0.1, wan: 0.5, internet: 0.4, starlink: 0.1, lte: 0.15, shifting: 0.15}

  # What drives elections: `act_on` or `chosen` a detector, or a timeout by itself: `timeout` where it is
  # tuned, else `timeout_s`. All others keep etcd's minimum of 1 s as the hard timeout, with a range of
  # `delay_s`. With `act_on` or `chosen`, leaders name successors and tell the client. Leaders send
  # heartbeats while their disk hangs, as those of hashicorp/raft; with `silent` they do not, as those of
  # etcd. Quiet runs of a policy that has to learn begin at its `from_s`.
  delay_s: 0.1
  policies:
    etcd: {name: "etcd's timeout", delay_s: 1}
    silent: {name: "etcd's timeout, leader silent while it writes", delay_s: 1, options: --ns3::RaftApplication::SilentWhileWriting=true}
    rank: {name: "etcd's timeout, servers in turn", act_on: "none:delay=rank", delay_s: 1}
    waits: {name: "etcd's timeout, client waits for 1 s", delay_s: 1, options: --ns3::RaftClientApplication::RetryTimeout=1s}
    writes: {name: "etcd's timeout, no leader whose writes stall", delay_s: 1, options: --ns3::RaftApplication::MaxWriteSilence=20ms}
    first: {name: "300 to 500 ms, heartbeats each 150 ms", timeout_s: 0.3, delay_s: 0.2, options: --ns3::RaftApplication::HeartbeatInterval=150ms}
    tuned: {name: timeout tuned to the network, timeout: tuned, act_on: none}
    dynatune: {name: Dynatune, act_on: dynatune}
    silence: {name: 1.3 times the longest silence, act_on: longest-silence, from_s: 620}
    classical: {name: best lone detector, chosen: classical}
    adr: {name: "ADR's rule", act_on: "adr:timeout=450ms"}
    swim: {name: SWIM, act_on: swim}
    core: {name: neural core, from_s: 130, chosen: neural core, keys: "replace=crashed+partitioned,avoid=", options: &inference --ns3::NeuralFailureDetector::InferenceCost=28us}
    witness: {name: neural witness, from_s: 130, chosen: neural witness, keys: "replace=crashed+partitioned,avoid=", profile: witness, options: *inference}
    actions: {name: "neural vitals, all actions", from_s: 130, chosen: neural vitals, profile: vitals, options: *inference}
    actions_waits: {name: "neural vitals, all actions, client waits for 1 s", from_s: 130, chosen: neural vitals, profile: vitals, options: --ns3::RaftClientApplication::RetryTimeout=1s --ns3::NeuralFailureDetector::InferenceCost=28us}
    oracle: {name: oracle, act_on: oracle, delay_s: 0.2}

  # `classical` is compare's best single setting without gossip, from these healthy runs.
  choice: {runs: 3, from_s: 600, healthy_s: 300}
  candidates: # with their first value
    neural core: {key: mistakes, values: [3], more: "model=models/core.ncm"}
    neural witness: {key: mistakes, values: [3], more: "model=models/witness.ncm"}
    neural vitals: {key: mistakes, values: [3], more: "model=models/vitals.ncm"}

  # The shortest of these timeouts without an election while nothing is wrong is tuned to a network.
  timeouts:
    runs: 1
    from_s: 10
    healthy_s: 200
    options: --clients=1 --request-rate=10 --act-on=none:change-cost=1h # no transfers, which would count
    values: [0.15, 0.2, 0.3, 0.45, 0.7, 1]

  # Compare's runs for the clients' waits, after a warm-up until `from_s`.
  crash:
    policies: [etcd, rank, first, tuned, dynatune, silence, classical, swim, core, actions, oracle]
    runs: 6
    from_s: 600
    options: --clients=1

  # Nothing is wrong, the same server leads in all runs of a seed, and the client waits for answers
  # before it asks again.
  quiet:
    families: [lan]
    policies: [etcd, rank, first, tuned, dynatune, silence, classical, adr, swim, core, witness, actions, oracle]
    runs: 2
    from_s: 10
    healthy_s: 50
    options: >-
      --clients=1 --operation=transfer@4s:node=1 --ns3::RaftClientApplication::ClosedLoop=true
      --ns3::RaftClientApplication::Outstanding=10 --ns3::RaftClientApplication::ThinkTime=50ms

  # The leader or a follower becomes slow and stays so, with the same kind of client. Each server leads in
  # one run, whatever drives elections: in `wan` it matters more where the leader is than how quick it is.
  slow:
    families: [lan, wan]
    policies: [etcd, silent, writes, classical, adr, actions, oracle]
    runs: 5
    from_s: 12
    healthy_s: 12 # for everybody else
    options: >-
      --clients=1 --operation=transfer@5s:node={leader} --ns3::RaftApplication::LeaderWritesFirst=true
      --ns3::RaftClientApplication::ClosedLoop=true --ns3::RaftClientApplication::Outstanding=10 --ns3::RaftClientApplication::ThinkTime=50ms
    within_s: 5 # it is to be as it was
    faults:
      the leader waits 1 ms: slow-cpu@{start}s:node=leader,delay=1ms
      the leader waits 10 ms: slow-cpu@{start}s:node=leader,delay=10ms
      the leader waits 100 ms: slow-cpu@{start}s:node=leader,delay=100ms
      the leader's disk x 50: slow-disk@{start}s:node=leader,factor=50
      a follower waits 100 ms: slow-cpu@{start}s:node=follower,delay=100ms
      a follower's disk x 50: slow-disk@{start}s:node=follower,factor=50

  # One thing goes wrong, beyond crashes and slowness: paths between servers fail for a while, a leader
  # declines, until it crashes or until it is well again, or it lies. Server 3 leads.
  incidents:
    families: [lan, wan]
    policies: [etcd, tuned, classical, actions, oracle]
    runs: 5
    from_s: 12
    healthy_s: 16
    options: --clients=1 --request-rate=50 --operation=transfer@5s:node=3
    faults:
      one server is cut off from the leader: partition@{start}s+10s:cut=1-3
      the leader is cut off from all but one: partition@{start}s+10s:cut=1-3/2-3/3-4
      only one server reaches the others: partition@{start}s+10s:cut=2-3/2-4/2-5/3-4/3-5/4-5
      it declines and crashes: degrade@{start}s+10s:node=3,outcome=crash,down=4s
      it declines and recovers: degrade@{start}s+10s:node=3,outcome=recover
      it loses a third of what it sends: omission@{start}s+10s:node=3
      what it sends takes 50 ms longer: slow-link@{start}s+10s:node=3
      its network fails every other second: flapping@{start}s+10s:node=3
      its network is out for 5 s: blackout@{start}s+5s:node=3
      its clock is wrong: clock-skew@{start}s+10s:node=3
      it lies: byzantine-lying@{start}s+10s:node=3
      another server claims later terms: byzantine-term-inflation@{start}s+10s:node=2

  # The scenarios of doc/reference/scenarios.md as their files say, but for what drives elections and how long the
  # client waits.
  named:
    policies: [etcd, silent, classical, core, actions, oracle]
    runs: 5
    stories: all # or a list of names
  timeline: {story: leader-stalled-disk, policies: [etcd, silent, actions]}

# Checks that every step works, far too little to say anything.
end_to_end_smoke:
  families: [lan, shifting]
  policies: {silence: &early {from_s: 6}, core: *early, witness: *early, actions: *early, actions_waits: *early}
  choice: {healthy_s: 10, from_s: 10, runs: 1}
  timeouts: {healthy_s: 10, values: [0.3, 0.6]}
  crash: {runs: 1, from_s: 6}
  quiet: {runs: 2, healthy_s: 5, from_s: 6}
  slow: {families: [lan], runs: 1, from_s: 8, healthy_s: 4, within_s: 2}
  incidents: {families: [lan], runs: 1, from_s: 7, healthy_s: 10}
  named: {policies: [etcd, classical, oracle], runs: 1, stories: [leader-crash, cloudflare-2020-11-02]}
