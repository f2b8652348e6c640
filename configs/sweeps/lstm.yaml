# The LSTM autoencoder beside the default detector and a timeout, as doc/lstm.md shows them:
#
#   scripts/neural-consensus sweep configs/sweeps/lstm.yaml
options:
  topology: [lan, wan, internet, starlink]
  detector: lstm,neural,fixed-timeout
  duration: 300s
  fault: host-crash@280s
seeds: 8
plot:
  x: topology
  y: [detection_s, mistakes_per_hour]
