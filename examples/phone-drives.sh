#!/usr/bin/env bash
# SPDX-License-Identifier: MIT
# Simulates the pings of three phones in cars, and prints them as a recording (phone-drives.md):
#
#   examples/phone-drives.sh | gzip -9n >examples/phone-drives.csv.gz
set -euo pipefail
folder=$(mktemp --directory)
trap 'rm -r "$folder"' EXIT

echo observer,target,seq,sent_s,arrived_s,kind
for phone in 2 3 4; do
  # Only server 1 has a radio. Each seed draws another network within the range of the carriers.
  "${NC_PROGRAMS:-build/bin}/consensus-scenario" --quiet --stack=auto --topology=lte-driving --random-network \
    --nodes=2 --radios=1 --protocol=none --clients=0 --ns3::HeartbeatMonitor::Interval=200ms \
    --duration=41min --seed=$phone --round-trip-trace --out="$folder"
  awk -F, -v phone=$phone '$1 == 1 && $4 < 2400 {
    printf "1,%d,%d,%.3f,%s,rtt\n", phone, seq++, $4, $5 == "" ? "" : sprintf("%.3f", $5)
  }' "$folder/round-trips.csv"
done
