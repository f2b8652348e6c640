# How right recommend-timeouts is: scripts/workflow.sh timeouts. The page doc/real-systems/timeouts.md has what came out.

timeouts:
  first_seed: 70000100
  hours: 6
  # Needless elections of simulated servers that behave as etcd: predicted from the first third of a run,
  # counted in the rest. NETWORK: {SYSTEM: election timeout in ms}
  runs:
    internet: {etcd-3.4: 600}
    lte-driving: {etcd-3.4: 1000, etcd: 1000}
    lte: {etcd-3.4: 500, etcd: 250}
    starlink: {etcd-3.4: 300, etcd: 300}
  # The same by recordings of real networks; doc/design/silences.md has the commands that make them.
  recordings: {}
  election_times: [0.5, 1, 2, 4]
  # Time without writes: real etcd with the recommended setting on a copy of each network.
  checked: ["wan:frankfurt,dublin,virginia", internet, lte]
  # The advice on synthetic days whose truth is known: so many for each distribution of freezes.
  days: 50

timeouts_smoke:
  hours: 0.2
  runs: {internet: null, lte: null, starlink: null, lte-driving: {etcd-3.4: 500, etcd: null}}
  checked: []
  days: 1
