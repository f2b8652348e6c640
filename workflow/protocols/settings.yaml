# SPDX-License-Identifier: MIT
# The classifiers beside other protocols than Raft: scripts/workflow.sh protocols.
# doc/results/protocols.md has what came out.

protocols:
  first_seed: 700 # added to all seeds
  runs: 2 # of each case
  cases: [lan, wan, internet, lte, starlink, shifting, lan-jitter, lan-pauses] # of configs/cases/standard.yaml
  protocols: [raft, paxos, none] # the others are set against the first
  detectors: [neural, lstm]
  warm_up_s: 310
  duration_s: 300 # with random faults; the healthy runs take twice as long

protocols_smoke:
  runs: 1
  cases: [lan]
  detectors: [neural]
  warm_up_s: 5
  duration_s: 40

# The histories of the example's Paxos, and of its broken variant: scripts/workflow.sh paxos_safety
paxos_safety:
  scenarios: 200

paxos_safety_smoke:
  scenarios: 2

# The histories of the example's PBFT, and its equivocating primaries: scripts/workflow.sh pbft_safety
pbft_safety:
  scenarios: {f: 200, f + 1: 50, "f, in broken-pbft": 50} # by the number of byzantine servers
  equivocations: 10

pbft_safety_smoke:
  scenarios: {f: 2, f + 1: 1, "f, in broken-pbft": 1}
  equivocations: 1
