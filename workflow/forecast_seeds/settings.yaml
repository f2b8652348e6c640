# How much of the pretrained forecast's speed its recipe gives again: scripts/workflow.sh forecast_seeds.
# doc/design/models.md has what came out.

forecast_seeds:
  seeds: [10, 20, 30] # of the trainings, which were named before any of them was judged
  cases: [lan, wan, internet, lte, starlink, shifting, lan-jitter, lan-pauses] # of the standard ones
  first_seed: 20 # of the runs
  runs: 8
