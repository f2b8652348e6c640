# Compiles the sources of a folder together, which takes a third of the time: most of it goes into
# headers. Files that use a name of their own twice in a folder stay apart; a build that says
# "redefinition" asks for another line here. NC_UNITY=OFF compiles each file by itself, which is
# quicker where one file has changed.
option(NC_UNITY "Compile the sources of a folder together" ON)

set(nc_apart
  helper/neural-failure-detector-helper.cc
  model/faults/byzantine/tendermint-second-story.cc
  model/faults/byzantine/tendermint-twin-behaviour.cc
  model/consensus/evidence/evidence-seal.cc
  model/consensus/evidence/evidence-statement.cc
  model/faults/degradation-resource.cc
  model/faults/fault-draw.cc
  model/environment/net/netem-queue-disc.cc
  model/consensus/server/raft-client-application.cc
  model/consensus/server/tendermint-storage.cc
  model/consensus/tendermint/tendermint-core.cc
  model/detector/observer/cluster-diagnosis.cc
  model/detector/observer/failure-detector-bank.cc
  model/detector/observer/heartbeat-monitor.cc
  model/detector/observer/neural-failure-detector.cc
  model/detector/observer/swim-application.cc
  programs/replay/recording-replay.cc
  programs/replay/replay-report.cc
  topology/from-file.cc)

# nc_read_headers_once(<target>): precompiles what most files of a library include. In a tree, ns-3
# decides on precompiled headers, and turns them off for compilers that have bugs with them.
function(nc_read_headers_once target)
  if(NC_UNITY AND NOT COMMAND build_lib)
    target_precompile_headers(${target} PRIVATE
      <algorithm> <chrono> <filesystem> <fstream> <functional> <map> <optional> <set> <sstream>
      <ns3/application.h> <ns3/log.h> <ns3/node-container.h> <ns3/packet.h>
      <ns3/random-variable-stream.h> <ns3/simulator.h> <ns3/socket.h>)
  endif()
endfunction()

# nc_unite(<target> <sources...>)
function(nc_unite target)
  if(NOT NC_UNITY)
    return()
  endif()
  foreach(source IN LISTS ARGN)
    # The two protocols have the same words for many things.
    string(REGEX MATCH "/(raft|tendermint)-" protocol "${source}")
    get_filename_component(folder "${source}" DIRECTORY)
    string(MAKE_C_IDENTIFIER "${folder}${protocol}" group)
    if(NOT source IN_LIST nc_apart)
      set_source_files_properties("${source}" PROPERTIES UNITY_GROUP ${group})
    endif()
  endforeach()
  set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
endfunction()
