# Failover, traffic and processor time by the number of servers: scripts/workflow.sh many_servers.

many_servers:
  options: --topology=wan
  acting: [neural, phi-gaussian] # values of --act-on
  servers: [5, 11, 21, 51, 101]
  watch: 4 # is compared with all
  crash_s: 8 # when the leader crashes
  seeds: 10
  most_pairs: 3000 # with more watched pairs, only the first seed runs
  timed_pair_seconds: 10000 # the length of a timed run, times its watched pairs

many_servers_smoke:
  acting: [phi-gaussian]
  servers: [5, 11]
  crash_s: 5
  seeds: 2
  timed_pair_seconds: 1000
