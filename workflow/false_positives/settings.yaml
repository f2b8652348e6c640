# The target `false_positives` makes compare's healthy runs under jitter and load. The baselines keep the
# setting that is best in the first condition.

false_positives:
  first_seed: 0 # added to all seeds
  options: --nodes=5 --profile=vitals
  runs: {test: 1}
  run_s: 700 # of a healthy run, with its warm-up
  warmup: 3000 # heartbeats of 100 ms

  # Several values run side by side. The baselines are tuned for the first detector.
  neural:
    vitals: {model: models/vitals.ncm, key: mistakes, values: [3]}
    witness: {model: models/witness.ncm, key: mistakes, values: [3]}
    core: {model: models/core.ncm, key: mistakes, values: [3]}

  # Conditions: each network with each level.
  sweeps:
    jitter:
      networks: {lan: --topology=lan, wan: --topology=wan}
      levels: {5 ms: --jitter=5ms, 20 ms: --jitter=20ms, 50 ms: --jitter=50ms}
    load:
      networks: {lan: --topology=lan}
      levels:
        20/s: --request-rate=20
        200/s, shifting: --request-rate=200 --load-shift=30s
    # Runs with blackouts, for the time that suspicions outlive them.
    blackout:
      networks: {lan: --topology=lan, wan: --topology=wan, internet: --topology=internet}
      levels: {10 s: ""}

  # Limits of the neural detectors for wrong reports of a class, per observer-hour.
  false_alarms: [1, 10, 100]

# Checks that every step works.
false_positives_smoke:
  run_s: 30
  warmup: 100
  false_alarms: [1, 10]
  sweeps:
    jitter: {networks: {wan: null}, levels: {5 ms: null, 50 ms: null}}
    load: {levels: {20/s: null}}
    blackout: {networks: {wan: null, internet: null}}
