# SPDX-License-Identifier: MIT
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
