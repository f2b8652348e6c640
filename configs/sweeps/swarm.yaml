# A sweep of a program of one's own: how often detectors are wrong in swarms of several sizes.
program: build/bin/a-swarm
options:
  nodes: [3, 5, 7]
  detector: fixed-timeout,phi-gaussian,neural:classes=0
  fault: host-crash@20s:node=leader
  duration: 25s
seeds: 4
plot: {x: nodes, y: [detection_s, mistakes_per_hour]}
