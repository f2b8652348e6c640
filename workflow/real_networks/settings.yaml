# SPDX-License-Identifier: MIT
# The pretrained model, the fine-tuned one and one from scratch on recorded radios:
# scripts/workflow.sh real_networks

real_networks:
  # Options of the tool transfer. A forecast trains on the first half of a recording, which has 12 minutes at least.
  classifier: --minutes=5,15,60 --seed=1401
  forecast: --minutes=2,10 --seed=1401
  recordings: # the study `recordings` makes these files, and no model was trained or chosen on them
    - results/recordings/radios/starlink-2023-times-1.csv
    - results/recordings/radios/oneweb-iowa-times-1.csv
    - results/recordings/radios/robot-wifi-times-1.csv

real_networks_smoke:
  classifier: --minutes=1 --nodes=3 --warm-up=5s --duration=20s --runs=1
  forecast: --minutes=2 --nodes=3 --runs=1
  recordings: [examples/phone-drives.csv.gz]
