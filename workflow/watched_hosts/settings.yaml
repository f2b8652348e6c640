# Whether real watch-hosts processes do what simulated observers do: scripts/workflow.sh watched_hosts. The page

watched_hosts:
  first_seed: 71000000
  hosts: 5
  quiet: [wan, lte] # all hosts are well
  minutes: 60
  crashes: [lan, wan, lte] # one host crashes again and again
  rounds: 10
  from_s: 60 # the first crash
  gap_s: 12
  lasts_s: 6

watched_hosts_smoke:
  quiet: [lan]
  minutes: 1.5
  crashes: [lan]
  rounds: 1
  from_s: 10
