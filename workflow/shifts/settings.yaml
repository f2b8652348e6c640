# What the target `shifts` asks the shipped detectors: runs that differ in one thing from those that they
# learnt from.

shifts:
  families: [lan, internet]
  first_seed: 8000000
  runs: 4 # of each family
  options: >-
    --random-network --node-spread=0.5 --load-shift=60s --random-faults --fault-gap=10s --duration=300s
    --profile=vitals --observations --oracle
  measured: all # or a list of the conditions
  conditions:
    as learnt: --nodes=5
    3 servers: --nodes=3
    15 servers, each watches 3: --nodes=15 --watch=3
    heartbeats each 50 ms: --nodes=5 --ns3::HeartbeatMonitor::Interval=50ms
    heartbeats each 400 ms: --nodes=5 --ns3::HeartbeatMonitor::Interval=400ms
    declines ten times slower: --nodes=5 --time-compression=6
    no load: --nodes=5 --request-rate=1
    one server lies all the time: --nodes=5 --fault=byzantine-lying@5s:node=2

shifts_smoke:
  families: [lan]
  measured: [as learnt, 3 servers]
  runs: 1
  options: >-
    --random-network --random-faults --fault-gap=5s --duration=40s --profile=vitals --observations --oracle
