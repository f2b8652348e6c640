# Does --act-on=neural ever harm clients? scripts/workflow.sh harm. doc/leader-choice.md has what came out.

harm:
  clusters: 300
  first_seed: 72000000
  run_s: 300
  acting: --act-on=neural

  # Each cluster draws one entry of each list. An entry that stands twice is drawn twice as often.
  topologies: [lan, lan, lan, multi-az, multi-az, wan, wan, internet, starlink, lte]
  servers: [3, 3, 5, 5, 7]
  profiles: [core, witness, vitals]
  stalls: [none, random, zookeeper, some, others] # some: a random part of the hosts; others: all but one
  disks_ms: [0.2, 0.2, 2, 20, 100]
  retries_ms: [1000, 1000, 100] # after which a client asks another server
  partial_watch: 0.15 # share of the clusters of over three servers in which each watches only some
  fault_kinds:
    - host-crash
    - process-crash
    - pause
    - slow-cpu
    - slow-disk
    - disk-stall
    - slow-link
    - omission
    - partition
    - flapping
    - blackout
    - clock-skew
    - degrade
  lengths_s: [1, 3, 10, 30, 300, 300]
  repeating: 0.4 # share of the faults that come again and again, each time for a part of the period
  periods_s: [4, 8, 15, 40] # also of flapping
  duties: [0.1, 0.25, 0.5]

  # Acting harms if it raises the mean latency or the lost time by more than this factor. A cluster
  # that seems harmed runs again with so many other seeds, which then decide.
  tolerated: 1.1
  repeats: 8
  listed: 10 # the worst clusters
  batch: 10 # clusters in one step of the workflow

harm_smoke:
  clusters: 8
  run_s: 40
  servers: [3]
  repeats: 4
  batch: 4
