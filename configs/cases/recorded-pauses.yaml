# The target of the demo's transfer: servers on a WAN, whose hosts pause as a real ZooKeeper's JVM did.
#
#   neural-consensus transfer --quick --from=lan --cases=configs/cases/recorded-pauses.yaml --seed=1

wan-pauses: {topology: wan, host-stalls: examples/zookeeper-pauses.csv.gz}
