# SPDX-License-Identifier: MIT
# Reads GoogleTest and the common headers of ns-3 once instead of for each file of tests. NC_UNITY=OFF
# does without, so that clang-tidy notices a missing #include.

# nc_precompile(<target> <libraries...>)
function(nc_precompile target)
  if(NOT NC_UNITY OR COMMAND build_lib)
    return()
  endif()
  set(kind pure)
  set(headers gtest/gtest.h algorithm chrono filesystem fstream functional map optional random set)
  if(neural-consensus-study IN_LIST ARGN)
    set(kind simulated)
    list(APPEND headers ns3/application-container.h ns3/node-container.h ns3/packet.h ns3/queue-disc.h
                        ns3/random-variable-stream.h ns3/simulator.h ns3/socket.h)
  endif()
  if(NOT TARGET nc-headers-${kind})
    set(empty "${CMAKE_CURRENT_BINARY_DIR}/empty.cc")
    file(CONFIGURE OUTPUT "${empty}" CONTENT "")
    add_library(nc-headers-${kind} OBJECT "${empty}")
    # As the tests are compiled: PIE, and with the same definitions.
    set_target_properties(nc-headers-${kind} PROPERTIES POSITION_INDEPENDENT_CODE OFF)
    target_compile_options(nc-headers-${kind} PRIVATE -fPIE ${nc_test_optimisation})
    target_link_libraries(nc-headers-${kind} PRIVATE GTest::gtest nc-options
                          $<$<STREQUAL:${kind},simulated>:ns3::network>)
    list(TRANSFORM headers REPLACE ".+" "<\\0>")
    target_precompile_headers(nc-headers-${kind} PRIVATE ${headers})
  endif()
  target_precompile_headers(${target} REUSE_FROM nc-headers-${kind})
endfunction()
