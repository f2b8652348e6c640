# The LSTM autoencoder beside the default detector and a timeout:
#
#   scripts/neural-consensus sweep configs/sweeps/lstm.yaml
options:
  topology: [lan, wan, internet, starlink]
  detector: lstm,neural,fixed-timeout
  stack: direct
  warm-up: 10min
  duration: 200s
  fault: host-crash@190s
seeds: 4
plot:
  x: topology
  y: [detection_s, mistakes_per_hour]
