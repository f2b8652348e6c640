# The cases on which the project judges its detectors:
#
#   neural-consensus compare --cases=standard --runs=20
#
# A case has a name, and options of consensus-scenario. The name also chooses its random faults.

lan: {topology: lan}
wan: {topology: wan}
internet: {topology: internet}
lte: {topology: lte}
starlink: {topology: starlink}
shifting: {topology: shifting}
lan-jitter: {topology: lan, jitter: 1ms}
lan-pauses: {topology: lan, host-stalls: examples/zookeeper-pauses.csv.gz}
