# SPDX-License-Identifier: MIT
# Another project that uses the module: installed, or from its source with -DNC_SOURCE=FOLDER.
cmake_minimum_required(VERSION 4.4)
project(consumer LANGUAGES CXX)

if(NC_BUILT) # a build of the module, whose objects save minutes
  set(CMAKE_CXX_COMPILER_LAUNCHER "${CMAKE_CURRENT_SOURCE_DIR}/reuse-objects.sh" "${NC_BUILT}")
  set(NC_CCACHE OFF)
endif()
if(NC_SOURCE)
  include(FetchContent)
  FetchContent_Declare(neural-consensus SOURCE_DIR "${NC_SOURCE}")
  FetchContent_MakeAvailable(neural-consensus)
else()
  find_package(neural-consensus QUIET COMPONENTS nonsense)
  if(neural-consensus_FOUND)
    message(FATAL_ERROR "find_package() finds a component that does not exist")
  endif()
  find_package(neural-consensus REQUIRED COMPONENTS study)
endif()

add_executable(consumer ../../examples/attaching-a-detector.cc)
target_link_libraries(consumer PRIVATE neural-consensus::neural-consensus)
target_precompile_headers(consumer PRIVATE <ns3/neural-consensus-module.h>) # all public headers

if(NOT NC_SOURCE) # which would compile the programs once more
  add_executable(own-detector ../../examples/a-detector-of-your-own.cc)
  target_link_libraries(own-detector PRIVATE neural-consensus::neural-consensus-study)
  add_executable(own-protocol ../../examples/a-protocol-of-your-own.cc) # as doc/how-to/own-protocol.md has it
  target_link_libraries(own-protocol PRIVATE neural-consensus::neural-consensus-study)
  add_dependencies(consumer own-detector own-protocol)
  find_package(neural-consensus QUIET COMPONENTS study libtorch)
  if(neural-consensus_FOUND) # as doc/how-to/own-model.md has it
    add_executable(own-model ../../examples/a-model-in-libtorch.cc)
    target_link_libraries(own-model PRIVATE neural-consensus::neural-consensus-study neural-consensus::libtorch)
    add_dependencies(consumer own-model)
  endif()
  find_package(neural-consensus QUIET COMPONENTS study lte) # a module of ns-3
  if(neural-consensus_FOUND)
    add_executable(on-lte ../../examples/servers-on-lte.cc)
    target_link_libraries(on-lte PRIVATE neural-consensus::neural-consensus-study ns3::lte)
    add_dependencies(consumer on-lte)
  endif()
endif()
