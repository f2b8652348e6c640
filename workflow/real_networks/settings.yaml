# SPDX-License-Identifier: MIT
# The pretrained classifier, the adapted one and one from scratch on recorded radios and on ns-3's own Wi-Fi:
# scripts/workflow.sh real_networks

real_networks:
  options: --quick --runs=6 --seed=1401 # of the tool adapt
  # From scratch, the epochs of adapt are multiplied by `first`, and doubled for as long as that gains.
  longer: {first: 4, last: 64}
  networks: # further options; "" leaves one out. The study `recordings` makes the files.
    us-drive: --topology=radios:results/recordings/us-drive.csv
    drives 2022: --topology=radios:results/recordings/Pings-2022.csv
    drives 2024: --topology=radios:results/recordings/Pings-2024.csv
    ad hoc Wi-Fi: --program=build/bin/a-swarm --nodes=5 --warm-up=30s --duration=240s --runs=3

real_networks_smoke:
  options: --quick --minutes=1 --nodes=3 --warm-up=5s --duration=40s --runs=2
  longer: {first: 0.05, last: 0.1}
  networks:
    us-drive: --topology=radios:examples/phone-drives.csv.gz
    drives 2022: ""
    drives 2024: ""
    ad hoc Wi-Fi: ""
