# Mirrors model/ and helper/. A folder here becomes one test program, nc-test-<folder>; every suite in
# it is a CTest test of its own.
find_package(GTest REQUIRED)
include(discover-suites.cmake)
include(unity.cmake)

# What runs a network. A build without LibTorch has none, and these are left out of it.
set(needs_torch "/(adaptation|neural-network|neural-reference|neural-streaming|training-program|training-bad-input)-test\\.cc$")

# What tests of one call of CTest make for each other (scenario/shared-run.h).
set(shared_runs "${CMAKE_BINARY_DIR}/shared-runs")
add_test(NAME scenario.shared-runs COMMAND ${CMAKE_COMMAND} -E rm -rf "${shared_runs}")
set_tests_properties(scenario.shared-runs PROPERTIES FIXTURES_SETUP shared-runs)

# nc_test(<folder> <libraries...>)
function(nc_test folder)
  file(GLOB sources CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.cc")
  if(NOT TARGET neural-consensus-torch)
    list(FILTER sources EXCLUDE REGEX "${needs_torch}")
  endif()
  if(NOT TARGET neural-consensus-hdf5)
    list(FILTER sources EXCLUDE REGEX "/neural-corpus-")
  endif()
  if(NOT sources)
    return()
  endif()
  add_executable(nc-test-${folder} ${sources})
  target_include_directories(nc-test-${folder} PRIVATE "${CMAKE_CURRENT_SOURCE_DIR}")
  target_link_libraries(nc-test-${folder} PRIVATE ${ARGN} GTest::gtest GTest::gtest_main)
  # A quarter less time to compile; what takes time in tests is in the libraries.
  target_compile_options(nc-test-${folder} PRIVATE $<$<CONFIG:Release>:-O1>)
  list(FILTER sources INCLUDE REGEX "-test\\.cc$")
  nc_unite(nc-test-${folder} ${sources})
  # GCC takes the fixtures of tests that are compiled together for those of a header.
  target_compile_options(nc-test-${folder} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
  # Events in a heap, as in consensus-scenario: in the same order as in ns-3's tree, but faster.
  set(environment "NS_GLOBAL_VALUE=SchedulerType=ns3::PriorityQueueScheduler")
  set(properties "TIMEOUT 900")
  if(folder STREQUAL scenario)
    set(environment "NC_SHARED_RUNS=${shared_runs}")
    string(APPEND properties " FIXTURES_REQUIRED shared-runs")
  endif()
  string(APPEND properties " ENVIRONMENT [==[${environment}]==]")
  nc_discover_suites(nc-test-${folder} ${folder} "${properties}")
endfunction()

if(COMMAND build_lib)
  # Inside an ns-3 tree there is but the module's one library.
  set(codec_library neural-consensus-study)
  set(store_library neural-consensus-study)
  set(raft_library neural-consensus-study)
  set(tendermint_library neural-consensus-study)
  set(detection_library neural-consensus-study)
  set(evidence_library neural-consensus-study)
  set(module_library neural-consensus-study)
  # ns-3 names programs after its version and build profile.
  set(nc_program_prefix "ns${NS3_VER}-")
  set(nc_program_suffix "${build_profile_suffix}")
else()
  set(codec_library nc-codec nc-options)
  set(store_library nc-store nc-options)
  set(raft_library nc-raft nc-options)
  set(tendermint_library nc-tendermint nc-options)
  set(detection_library nc-detection nc-options)
  set(evidence_library nc-evidence nc-options)
  set(module_library neural-consensus-study nc-options)
endif()
nc_test(codec ${codec_library})
nc_test(store ${store_library})
nc_test(raft ${raft_library})
# The same torments as in nc-test-raft, for thousands of seeds.
file(GLOB torment_sources CONFIGURE_DEPENDS raft/raft-cluster*.cc raft/raft-torment*.cc
                                            torment/raft-*.cc torment/torment-program.cc)
list(FILTER torment_sources EXCLUDE REGEX "-test\\.cc$")
add_executable(raft-torment ${torment_sources})
target_include_directories(raft-torment PRIVATE . raft)
target_link_libraries(raft-torment PRIVATE ${raft_library})
add_test(NAME raft.torment-program COMMAND raft-torment --first=1000 --seeds=20 --quiet)
# What other implementations of Tendermint did; doc/tendermint.md has the form of these files.
get_filename_component(logs ../../shared/data/itf ABSOLUTE)
if(NOT EXISTS "${logs}")
  set(logs "")
endif()
set(NC_TENDERMINT_LOGS "${logs}" CACHE PATH "Folder of logs that the core of Tendermint replays")
if(NOT NC_TENDERMINT_LOGS)
  message(STATUS "No NC_TENDERMINT_LOGS: the core of Tendermint replays only the logs in test/tendermint")
endif()
nc_test(tendermint ${tendermint_library} ${evidence_library} ZLIB::ZLIB)
target_compile_definitions(nc-test-tendermint PRIVATE
  $<$<BOOL:${NC_TENDERMINT_LOGS}>:NC_TENDERMINT_LOGS="${NC_TENDERMINT_LOGS}">
  NC_OWN_TENDERMINT_LOGS="${CMAKE_CURRENT_SOURCE_DIR}/tendermint/logs")
# The same torments and twins as in nc-test-tendermint, for thousands of seeds.
foreach(name IN ITEMS torment twins)
  file(GLOB sources CONFIGURE_DEPENDS tendermint/tendermint-network*.cc tendermint/tendermint-${name}*.cc)
  list(FILTER sources EXCLUDE REGEX "-test\\.cc$")
  add_executable(tendermint-${name} ${sources} torment/tendermint-${name}-program.cc
                                    torment/torment-program.cc)
  target_include_directories(tendermint-${name} PRIVATE . tendermint)
  target_link_libraries(tendermint-${name} PRIVATE ${tendermint_library} ${evidence_library})
  add_test(NAME tendermint.${name}-program COMMAND tendermint-${name} --first=1000 --seeds=20 --quiet)
endforeach()
nc_test(detection ${detection_library})
target_compile_definitions(nc-test-detection PRIVATE NC_MANUAL="${CMAKE_CURRENT_SOURCE_DIR}/../doc")
target_sources(nc-test-raft PRIVATE support/raft-allocation-count.cc)
target_sources(nc-test-detection PRIVATE support/raft-allocation-count.cc)
nc_test(evidence ${evidence_library})
file(GLOB folders RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" CONFIGURE_DEPENDS
     "${CMAKE_CURRENT_SOURCE_DIR}/*/*-test.cc")
list(TRANSFORM folders REPLACE "/.*" "")
list(REMOVE_DUPLICATES folders)
list(REMOVE_ITEM folders codec store raft tendermint detection evidence hosts)
if(TARGET nc-hosts)
  nc_test(hosts nc-hosts nc-options)
endif()
if(COMMAND build_lib AND NOT NC_HAVE_WIFI)
  message(STATUS "Without wifi the tests of the network are left out: some look into its devices")
  list(REMOVE_ITEM folders net topology)
endif()
foreach(folder IN LISTS folders)
  nc_test(${folder} ${module_library})
endforeach()
target_sources(nc-test-study PRIVATE support/raft-allocation-count.cc)
if(TARGET nc-test-neural AND TARGET neural-consensus-hdf5)
  # Shards with one thing wrong are written with HDF5 itself.
  nc_use_hdf5(nc-test-neural)
  target_include_directories(nc-test-neural SYSTEM PRIVATE "${NC_HDF5_INCLUDE_DIR}")
  target_link_libraries(nc-test-neural PRIVATE "${NC_HDF5_LIBRARY}")
endif()
# Whole programs are tested as a user calls them.
include(compatibility/programs.cmake)
foreach(target IN ITEMS nc-test-scenario nc-test-compatibility)
  target_compile_definitions(${target} PRIVATE
    NC_PROGRAMS="$<TARGET_FILE_DIR:consensus-scenario>"
    NC_PROGRAM_PREFIX="${nc_program_prefix}" NC_PROGRAM_SUFFIX="${nc_program_suffix}")
  add_dependencies(${target} check-history consensus-scenario election-trials replay-detectors
                   train-detector train-forecast adapt-detector evaluate-detector
                   a-detector-of-your-own)
  if(TARGET neural-consensus-torch)
    add_dependencies(${target} neural-consensus-torch)
  endif()
endforeach()
target_compile_definitions(nc-test-scenario PRIVATE
  NC_SCENARIOS="${CMAKE_CURRENT_SOURCE_DIR}/../configs/scenarios")
if(NC_HAVE_WIFI OR NOT COMMAND build_lib)
  target_compile_definitions(nc-test-scenario PRIVATE NC_HAVE_WIFI)
endif()
if(TARGET first-cluster)
  target_compile_definitions(nc-test-scenario PRIVATE
    NC_EXAMPLES="$<TARGET_FILE_DIR:first-cluster>")
  add_dependencies(nc-test-scenario first-cluster losing-the-leader attaching-a-detector
                   a-fault-of-your-own a-topology-of-your-own an-election-policy-of-your-own)
endif()
# What the workflow computes by itself, with the interpreter that runs it.
find_program(NC_PYTHON python3 HINTS /usr/bin)
if(NC_PYTHON)
  execute_process(COMMAND ${NC_PYTHON} -c "import h5py, lxml, networkx, pandas, sklearn"
                  RESULT_VARIABLE libraries_missing OUTPUT_QUIET ERROR_QUIET)
  if(libraries_missing)
    message(STATUS "Python without h5py, lxml, networkx, pandas or sklearn: the workflow is not tested")
  else()
    file(GLOB python_tests CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/workflow/*_test.py")
    if(NOT TARGET neural-consensus-torch)
      list(FILTER python_tests EXCLUDE REGEX "/(commands|own_model|verdicts)_test")
    endif()
    foreach(python_test IN LISTS python_tests)
      get_filename_component(name "${python_test}" NAME_WE)
      add_test(NAME workflow.${name} COMMAND ${NC_PYTHON} "${python_test}")
      set_tests_properties(workflow.${name} PROPERTIES
        ENVIRONMENT
        "PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR}/..;NC_PROGRAMS=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
    endforeach()
    set_tests_properties(workflow.real_servers_test workflow.watch_hosts_test PROPERTIES RUN_SERIAL TRUE) # in real time
  endif()
endif()
if(NOT COMMAND build_lib)
  include(install.cmake)
endif()
