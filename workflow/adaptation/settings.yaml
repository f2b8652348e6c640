# SPDX-License-Identifier: MIT
# What transfer learning is worth: scripts/workflow.sh adaptation. The target radios asks the same of ns-3's
# own Wi-Fi and LTE. `options` are those of the tool adapt, and `minutes` the sizes of the training data
# (default: 4).

adaptation:
  model: neural
  first_seed: 101
  networks:
    5G: {name: 5G recording, options: --topology=results/recordings/5G.csv, minutes: [4, 15, 60]}
    driving: {name: lte-driving, options: --topology=lte-driving, minutes: [4, 15, 60]}
    swarm: &swarm
      name: Wi-Fi swarm
      program: a-swarm
      options: --nodes=5 --warm-up=30s --duration=240s --runs=3
      minutes: [4, 15]

adaptation_smoke:
  networks:
    5G: null
    driving: {options: --topology=lte-driving --nodes=3 --warm-up=5s --duration=20s --runs=2, minutes: [1]}
    swarm: null

radios:
  model: neural
  first_seed: 101
  networks:
    swarm: *swarm
    cell: {name: LTE cell, program: a-cell, options: --nodes=3 --warm-up=10s --duration=120s --runs=3}

radios_smoke:
  networks:
    swarm: &small {options: --nodes=3 --warm-up=5s --duration=20s --runs=2, minutes: [1]}
    cell: *small
