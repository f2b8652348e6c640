# Healthy deployments that lose packets or pause, on which a diagnosis easily errs:
#
#   neural-consensus compare --cases=rough --question=classes --runs=20

steady-loss: {topology: wan, nodes: 3, loss: 0.05}
packet-errors: {topology: lan, error-model: "ns3::RateErrorModel[ErrorRate=0.02|ErrorUnit=ERROR_UNIT_PACKET]"}
burst-errors: {topology: lan, error-model: "ns3::BurstErrorModel[ErrorRate=0.01]"}
long-bursts: {topology: multi-az, burst-loss: "0.02:300ms"}
lte-driving: {topology: lte-driving}
wan-pauses: {topology: wan, host-stalls: examples/zookeeper-pauses.csv.gz}
random-pauses: {topology: multi-az, nodes: 3, host-stalls: random}
lossy-validators: {topology: wan, servers: tendermint, nodes: 4, jitter: 20ms, loss: 0.02}
