# The elections that acting adds to the healthy standard and rough cases of Raft whose hosts do not pause:
#
#   scripts/neural-consensus sweep configs/sweeps/acting-healthy.yaml
options:
  act-on:
    no acting: []
    neural: neural
  case:
    lan: {topology: lan}
    wan: {topology: wan}
    internet: {topology: internet}
    lte: {topology: lte}
    starlink: {topology: starlink}
    shifting: {topology: shifting}
    lan-jitter: {topology: lan, jitter: 1ms}
    steady-loss: {topology: wan, nodes: 3, loss: 0.05}
    packet-errors: {error-model: "ns3::RateErrorModel[ErrorRate=0.02|ErrorUnit=ERROR_UNIT_PACKET]"}
    burst-errors: {error-model: "ns3::BurstErrorModel[ErrorRate=0.01]"}
    long-bursts: {topology: multi-az, burst-loss: "0.02:300ms"}
    lte-driving: {topology: lte-driving}
  warm-up: 5min
  duration: 10min
seeds: [421, 422]
plot: {x: case, y: [elections, lost_s_per_hour]}
