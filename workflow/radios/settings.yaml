# SPDX-License-Identifier: MIT
# What the forecast is worth on ns-3's own Wi-Fi and LTE: scripts/workflow.sh radios. Each example
# program has the options of the tool transfer.

radios:
  a-swarm: --nodes=5 --warm-up=30s --duration=120s --minutes=4 --seed=101
  a-cell: --nodes=3 --warm-up=10s --duration=60s --minutes=4 --seed=101

radios_smoke:
  a-swarm: &small --nodes=3 --warm-up=15s --duration=20s --runs=1 --minutes=1
  a-cell: *small
