# The target `detection_speed` asks compare's question of speed for each profile of the neural detector, and
# for further kinds of outage. Options on the command line, for example:
#   scripts/workflow.sh detection_speed --config detection_speed='{"runs": {"test": 8}}'

detection_speed:
  families: [lan, multi-az, wan, internet, starlink, lte, shifting] # topologies, or names of the catalogue
  catalogue: {} # further networks, as NAME: {network: OPTIONS}
  first_seed: 0 # added to all seeds
  options: --nodes=5 --profile=vitals
  runs: {test: 3}
  run_s: 900 # of a healthy run, with its warm-up
  warmup: 6000 # heartbeats of 100 ms
  outages: [host-crash, process-crash, partition, flapping]

  # Several values run side by side. The baselines are tuned for the first detector.
  neural:
    vitals: {model: models/vitals.ncm, key: mistakes, values: [3]}
    witness: {model: models/witness.ncm, key: mistakes, values: [3]}
    core: {model: models/core.ncm, key: mistakes, values: [3]}

# Checks that every step works, far too little to say anything.
detection_speed_smoke:
  families: [lan, shifting]
  runs: {test: 1}
  run_s: 30
  warmup: 100
  outages: [host-crash, flapping]
