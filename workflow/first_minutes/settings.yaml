# False positives and detection time of a new observer: scripts/workflow.sh first_minutes.
# doc/results/speed.md has what came out.

first_minutes:
  first_seed: 0 # added to all seeds
  options: --clients=0 --evidence=0
  servers: 5
  topologies: [lan, wan, internet, lte, starlink, shifting, lan-jitter, lan-pauses, lte-driving] # or standard cases
  # core, witness, vitals, or the controls histogram and constant: vitals with a forecast that is no neural network.
  profiles: [vitals, histogram, constant] # the picture shows the first
  target: 3 # the detector's default, false positives per pair-hour

  # Each seed has a healthy run, and one with crashes that are spread over the span.
  spans:
    first minute: {from_s: 0, to_s: 60, seeds: 12}
    first 5 minutes: {from_s: 0, to_s: 300, seeds: 2}
    minutes 15 to 30: {from_s: 900, to_s: 1800, seeds: 3}

first_minutes_smoke:
  topologies: [lan, lte]
  profiles: [core, constant]
  spans:
    first minute: {seeds: 2}
    first 5 minutes: {seeds: 1}
    minutes 15 to 30: null
