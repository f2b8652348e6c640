# SPDX-License-Identifier: MIT
# The pretrained classifier, the fine-tuned one and one from scratch on recorded radios:
# scripts/workflow.sh real_networks

real_networks:
  options: --minutes=5,30 --seed=1401 # of the tool transfer
  recordings: # the study `recordings` makes these files
    [results/recordings/us-drive.csv, results/recordings/Pings-2022.csv, results/recordings/Pings-2024.csv]

real_networks_smoke:
  options: --minutes=1 --nodes=3 --warm-up=5s --duration=20s --runs=1
  recordings: [examples/phone-drives.csv.gz]
