# SPDX-License-Identifier: MIT
# Where each table and picture of the manual comes from. workflow/published.sh reads the measurements.
#
#   minutes     of processor time, roughly, or of real time with `in_real_time`
#   parts       of the files in models/ that the figures depend on; all files have the same forecast
#   reference   a run of reference_runs.py that uses the same code
#   tables      by file in results/, the marked tables that go into `page`, or into the CSV files that it links
#   files       by file in results/, its copy in doc/

measurements:
  speed:
    command: scripts/neural-consensus compare --cases=standard --question=speed --runs=20 --seed=21
      --without=lstm,alert-rules --out=results/speed
    minutes: 143
    parts: [vitals.forecast]
    reference: suspicions
    page: results/speed.md
    tables: {speed/compare.md: [compare-speed]}
    files: {speed/compare.csv: tables/compare.csv, speed/frontier.png: images/frontier.png}
  false_positives:
    command: scripts/workflow.sh false_positives
    minutes: 14
    parts: [vitals.forecast]
    reference: suspicions
    page: results/speed.md
    tables: {false_positives/tables.md: [false-positives]}
  phones:
    command: scripts/workflow.sh phones
    minutes: 2
    parts: [core.forecast]
    reference: suspicions
    page: results/speed.md
    tables: {phones/tables.md: [phones]}
  classes:
    command: scripts/neural-consensus compare --cases=standard --cases=rough --cases=congested
      --question=classes --runs=4 --seed=401 --out=results/classes
    minutes: 165
    parts: [vitals.forecast, vitals.classifier, lstm-vitals.classifier]
    reference: classes
    page: results/classes.md
    files: {classes/compare.csv: tables/diagnosis.csv}
  warnings:
    command: scripts/neural-consensus compare --cases=standard --question=warnings --without=lstm,alert-rules
      --fault-lanes=3 --fault-weights=degrade:60 --duration=10min --runs=5 --seed=2101 --out=results/warnings
    minutes: 18
    parts: [vitals.forecast, vitals.classifier]
    reference: classes
    page: results/classes.md
    tables: {warnings/compare.md: [compare-all-warnings]}
    files: {warnings/warnings.csv: tables/warnings.csv}
  # It is also listed if only incidents have changed. Its figures do not depend on these, so then name the
  # other measurements, and spare its test runs.
  lockbox:
    command: scripts/workflow.sh lockbox_defaults
    minutes: 56
    parts: [vitals.classifier, lstm-vitals.classifier]
    reference: classes
    page: results/classes.md
    tables: {lockbox/defaults/tables.md: [lockbox]}
    files: {lockbox/defaults/confusion_matrix.png: images/confusion_matrix.png}
  trust:
    command: scripts/workflow.sh trust
    minutes: 50
    parts: [vitals.forecast, vitals.classifier]
    reference: classes
    page: results/trust.md
    tables: {trust/confidence/tables.md: [faithfulness, confidence], trust/unseen/tables.md: [unseen]}
    files: {trust/thresholds/thresholds.png: images/thresholds.png}
  real_networks:
    command: scripts/workflow.sh real_networks
    minutes: 65
    parts: [vitals.forecast, vitals.classifier]
    reference: classes
    page: results/transfer.md
    files:
      real_networks/classifier/transfer.csv: tables/transfer.csv
      real_networks/forecast/transfer.csv: tables/transfer-forecast.csv
  demo_transfer:
    command: scripts/neural-consensus transfer --quick --from=lan --cases=configs/cases/recorded-pauses.yaml
      --seed=1 --out=results/demo/transfer
    minutes: 8
    parts: [vitals.forecast, vitals.classifier]
    reference: classes
    page: guide/adapt.md
    files: {demo/transfer/curve.png: images/demo-transfer.png}
  adapted:
    command: scripts/neural-consensus adapt --quick --topology=internet --seed=21 --out=results/internet.ncm
    minutes: 2
    parts: [vitals.forecast, vitals.classifier]
    reference: classes
    page: guide/adapt.md
    files: {internet.ncm.png: images/adapted.png}
  radios:
    command: scripts/workflow.sh radios
    minutes: 7
    parts: [vitals.forecast]
    reference: suspicions
    page: results/speed.md
    files: {radios/transfer.csv: tables/radios.csv}
  waits:
    command: scripts/neural-consensus compare --cases=standard --question=waits --warm-up=5min --duration=250s
      --runs=6 --seed=410 --out=results/waits
    minutes: 52
    parts: [vitals.forecast, vitals.classifier, lstm-vitals.classifier]
    reference: acting
    page: results/clients-wait.md
    tables: {waits/compare.md: [compare-waits]}
    files: {waits/compare.csv: tables/standard-waits.csv}
  harm:
    command: scripts/workflow.sh harm
    minutes: 53
    parts: [vitals.forecast, vitals.classifier, core.classifier, witness.classifier]
    reference: acting
    page: results/clients-wait.md
    tables: {harm/tables.md: [harm-summary, harm-means, harm-worst]}
    files: {harm/harm.png: images/harm.png}
  plan:
    command: scripts/workflow.sh plan
    minutes: 24
    parts: &core [core.forecast, core.classifier]
    reference: classes
    page: results/plan.md
    tables:
      plan/tables.md: [plan-speed, plan-false, plan-wrong-classes, plan-classes, plan-transfer, plan-end,
                       plan-throughput]
    files: {plan/transfer_performance.png: images/plan-transfer.png}
  safety:
    command: scripts/workflow.sh safety
    minutes: 15
    parts: *core
    reference: acting
    page: design/verification.md
    files: {safety/scenarios.csv: tables/safety-scenarios.csv, safety/safety.png: images/safety.png}
  paxos_safety:
    command: scripts/workflow.sh paxos_safety
    minutes: 7
    parts: [vitals.forecast]
    reference: suspicions
    page: design/verification.md
    tables: {paxos_safety/tables.md: [paxos-safety]}
  pbft_safety:
    command: scripts/workflow.sh pbft_safety
    minutes: 3
    parts: &neural [vitals.forecast, vitals.classifier]
    reference: suspicions
    page: design/verification.md
    tables: {pbft_safety/tables.md: [pbft-safety]}
  zookeeper_pauses:
    command: scripts/workflow.sh zookeeper_pauses
    minutes: 2
    parts: [core.forecast]
    reference: suspicions
    page: results/speed.md
    tables: {zookeeper_pauses/tables.md: [stalls-zookeeper]}
  real_classes:
    command: scripts/workflow.sh real_classes
    minutes: 22
    in_real_time: true
    parts: *neural
    reference: classes
    page: real-systems/real-servers.md
    tables: {real_classes/tables.md: [real-classes, real-incidents]}
  real_acting:
    command: scripts/workflow.sh real_acting
    minutes: 9
    in_real_time: true
    parts: *core
    reference: acting
    page: real-systems/real-servers.md
    tables: {real_acting/tables.md: [real-acting]}

