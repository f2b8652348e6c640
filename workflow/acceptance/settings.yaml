# New models beside the shipped ones, on the same runs: scripts/workflow.sh acceptance

acceptance:
  new: results/models # folders with vitals.ncm and lstm-vitals.ncm
  shipped: models
  first_seed: 7100 # try a recipe on other seeds, and without the cases that training leaves out (doc/design/corpus.md)
  # Of each case and listed fault. A run of lstm takes three times as long, and its limits are twice as high.
  runs: {neural: 4, lstm: 2}
  warm_up_s: 310 # features remember five minutes
  duration_s: 300 # of a run with random faults
  healthy_s: 900

  # The cases of compare: with random faults, without any, and with leaders that run out of a resource.
  cases: [standard, rough]
  healthy_cases: [standard, rough, congested]
  acting_cases: [standard]
  unusual:
    noisy-hosts: --topology=lan --ns3::HostVitals::Noise=3
    slow-heartbeats: --topology=lte-driving --ns3::HeartbeatMonitor::Interval=1s
  faint: --random-faults --fault-gap=5s --fault-weights=omission:4 # beside the oracle; "" leaves it out

  # Healthy deployments of a kind that training leaves out. A case with {data} needs that folder.
  data: ""
  recordings:
    zookeeper: --host-stalls=examples/zookeeper-pauses.csv.gz
    server1: --topology=multi-az --nodes=3 --host-stalls={data}/pauses/server1.csv
    apptio: --host-stalls={data}/pauses/apptio.csv
    rightmove: --topology=wan --host-stalls={data}/pauses/rightmove.csv
    phone-drives: --topology=radios:examples/phone-drives.csv.gz
    us-drive: --topology=radios:{data}/recordings/us-drive.csv.gz
    china-5g: --topology=radios:{data}/recordings/china-5g.csv.gz
    starlink-lossy: --topology=radios:{data}/recordings/starlink-lossy.csv.gz
  # Each has runs of its own on each of the recordings with radios, after the full warm-up.
  link_faults:
    - slow-link:node=2
    - slow-link:cut=2-1/2-3/2-4/2-5,delay=25ms,jitter=5ms # the same round trips, but symmetric
    - slow-link:cut=2-3,delay=100ms
    - omission:node=2
  validators: --topology=wan --servers=tendermint --nodes=7 --jitter=20ms
  swarm: --nodes=5 --warm-up=30s --duration=120s --random-faults # of the program a-swarm; "" leaves it out
  # Only where scripts/install-deps.sh --real has installed it.
  etcd: --servers=etcd --nodes=3 --duration=75s --fault=slow-disk@15s+7s:node=1,factor=100
    --fault=slow-cpu@27s+7s:node=2,factor=100 --fault=partition@39s+7s:cut=1-3 --fault=disk-stall@51s+7s:node=3
    --fault=host-crash@63s+7s:node=2

  # The probe. Each line has runs of its own on each topology, unless it names one. Every second run has a warm-up.
  topologies: [lan, wan]
  fault_s: 15
  least_probe_runs: 4 # of a listed fault, whatever `runs` says, since these runs are short
  listed:
    - host-crash:node=2
    - process-crash:node=2
    - minority-crash
    - cascade
    - pause:node=2
    - slow-cpu:node=2
    - slow-cpu:node=2,delay=200ms
    - slow-cpu:node=2,ramp=9s
    - slow-cpu:node=2 slow-cpu:node=3 --nodes=3
    - slow-disk:node=2
    - slow-disk:node=2 slow-disk:node=3 --nodes=3
    - slow-disk:node=2 --protocol=none
    - slow-disk:node=2,factor=1000,bout=2s,gap=2s
    - disk-stall:node=2
    - slow-link:node=2
    - slow-link:node=2,delay=500ms
    - slow-link:cut=2-3,delay=100ms
    - slow-link:node=2,jitter=0ms --nodes=3
    - omission:node=2
    - omission:node=2,loss=0.05
    - omission:node=2,loss=0.08,direction=in
    - omission:node=2,loss=0.5
    - omission:node=2,loss=0.8
    - omission:node=2,direction=in
    - omission:node=2,direction=both,loss=0.15
    - omission:node=2,to=3,loss=0.5
    - partition:node=2
    - partition:node=2,direction=in
    - partition:cut=2>1/2>3
    - partition:groups=1.2|3.4.5
    - flapping:node=2
    - flapping:cut=2-3,period=6s
    - blackout:node=2
    - degrade:node=2
    - degrade:node=2,resource=cpu
    - degrade:node=2,resource=nic,direction=in
    - degrade:node=2,resource=disk
    - degrade:node=2,resource=queue
    - byzantine-lying:node=2
    - byzantine-lying:node=2,to=3,share=0.5
    - byzantine-equivocating:node=2
    - byzantine-twin:node=2
    - byzantine-term-inflation:node=2
    - byzantine-stale-replay:node=2
    # A model must not buy its calm on noisy hosts and congested links with blindness. With a noise of 3, a
    # healthy disk is up to 27 times as slow, so the default factor of 50 is a faint fault, and 300 a clear one.
    - slow-cpu:node=2 --ns3::HostVitals::Noise=3
    - slow-disk:node=2 --ns3::HostVitals::Noise=2
    - slow-disk:node=2 --ns3::HostVitals::Noise=3
    - slow-disk:node=2,factor=300 --ns3::HostVitals::Noise=3
    - degrade:node=2 --ns3::HostVitals::Noise=3
    - slow-link:node=2 --topology=dumbbell --nodes=4 --link-rate=2Mbps --tcp-flows=0.2
      --queue-disc=ns3::CoDelQueueDisc
    - omission:node=2 --topology=dumbbell --nodes=4 --link-rate=2Mbps --tcp-flows=0.2
      --queue-disc=ns3::CoDelQueueDisc
  lasting_s: 200
  lasting: ["slow-cpu:node=2", "slow-disk:node=2", "slow-link:node=2", "omission:node=2",
            "degrade:node=2,outcome=recover"]

acceptance_smoke:
  new: results/models_smoke
  runs: {neural: 2, lstm: 0}
  warm_up_s: 5
  duration_s: 20
  healthy_s: 20
  cases: [standard]
  healthy_cases: [standard]
  link_faults: ["slow-link:node=2"]
  swarm: ""
  etcd: ""
  topologies: [lan]
  least_probe_runs: 1
  listed: ["host-crash:node=2", "byzantine-lying:node=2"]
  lasting_s: 20
  lasting: ["slow-cpu:node=2"]
