# How soon three detectors suspect a crashed leader, and how often a healthy server, the more packets are
# lost. 15 short runs, less than a minute on two cores:
#
#   scripts/neural-consensus sweep configs/sweeps/detectors.yaml
#
# The results are in results/detectors/. doc/how-to/sweeps.md explains the file.
options:
  loss: [0, 0.02, 0.1]
  detector: fixed-timeout:timeout=250ms,phi-gaussian,chen-nfd-e # all watch the same runs
  topology: wan
  duration: 20s
  fault: host-crash@10s+5s:node=leader
seeds: 5
plot:
  x: loss
  y: [detection_s, mistakes_per_hour]
