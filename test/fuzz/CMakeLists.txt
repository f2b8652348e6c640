# Fuzz targets for libFuzzer: nc-fuzz-<name> for each fuzz-<name>.cc here (see scripts/fuzz.sh). What
# they look into is compiled again, with the fuzzer's counters and the sanitizers.
if(NOT CMAKE_CXX_COMPILER_ID MATCHES "Clang")
  message(FATAL_ERROR "NC_FUZZERS needs clang, which brings libFuzzer: cmake --preset fuzz")
endif()
set(module "${PROJECT_SOURCE_DIR}/contrib/neural-consensus")
set(sanitizers address,undefined)

add_library(nc-fuzz-options INTERFACE)
target_include_directories(nc-fuzz-options INTERFACE "${CMAKE_BINARY_DIR}/include" "${module}")
target_compile_options(nc-fuzz-options INTERFACE
  -fsanitize=fuzzer-no-link,${sanitizers} -fno-sanitize-recover=all -fno-omit-frame-pointer -O1
  -gline-tables-only)
target_link_libraries(nc-fuzz-options INTERFACE nc-options)

file(GLOB raft_sources CONFIGURE_DEPENDS "${module}/model/codec/*.cc"
     "${module}/model/consensus/store/*.cc" "${module}/model/consensus/raft/*.cc"
     "${module}/model/consensus/tendermint/*.cc" "${module}/model/consensus/evidence/*.cc")
add_library(nc-fuzz-raft STATIC ${raft_sources})
include("${module}/unity.cmake")
list(TRANSFORM nc_apart PREPEND "${module}/")
nc_unite(nc-fuzz-raft ${raft_sources})
target_link_libraries(nc-fuzz-raft PUBLIC nc-fuzz-options PRIVATE ZLIB::ZLIB "${NC_UTF8PROC_LIBRARY}")

file(GLOB swim_sources CONFIGURE_DEPENDS "${module}/model/detector/classical/swim-*.cc")
add_custom_target(nc-fuzzers)
foreach(name IN ITEMS raft-core raft-codecs wire-formats swim-core
                      tendermint-core tendermint-codecs host-messages)
  add_executable(nc-fuzz-${name} fuzz-${name}.cc)
  target_link_libraries(nc-fuzz-${name} PRIVATE nc-fuzz-raft)
  target_link_options(nc-fuzz-${name} PRIVATE -fsanitize=fuzzer,${sanitizers})
  add_dependencies(nc-fuzzers nc-fuzz-${name})
endforeach()

foreach(name IN ITEMS consensus/server/raft-header consensus/server/raft-client-header
                      consensus/server/locator-header detector/observer/heartbeat-header
                      detector/observer/swim-header)
  target_sources(nc-fuzz-wire-formats PRIVATE "${module}/model/${name}.cc")
endforeach()
target_sources(nc-fuzz-swim-core PRIVATE ${swim_sources})
target_sources(nc-fuzz-host-messages PRIVATE ../../hosts/message.cc ../../hosts/session.cc)
target_include_directories(nc-fuzz-host-messages PRIVATE ../../hosts)
target_link_libraries(nc-fuzz-host-messages PRIVATE OpenSSL::Crypto)
target_link_libraries(nc-fuzz-wire-formats PRIVATE ns3::network ns3::core)
