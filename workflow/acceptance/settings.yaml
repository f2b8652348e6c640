# New models beside the shipped ones, on the same runs: scripts/workflow.sh acceptance

acceptance:
  new: results/models # folders with vitals.ncm and lstm-vitals.ncm
  shipped: models
  first_seed: 7500 # try a recipe on other seeds, and without the cases that training leaves out (doc/design/corpus.md)
  detectors: [neural, lstm]
  parts: [random, healthy, noisy-disks, probe, compare, etcd, swarm]
  warm_up_s: 310 # features remember five minutes

  # The parts `random` and `healthy`: long runs with random faults, and without any. Each of the two kinds of
  # networks gets over 2,000 faults.
  long_s: 1200
  cases: [standard, rough, congested] # of compare
  runs_of_case: 1
  recorded: [drives-2024, pings-2022, starlink-lossy] # measurements of workflow/recordings, as radios
  runs_of_recording: 7
  unusual: # only healthy
    noisy-hosts: --topology=lan --ns3::HostVitals::Noise=3
    slow-heartbeats: --topology=lte-driving --ns3::HeartbeatMonitor::Interval=1s
    validators: --topology=wan --servers=tendermint --nodes=7 --jitter=20ms

  # The other parts have so many runs of each case and listed fault. A run of lstm takes three times as long.
  runs: {neural: 4, lstm: 2}
  noisy_disks: {options: "--ns3::HostVitals::Noise=3", faults: 8, runs: 6} # each fault has the default strength
  duration_s: 300 # of the runs of compare on its standard cases, with random faults and with failing leaders
  swarm: --nodes=5 --warm-up=30s --duration=120s --random-faults # of the program a-swarm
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

# Recordings that no model is trained or chosen on. Measure a model on them once, and do not change it afterwards.
held_out:
  first_seed: 7400
  parts: [random, healthy]
  cases: []
  recorded: [starlink-2023, oneweb-iowa, robot-wifi]
  runs_of_recording: 3
  unusual: {noisy-hosts: "", slow-heartbeats: "", validators: ""}

acceptance_smoke:
  new: results/models_smoke
  detectors: [neural]
  parts: [random, healthy, noisy-disks, probe, compare]
  runs: {neural: 2}
  warm_up_s: 5
  long_s: 30
  cases: [standard]
  recorded: []
  noisy_disks: {faults: 1, runs: 1}
  duration_s: 20
  topologies: [lan]
  least_probe_runs: 1
  listed: ["host-crash:node=2", "byzantine-lying:node=2"]
  lasting_s: 20
  lasting: ["slow-cpu:node=2"]
