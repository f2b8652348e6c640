# Headers that programs may include by a name that is not in headers.cmake, and where their content is.
# Once every header was offered as ns3/NAME.h, and many have another name.
set(nc_old_headers
  arrival-estimator.h model/detection/arrival-estimator.h
  atomic-file.h study/files/atomic-file.h
  bertier-detector.h model/detection/bertier-detector.h
  byzantine-digest-lies.h model/byzantine/digest-lies.h
  byzantine-equivocating.h model/byzantine/byzantine-registry.h
  byzantine-lies.h model/byzantine/distortion.h
  byzantine-lying.h model/byzantine/byzantine-registry.h
  byzantine-registry.h model/byzantine/byzantine-registry.h
  byzantine-selective.h model/byzantine/byzantine-registry.h
  byzantine-stale-replay.h model/byzantine/byzantine-registry.h
  byzantine-term-inflation.h model/byzantine/byzantine-registry.h
  byzantine-twin.h model/byzantine/twin-behaviour.h
  byzantine-vote-withholding.h model/byzantine/byzantine-registry.h
  cassandra-detector.h model/detection/cassandra-detector.h
  chen-detector.h model/detection/chen-detector.h
  consensus-detector-options.h study/options/detector-options.h
  consensus-election-cluster.h study/elections/election-cluster.h
  consensus-election-trials-options.h study/elections/election-trials-options.h
  consensus-election-trials-report.h study/elections/election-trials-report.h
  consensus-election-trials.h study/elections/election-trials.h
  consensus-heartbeat-reader.h study/replay/heartbeat-reader.h
  consensus-heartbeat-survey.h study/replay/heartbeat-survey.h
  consensus-history-reader.h study/files/history-reader.h
  consensus-node-spread.h study/scenario/node-spread.h
  consensus-ns3-options.h study/options/ns3-options.h
  consensus-option-values.h study/options/option-values.h
  consensus-program.h study/options/program.h
  consensus-qos-file.h study/files/qos-file.h
  consensus-raft-trace-text.h study/files/raft-trace-text.h
  consensus-raft-trace.h study/files/raft-trace.h
  consensus-replay-options.h study/replay/replay-options.h
  consensus-replay-report.h study/replay/replay-report.h
  consensus-replay.h study/replay/recording-replay.h
  consensus-row-writer.h study/files/row-writer.h
  consensus-run-progress.h study/scenario/run-progress.h
  consensus-run-qos.h study/scenario/run-qos.h
  consensus-run-recorder.h study/scenario/older-run-records.h
  consensus-run-summary.h study/scenario/older-run-records.h
  consensus-scenario-observation.h study/scenario/scenario-observation.h
  consensus-scenario-option-table.h study/scenario/scenario-option-table.h
  consensus-scenario-options.h study/scenario/scenario-options.h
  consensus-scenario-streams.h study/scenario/scenario-streams.h
  consensus-scenario.h study/scenario/scenario.h
  consensus-topology-access.h topology/core-network.h
  consensus-topology-file.h topology/topology-file.h
  consensus-topology-lines.h model/codec/text-table.h
  consensus-trace-helper.h study/files/network-captures.h
  consensus-wan-latencies.h topology/wan-latencies.h
  crash-phase.h study/replay/crash-phase.h
  degradation-hazard.h model/faults/degradation-hazard.h
  detection-constants.h model/detection/detection-constants.h
  detector-parameter-reader.h model/detection/detector-parameter-reader.h
  detector-replay.h study/replay/detector-replay.h
  dynatune-detector.h model/detection/dynatune-detector.h
  evidence-wire.h model/evidence/evidence-codec.h
  expected-arrival-detector.h model/detection/expected-arrival-detector.h
  fault-draw.h model/faults/fault-draw.h
  fault-exposure.h study/truth/excused-times.h
  fault-generator.h model/faults/random-plan.h
  fault-host.h model/faults/fault-host.h
  fault-injector-active.h model/faults/active-fault.h
  fault-key-values.h model/faults/fault-key-values.h
  fault-keys.h model/faults/fault-keys.h
  fault-labels.h study/truth/fault-oracle.h
  fixed-timeout-detector.h model/detection/fixed-timeout-detector.h
  gaussian-tail.h model/detection/gaussian-tail.h
  gossip-crashes.h study/replay/gossip-crashes.h
  gossip-replay.h study/replay/gossip-replay.h
  host-down-error-model.h model/net/host-down-error-model.h
  interval-window.h model/detection/interval-window.h
  logistic-tail.h model/detection/logistic-tail.h
  message-overhead.h model/net/message-overhead.h
  netem-delay-queue.h model/net/netem-delay-queue.h
  netem-flow.h model/net/netem-flow.h
  netem-outages.h model/net/netem-outages.h
  netem-slots.h model/net/netem-slots.h
  netem-wander.h model/net/netem-wander.h
  neural-backend.h model/neural/neural-backend.h
  neural-csv.h model/codec/csv-table.h
  neural-dataset.h model/learning/window-dataset.h
  neural-evaluation-report.h model/learning/evaluation-report.h
  neural-evaluation.h model/learning/evaluation.h
  neural-model-config.h model/neural/model-config.h
  neural-model-file.h model/neural/model-file.h
  neural-normaliser.h model/neural/normaliser.h
  neural-random.h model/learning/split-mix.h
  neural-range-check.h model/neural/range-check.h
  neural-symptom-label.h model/features/symptom-label.h
  neural-training.h model/learning/training.h
  pair-replay.h study/replay/pair-replay.h
  pass-median.h study/replay/pass-median.h
  phi-accrual-detector.h model/detection/phi-accrual-detector.h
  qos-metrics.h model/detection/qos-metrics.h
  qos-statistics.h model/detection/qos-statistics.h
  raft-bytes.h model/codec/bytes.h
  raft-command.h model/store/store-command.h
  raft-datagram-transport.h model/net/datagram-transport.h
  raft-entry-ledger.h model/raft/entry-ledger.h
  raft-invariant-watch.h study/scenario/raft-invariant-watch.h
  raft-invariants.h model/raft/invariant-checker.h
  raft-key-value-store.h model/store/key-value-store.h
  raft-linearizability.h model/store/linearizability.h
  raft-message-check.h model/raft/message-check.h
  raft-operator.h study/scenario/raft-operator.h
  raft-stream-transport.h model/net/stream-transport.h
  raft-transport.h model/net/message-transport.h
  raft-wal.h model/raft/wal.h
  span-statistics.h model/detection/span-statistics.h
  two-window-detector.h model/detection/two-window-detector.h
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
