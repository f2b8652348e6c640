# Headers that programs may include by a name that is not in headers.cmake, and where their content is.
# Once every header was offered as ns3/NAME.h, and many have another name.
set(nc_old_headers
  arrival-estimator.h model/detector/classical/arrival-estimator.h
  atomic-file.h programs/files/atomic-file.h
  bertier-detector.h model/detector/classical/bertier-detector.h
  byzantine-digest-lies.h model/faults/byzantine/digest-lies.h
  byzantine-equivocating.h model/faults/byzantine/byzantine-registry.h
  byzantine-lies.h model/faults/byzantine/distortion.h
  byzantine-lying.h model/faults/byzantine/byzantine-registry.h
  byzantine-registry.h model/faults/byzantine/byzantine-registry.h
  byzantine-selective.h model/faults/byzantine/byzantine-registry.h
  byzantine-stale-replay.h model/faults/byzantine/byzantine-registry.h
  byzantine-term-inflation.h model/faults/byzantine/byzantine-registry.h
  byzantine-twin.h model/faults/byzantine/twin-behaviour.h
  byzantine-vote-withholding.h model/faults/byzantine/byzantine-registry.h
  cassandra-detector.h model/detector/classical/cassandra-detector.h
  chen-detector.h model/detector/classical/chen-detector.h
  consensus-detector-options.h model/detector/neural/detector-request.h
  consensus-election-cluster.h programs/elections/election-cluster.h
  consensus-election-trials-options.h programs/elections/election-trials-options.h
  consensus-election-trials-report.h programs/elections/election-trials-report.h
  consensus-election-trials.h programs/elections/election-trials.h
  consensus-heartbeat-reader.h programs/replay/heartbeat-reader.h
  consensus-heartbeat-survey.h programs/replay/heartbeat-survey.h
  consensus-history-reader.h programs/files/history-reader.h
  consensus-node-spread.h programs/scenario/setup/node-spread.h
  consensus-ns3-options.h programs/options/ns3-options.h
  consensus-option-values.h programs/options/option-values.h
  consensus-program.h programs/options/program.h
  consensus-qos-file.h programs/files/qos-file.h
  consensus-raft-trace-text.h programs/files/raft-trace-text.h
  consensus-raft-trace.h programs/files/raft-trace.h
  consensus-replay-options.h programs/replay/replay-options.h
  consensus-replay-report.h programs/replay/replay-report.h
  consensus-replay.h programs/replay/recording-replay.h
  consensus-row-writer.h programs/files/row-writer.h
  consensus-run-progress.h programs/scenario/setup/run-progress.h
  consensus-run-qos.h programs/scenario/figures/run-qos.h
  consensus-run-recorder.h programs/scenario/older-run-records.h
  consensus-run-summary.h programs/scenario/older-run-records.h
  consensus-scenario-observation.h programs/scenario/setup/scenario-observation.h
  consensus-scenario-option-table.h programs/scenario/setup/scenario-option-table.h
  consensus-scenario-options.h programs/scenario/setup/scenario-options.h
  consensus-scenario-streams.h programs/scenario/setup/scenario-streams.h
  consensus-scenario.h programs/scenario/scenario.h
  consensus-topology-access.h topology/core-network.h
  consensus-topology-file.h topology/topology-file.h
  consensus-topology-lines.h model/codec/text-table.h
  consensus-trace-helper.h programs/files/network-captures.h
  consensus-wan-latencies.h topology/wan-latencies.h
  crash-phase.h programs/replay/crash-phase.h
  degradation-hazard.h model/faults/degradation-hazard.h
  detection-constants.h model/detector/classical/detection-constants.h
  detector-parameter-reader.h model/detector/classical/detector-parameter-reader.h
  detector-replay.h programs/replay/detector-replay.h
  dynatune-detector.h model/detector/classical/dynatune-detector.h
  evidence-wire.h model/consensus/evidence/evidence-codec.h
  expected-arrival-detector.h model/detector/classical/expected-arrival-detector.h
  fault-draw.h model/faults/fault-draw.h
  fault-exposure.h programs/truth/excused-times.h
  fault-generator.h model/faults/random-plan.h
  fault-host.h model/faults/fault-host.h
  fault-injector-active.h model/faults/active-fault.h
  fault-key-values.h model/faults/fault-key-values.h
  fault-keys.h model/faults/fault-keys.h
  fault-labels.h programs/truth/fault-oracle.h
  fixed-timeout-detector.h model/detector/classical/fixed-timeout-detector.h
  gaussian-tail.h model/detector/classical/gaussian-tail.h
  gossip-crashes.h programs/replay/gossip-crashes.h
  gossip-replay.h programs/replay/gossip-replay.h
  host-down-error-model.h model/environment/net/host-down-error-model.h
  interval-window.h model/detector/classical/interval-window.h
  logistic-tail.h model/detector/classical/logistic-tail.h
  message-overhead.h model/environment/net/message-overhead.h
  netem-delay-queue.h model/environment/net/netem-delay-queue.h
  netem-flow.h model/environment/net/netem-flow.h
  netem-outages.h model/environment/net/netem-outages.h
  netem-slots.h model/environment/net/netem-slots.h
  netem-wander.h model/environment/net/netem-wander.h
  neural-backend.h model/detector/neural/neural-backend.h
  neural-csv.h model/codec/csv-table.h
  neural-dataset.h model/detector/learning/window-dataset.h
  neural-evaluation-report.h model/detector/learning/evaluation-report.h
  neural-evaluation.h model/detector/learning/evaluation.h
  neural-model-config.h model/detector/neural/model-config.h
  neural-model-file.h model/detector/neural/model-file.h
  neural-normaliser.h model/detector/neural/normaliser.h
  neural-random.h model/detector/learning/split-mix.h
  neural-range-check.h model/detector/neural/range-check.h
  neural-symptom-label.h model/detector/features/symptom-label.h
  neural-training.h model/detector/learning/training.h
  pair-replay.h programs/replay/pair-replay.h
  pass-median.h programs/replay/pass-median.h
  phi-accrual-detector.h model/detector/classical/phi-accrual-detector.h
  qos-metrics.h model/detector/classical/qos-metrics.h
  qos-statistics.h model/detector/classical/qos-statistics.h
  raft-bytes.h model/codec/bytes.h
  raft-command.h model/consensus/store/store-command.h
  raft-datagram-transport.h model/environment/net/datagram-transport.h
  raft-entry-ledger.h model/consensus/raft/entry-ledger.h
  raft-invariant-watch.h programs/scenario/setup/raft-invariant-watch.h
  raft-invariants.h model/consensus/raft/invariant-checker.h
  raft-key-value-store.h model/consensus/store/key-value-store.h
  raft-linearizability.h model/consensus/store/linearizability.h
  raft-message-check.h model/consensus/raft/message-check.h
  raft-operator.h programs/scenario/setup/raft-operator.h
  raft-stream-transport.h model/environment/net/stream-transport.h
  raft-transport.h model/environment/net/message-transport.h
  raft-wal.h model/consensus/raft/wal.h
  span-statistics.h model/detector/classical/span-statistics.h
  two-window-detector.h model/detector/classical/two-window-detector.h
)

# nc_offer_old_headers(<target> <folder>): who uses the target finds them in folder/ns3/.
function(nc_offer_old_headers target folder)
  while(nc_old_headers)
    list(POP_FRONT nc_old_headers name path)
    file(RELATIVE_PATH path "${folder}/ns3" "${CMAKE_CURRENT_SOURCE_DIR}/${path}")
    file(CONFIGURE OUTPUT "${folder}/ns3/${name}" CONTENT "#include \"${path}\"\n" @ONLY)
  endwhile()
  # Private headers include each other by their path from here.
  target_include_directories(${target} INTERFACE
    "$<BUILD_INTERFACE:${folder}>" "$<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}>")
endfunction()
