# What the queue disc of a bottleneck with TCP downloads does to false positives and detection time.
# 30 runs, about ten processor minutes:
#
#   scripts/neural-consensus sweep configs/sweeps/queue-discs.yaml
options:
  queue-disc:
    FIFO: ns3::FifoQueueDisc
    CoDel: ns3::CoDelQueueDisc
    FqCoDel: ns3::FqCoDelQueueDisc
  topology: dumbbell
  nodes: 4
  link-rate: 2Mbps
  tcp-flows: 0.2
  detector: neural:classes=0,fixed-timeout:timeout=250ms,phi-gaussian # all watch the same runs
  warm-up: 2min
  duration: 5min
  fault:
    each server crashes once:
      - host-crash@60s+5s:node=1
      - host-crash@130s+5s:node=2
      - host-crash@200s+5s:node=3
      - host-crash@270s+5s:node=4
seeds: 10
plot:
  x: queue-disc
  y: [mistakes_per_hour, detection_s, detection_max_s]