# The training draws this, so only a new model changes it.
of_the_training:
  lstm.png: {lstm-vitals.classifier: 3837a4efd91db431}

# Tests draw these with the shipped models, or from the tables above: see test/python/manual/pictures_test.py.
drawn_by_tests: [own-frontier.png, report.png, summary.png, timeline.png]

# By command, the tables and pictures that depend on no model.
without_models:
  scripts/workflow.sh frontier: [detection_frontier.png, frontier-targets.csv]
  scripts/workflow.sh scenarios: [scenarios.csv, scenario-cloudflare.png, scenario-stalled-disk.png]
  scripts/workflow.sh thesis: [thesis-lan.csv, thesis-lan.png, thesis-splits.csv, thesis-splits.png,
                               thesis-sweep.csv, thesis-sweep.png, thesis-wan.csv, thesis-wan.png]
  scripts/workflow.sh tendermint: [tendermint.csv, tendermint.png]
  scripts/workflow.sh evidence: [proofs.csv]
  scripts/workflow.sh topologies: [topologies.csv, topologies.png]
  scripts/workflow.sh likeness: [likeness.csv, recorded-silences.png]
  scripts/workflow.sh stalls: [random-hosts.png]
  scripts/workflow.sh real_servers: [real-elections.csv, real-systems.csv, real_servers.png]
  scripts/workflow.sh timeouts: [timeout-elections.csv, timeout-pauses]
  scripts/neural-consensus recommend-timeouts examples/recordings/server-*.rec --system=etcd --today=election-timeout=500ms:
    [timeouts.png]
  scripts/neural-consensus sweep configs/sweeps/failover.yaml: [failover.png]
  bench/load.py: [raft-load.csv, raft-load.png]
  bench/speed.py: [duration-cost.csv, fault-cost.csv]
  build/bin/nc-bench-cost: [simulation-cost.csv]
  scripts/draw.sh: [detector.svg]

# The first three describe the networks. The last has delays of single runs on `wifi`.
without_command: [topology-defaults.csv, topology-events.csv, topology-queues.csv, wifi-delays.csv]
