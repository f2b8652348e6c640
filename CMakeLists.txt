# Builds against an installed ns-3, or as a module of the ns-3 tree that this repository was cloned into.
if(COMMAND build_lib)
  # ns-3 searches this very text for the modules that this one needs: ${libcore} ${libnetwork}
  # ${libinternet} ${libbridge} ${libpoint-to-point} ${libcsma} ${libtraffic-control}
  # ${libflow-monitor} ${libmobility} ${libpropagation} ${libapplications}
  add_subdirectory(contrib/neural-consensus)
  return()
endif()
cmake_minimum_required(VERSION 4.4)
include(contrib/neural-consensus/version.cmake)
project(neural-consensus VERSION ${nc_version} LANGUAGES CXX)

option(NC_WERROR "Treat warnings as errors" OFF)
option(NC_TORCH "Build the neural part where LibTorch is found" ON)
option(NC_TESTS "Build the tests" ON)
option(NC_BENCHMARKS "Build the benchmarks where Google Benchmark is found" OFF)
option(NC_FUZZERS "Build the fuzz targets; needs clang" OFF)
set(NC_SANITIZE "" CACHE STRING "Sanitizers to compile with, e.g. address,undefined")

set(CMAKE_FIND_PACKAGE_TARGETS_GLOBAL TRUE) # for a project that takes this one as a part
list(APPEND CMAKE_MODULE_PATH "${CMAKE_CURRENT_SOURCE_DIR}/cmake")
find_package(ns3 3.37 REQUIRED
  COMPONENTS core network stats internet bridge point-to-point csma traffic-control flow-monitor
             mobility propagation spectrum antenna wifi applications
  OPTIONAL_COMPONENTS aodv dsr energy lr-wpan lte mesh olsr sixlowpan virtual-net-device) # for examples and tests alone

# nc_find_ns3_modules(<variable> <modules...>): their targets, or NOTFOUND if one is missing.
function(nc_find_ns3_modules variable)
  list(TRANSFORM ARGN PREPEND ns3:: OUTPUT_VARIABLE targets)
  set(${variable} "${targets}" PARENT_SCOPE)
  foreach(target IN LISTS targets)
    if(NOT TARGET ${target})
      set(${variable} NOTFOUND PARENT_SCOPE)
    endif()
  endforeach()
endfunction()

include(contrib/neural-consensus/libraries.cmake)
if(nc_missing_libraries)
  message(FATAL_ERROR "neural-consensus needs ${nc_missing_libraries}")
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # there are none, and the scan reads each file once more
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release)
endif()
include(GNUInstallDirs)
# Installed programs and libraries find each other wherever the prefix is moved.
set(CMAKE_INSTALL_RPATH "$ORIGIN" "$ORIGIN/../lib" "$ORIGIN/../${CMAKE_INSTALL_LIBDIR}")
set(CMAKE_INSTALL_RPATH_USE_LINK_PATH TRUE) # an ns-3 or LibTorch outside of the system's folders
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin")
set(CMAKE_LIBRARY_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/lib")
find_program(NC_CCACHE ccache)
if(NC_CCACHE)
  # One cache serves several checkouts. Without the sloppiness it leaves out what uses precompiled headers.
  set(CMAKE_CXX_COMPILER_LAUNCHER env "CCACHE_BASEDIR=${PROJECT_SOURCE_DIR}"
                                  CCACHE_SLOPPINESS=pch_defines,time_macros "${NC_CCACHE}")
endif()
find_program(NC_MOLD mold)
if(NC_MOLD)
  set(CMAKE_LINKER_TYPE MOLD)
endif()
# ns-3 allocates and frees several small objects for each packet and each hop: a fifth of the time of
# a scenario with the C library's allocator. Sanitizers bring their own.
find_library(NC_TCMALLOC tcmalloc_minimal)
if(NC_TCMALLOC AND NOT NC_SANITIZE AND NOT NC_FUZZERS)
  string(APPEND CMAKE_EXE_LINKER_FLAGS " -Wl,--no-as-needed ${NC_TCMALLOC}")
endif()

if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # The compiler collects its garbage less often: 7 % less time for 100 MB more. -O2 would save a fifth, but
  # simulations would take up to a fifth more instructions.
  add_compile_options(--param=ggc-min-heapsize=524288)
endif()

add_library(nc-options INTERFACE)
target_compile_options(nc-options INTERFACE -Wall -Wextra -Wpedantic)
if(NC_WERROR)
  target_compile_options(nc-options INTERFACE -Werror)
endif()
if(CMAKE_BUILD_TYPE STREQUAL "Debug")
  target_compile_definitions(nc-options INTERFACE NS3_ASSERT_ENABLE)
endif()
if(NC_SANITIZE)
  add_compile_options(-fsanitize=${NC_SANITIZE} -fno-sanitize-recover=all -fno-omit-frame-pointer)
  add_link_options(-fsanitize=${NC_SANITIZE})
endif()

add_subdirectory(contrib/neural-consensus)
if(NOT PROJECT_IS_TOP_LEVEL)
  return() # another project takes the module alone
endif()
add_subdirectory(scratch)
include(precompile-examples)
add_subdirectory(examples)
if(NC_REAL_SERVERS)
  add_subdirectory(contrib/neural-consensus/programs/real/slow-disk)
endif()
add_subdirectory(hosts)
include(install)
if(NC_TESTS)
  find_package(GTest QUIET)
  if(GTest_FOUND)
    enable_testing()
    add_subdirectory(test)
  else()
    message(STATUS "Tests left out, for want of GoogleTest: all")
  endif()
endif()
if(NC_BENCHMARKS)
  add_subdirectory(bench)
endif()
if(NC_FUZZERS)
  add_subdirectory(test/fuzz)
endif()
