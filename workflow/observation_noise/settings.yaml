# Boosted trees on some runs of the corpus, which are repeated with half and twice the noise of host metrics.
# These are the first runs of each part and split in the families, 14 in each family for each noise.

observation_noise:
  noises: [0.5, 2]
  families: [lan, internet]
  runs: {train: 4, validation: 3}
  boosting: {windows: 1200, trees: 100, leaves: 31} # windows of each run, and leaves of each tree

observation_noise_smoke:
  families: [lan, wan]
  runs: {train: 1, validation: 1}
  boosting: {windows: 300, trees: 10}
