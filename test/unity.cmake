# Tests are compiled a folder at a time, as the module is (contrib/neural-consensus/unity.cmake). Each unit
# costs two seconds before its first test. A file whose helpers have the same names as those of another file
# goes into the folder's second or third unit, or stays apart. Files without tests go into the second unit.
set(nc_second_unit
  codec/input-file-test.cc
  compatibility/examples-test.cc
  detection/swim-statement-test.cc
  faults/byzantine-twin-packets-test.cc
  faults/fault-byzantine-packets-test.cc
  faults/fault-cascade-packets-test.cc
  faults/fault-evidence-test.cc
  faults/fault-gradual-packets-test.cc
  faults/fault-kinds-packets-test.cc
  faults/fault-packets-test.cc
  faults/fault-partition-packets-test.cc
  faults/fault-pause-test.cc
  neural/adaptation-test.cc
  neural/neural-oracle-test.cc
  raft/raft-health-test.cc
  raft/raft-hostile-test.cc
  raft/raft-memory-test.cc
  raft/raft-partition-test.cc
  raft/raft-pipeline-test.cc
  raft/raft-vote-rules-test.cc
  scenario/scenario-bad-input-test.cc
  scenario/scenario-gossip-test.cc
  scenario/scenario-qos-test.cc
  scenario/scenario-swim-test.cc
  server/raft-header-test.cc
  server/raft-storage-test.cc
  store/linearizability-test.cc
  study/gossip-crashes-test.cc
  study/program-test.cc
  study/replay-hostile-test.cc
  tendermint/tendermint-codec-test.cc
  tendermint/tendermint-evidence-test.cc
  topology/topology-file-test.cc
  watch/heartbeat-header-test.cc)
set(nc_third_unit
  faults/degradation-process-test.cc
  faults/fault-degradation-labels-test.cc
  faults/fault-oracle-test.cc
  neural/row-lanes-test.cc
  raft/raft-membership-test.cc
  raft/raft-persistence-test.cc
  raft/raft-read-test.cc
  raft/raft-suspicion-test.cc
  study/run-folder-test.cc
  watch/heartbeat-suspicions-test.cc)
set(nc_apart
  raft/raft-stall-test.cc
  scenario/named-originals.cc
  server/tendermint-app-cluster.cc)
list(TRANSFORM nc_apart PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/")

# nc_unite_tests(<target> <sources...>)
function(nc_unite_tests target)
  nc_unite(${target} ${ARGN})
  list(REMOVE_ITEM ARGN ${nc_apart})
  foreach(source IN LISTS ARGN)
    file(RELATIVE_PATH name "${CMAKE_CURRENT_SOURCE_DIR}" "${source}")
    if(name IN_LIST nc_third_unit)
      set_source_files_properties("${source}" PROPERTIES UNITY_GROUP third)
    elseif(name IN_LIST nc_second_unit OR NOT name MATCHES "-test\\.cc$")
      set_source_files_properties("${source}" PROPERTIES UNITY_GROUP second)
    endif()
  endforeach()
endfunction()
