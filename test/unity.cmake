# Tests are compiled a folder at a time, as the module is (contrib/neural-consensus/unity.cmake). Each unit
# costs two seconds before its first test. A file whose helpers have the same names as those of another file
# goes into the folder's second or third unit, or stays apart. Files without tests go into the second unit.
set(nc_second_unit
  codec/input-file-test.cc
  detector/classical/swim-statement-test.cc
  faults/byzantine-twin-packets-test.cc
  faults/fault-byzantine-packets-test.cc
  faults/fault-cascade-packets-test.cc
  faults/fault-evidence-test.cc
  faults/fault-gradual-packets-test.cc
  faults/fault-kinds-packets-test.cc
  faults/fault-packets-test.cc
  faults/fault-partition-packets-test.cc
  faults/fault-pause-test.cc
  detector/neural/adaptation-test.cc
  detector/neural/neural-oracle-test.cc
  consensus/raft/raft-health-test.cc
  consensus/raft/raft-hostile-test.cc
  consensus/raft/raft-memory-test.cc
  consensus/raft/raft-partition-test.cc
  consensus/raft/raft-pipeline-test.cc
  consensus/raft/raft-vote-rules-test.cc
  programs/scenario/scenario-bad-input-test.cc
  programs/scenario/scenario-gossip-test.cc
  programs/scenario/scenario-qos-test.cc
  programs/scenario/scenario-swim-test.cc
  consensus/server/raft-header-test.cc
  consensus/server/raft-storage-test.cc
  consensus/store/linearizability-test.cc
  programs/gossip-crashes-test.cc
  programs/program-test.cc
  programs/replay-hostile-test.cc
  consensus/tendermint/tendermint-codec-test.cc
  consensus/tendermint/tendermint-evidence-test.cc
  topology/topology-file-test.cc
  detector/observer/heartbeat-header-test.cc)
set(nc_third_unit
  faults/degradation-process-test.cc
  faults/fault-degradation-labels-test.cc
  faults/fault-oracle-test.cc
  detector/neural/row-lanes-test.cc
  consensus/raft/raft-membership-test.cc
  consensus/raft/raft-persistence-test.cc
  consensus/raft/raft-read-test.cc
  consensus/raft/raft-suspicion-test.cc
  programs/run-folder-test.cc
  detector/observer/heartbeat-suspicions-test.cc)
set(nc_apart
  consensus/raft/raft-stall-test.cc
  programs/scenario/named-originals.cc
  consensus/server/tendermint-app-cluster.cc)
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
