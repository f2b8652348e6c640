# Healthy deployments whose packets wait in queues:
#
#   neural-consensus compare --cases=congested --question=classes --runs=20

# Other hosts download through the bottleneck between servers 1, 3 and 2, 4.
fifo: {topology: dumbbell, nodes: 4, link-rate: 2Mbps, tcp-flows: 0.2, queue-disc: "ns3::FifoQueueDisc"}
codel: {topology: dumbbell, nodes: 4, link-rate: 2Mbps, tcp-flows: 0.2, queue-disc: "ns3::CoDelQueueDisc"}
fq-codel: {topology: dumbbell, nodes: 4, link-rate: 2Mbps, tcp-flows: 0.2, queue-disc: "ns3::FqCoDelQueueDisc"}

# Requests, replication and the detectors' heartbeats fill the leader's link.
thin-link: {topology: star, link-rate: 256kbps, link-delay: 10ms}
