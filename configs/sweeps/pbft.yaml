# The example's PBFT under random faults, which include its lies. Two servers that give the same false
# replies are one more than four servers tolerate, which the column `linearizable` shows:
#
#   scripts/build.sh a-byzantine-protocol
#   scripts/neural-consensus sweep configs/sweeps/pbft.yaml
program: build/bin/a-byzantine-protocol
options:
  nodes: 4
  fault:
    one at a time: []
    two more lie: [byzantine-false-replies@5s:node=2, byzantine-false-replies@5s:node=3]
  random-faults: true
  fault-gap: 3s
  duration: 60s
seeds: 10
plot: {x: fault, y: [linearizable, uptime]}
