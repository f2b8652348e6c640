# SPDX-License-Identifier: MIT
# The options of train-forecast in each stage: scripts/workflow.sh forecast.

forecast:
  random_networks: 5000
  steps: 40000
