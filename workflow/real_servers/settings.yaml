# What the target `real_servers` measures: unchanged programs on the simulated networks, beside simulated
# servers. doc/real-systems/real-servers.md has what came out.

real_servers:
  first_seed: 23000000
  options: --nodes=5 --clients=1 --request-rate=50 --profile=core --detector=neural,phi-gaussian,fixed-timeout:timeout=1200ms
  tries: 3 # of a run in which the machine was too busy for a network in real time

  systems:
    etcd: {name: etcd 3.4, options: --servers=etcd}
    simulated:
      name: simulated Raft with etcd's settings
      options: >- # it has the delay of slow-cpu in place of its factor
        --servers=raft --ns3::RaftApplication::PreVote=0 --ns3::RaftApplication::SilentWhileWriting=1
        --ns3::RaftApplication::TickInterval=100ms --allow-unused
    ovsdb: {name: OVSDB 3.1, options: --servers=ovsdb}
    zookeeper: {name: "ZooKeeper 3.8, tick 0.2 s", options: --servers=zookeeper:tick=200}
    nats: {name: NATS 2.9 JetStream, options: --servers=nats, gap_s: 26, lasts_s: 18}

  # The leader's host crashes: do real and simulated servers take equally long in each network?
  elections:
    # Each with the place of its seeds.
    networks: {lan: 0, multi-az: 1, wan: 2, internet: 3, starlink: 4, lte: 5, shifting: 6}
    systems: [etcd, simulated]
    faults: {crash: "host-crash@{span}:node=leader"}
    runs: 2
    rounds: 15

  # How do systems compare, and does the detector notice the same as in simulation?
  systems_compared:
    networks: {lan: 0}
    systems: [etcd, simulated, ovsdb, zookeeper, nats]
    faults:
      crash: "host-crash@{span}:node=leader"
      paused leader: "pause@{span}:node=leader"
      hanging disk: "disk-stall@{span}:node=leader"
      only server 1 reaches the others: "partition@{span}:cut=2-3/2-4/2-5/3-4/3-5/4-5"
    runs: 1
    rounds: 6

  # Faults that a detector classifies, besides those above.
  detection:
    networks: {lan: 0}
    systems: [etcd, simulated]
    faults:
      slow processor: "slow-cpu@{span}:node=leader,factor=100"
      slow disk: "slow-disk@{span}:node=leader,factor=100"
      leader cut off: "partition@{span}:node=leader"
    runs: 1
    rounds: 6

  # What do clients gain when a detector has a slow leader replaced?
  acting:
    networks: {lan: 0}
    systems: [etcd]
    faults:
      slow processor: "slow-cpu@{span}:node=leader,factor=30"
      slow disk: "slow-disk@{span}:node=leader,factor=50"
    acts: {"no": "", "yes": --act-on=neural}
    runs: 5
    rounds: 1
    options: --request-rate=100
    lasts_s: 12
    gap_s: 13

  from_s: 10 # the first fault
  gap_s: 12 # from one to the next
  lasts_s: 6

real_servers_smoke:
  elections:
    networks: {multi-az: null, wan: null, internet: null, starlink: null, lte: null, shifting: null}
    systems: [etcd]
    runs: 1
    rounds: 1
  systems_compared: {systems: [etcd], faults: {hanging disk: null, only server 1 reaches the others: null}, rounds: 1}
  detection: {systems: [etcd], faults: {slow disk: null, leader cut off: null}, rounds: 1}
  acting: {faults: {slow disk: null}, runs: 1}

# Of the target `real_classes`.
real_classes:
  first_seed: 23900000
  options: --profile=vitals --request-rate=50
  systems: {etcd: etcd, ZooKeeper: "zookeeper:tick=200"}
  faults:
    crash: "host-crash@{span}:node={server}"
    cut link: "partition@{span}:cut={server}-{neighbour}"
    slow processor: "slow-cpu@{span}:node={server},factor=100"
    slow disk: "slow-disk@{span}:node={server},factor=100"
    hanging disk: "disk-stall@{span}:node={server}"
  rounds: {taught: 2, judged: 6}
  from_s: 20
  gap_s: 15
  lasts_s: 8
