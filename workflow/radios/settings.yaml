# SPDX-License-Identifier: MIT
# What transfer learning is worth on ns-3's own Wi-Fi and LTE: scripts/workflow.sh radios. `options` are those
# of the tool adapt, and `minutes` the sizes of the training data (default: 4).

radios:
  model: neural
  first_seed: 101
  networks:
    swarm:
      name: Wi-Fi swarm
      program: a-swarm
      options: --nodes=5 --warm-up=30s --duration=240s --runs=3
      minutes: [4, 15]
    cell: {name: LTE cell, program: a-cell, options: --nodes=3 --warm-up=10s --duration=120s --runs=3}

radios_smoke:
  networks:
    swarm: &small {options: --nodes=3 --warm-up=5s --duration=20s --runs=2, minutes: [1]}
    cell: *small
