# SPDX-License-Identifier: MIT
# What runs on real hosts: the detectors as a library for any program, and watch-hosts. Neither needs
# ns-3 or LibTorch.
enable_language(ASM)
# The files of this folder wait for input and output. The detectors come as fully optimised objects.
add_compile_options($<$<CONFIG:Release>:-O1>)
# The simulator's allocator would load the system's C++ library beside the one that is linked in below.
string(REPLACE " -Wl,--no-as-needed ${NC_TCMALLOC}" "" CMAKE_EXE_LINKER_FLAGS "${CMAKE_EXE_LINKER_FLAGS}")

set(folder ../contrib/neural-consensus/model/detector/neural)
add_library(heartbeat-detector SHARED
  heartbeat-detector.cc built-in-model.S
  ${folder}/forecast-factory.cc ${folder}/holds.cc ${folder}/model-config.cc ${folder}/model-file.cc
  ${folder}/../features/neural-types.cc ${folder}/normaliser.cc ${folder}/shipped-file.cc
  $<TARGET_OBJECTS:nc-codec> $<TARGET_OBJECTS:nc-detection> $<TARGET_OBJECTS:nc-forecast>)
set_source_files_properties(built-in-model.S PROPERTIES
  COMPILE_DEFINITIONS "MODEL=\"${PROJECT_SOURCE_DIR}/models/core.ncm\""
  OBJECT_DEPENDS "${PROJECT_SOURCE_DIR}/models/core.ncm")
target_include_directories(heartbeat-detector
  PUBLIC "$<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}>" "$<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>"
  PRIVATE $<TARGET_PROPERTY:nc-detection,INTERFACE_INCLUDE_DIRECTORIES>)
target_link_libraries(heartbeat-detector
  PRIVATE nc-options Boost::headers ZLIB::ZLIB "${NC_UTF8PROC_LIBRARY}" ${CMAKE_DL_LIBS})
# Only the functions of the C interface are seen from outside.
set_target_properties(heartbeat-detector PROPERTIES
  SOVERSION 0.1 # of its C interface, since programs load it by this name
  PUBLIC_HEADER "${CMAKE_CURRENT_SOURCE_DIR}/heartbeat-detector.h")
target_link_options(heartbeat-detector PRIVATE
  "-Wl,--version-script=${CMAKE_CURRENT_SOURCE_DIR}/heartbeat-detector.map")

find_package(Threads REQUIRED)
add_library(nc-hosts STATIC
  addresses.cc message.cc metrics-server.cc outlet.cc packed-table.cc pulse.cc recorder.cc recording-files.cc
  session.cc watcher.cc watcher-routes.cc watcher-words.cc worker.cc)
set_target_properties(nc-hosts PROPERTIES UNITY_BUILD ${NC_UNITY} UNITY_BUILD_BATCH_SIZE 0)
target_include_directories(nc-hosts PUBLIC "${CMAKE_CURRENT_SOURCE_DIR}")
target_link_libraries(nc-hosts PUBLIC heartbeat-detector Boost::headers
  PRIVATE nc-codec nc-options OpenSSL::Crypto ZLIB::ZLIB Threads::Threads)
add_executable(watch-hosts watch-hosts.cc)
# Boost's shared library would bring a second C++ library into the process.
find_library(NC_STATIC_PROGRAM_OPTIONS libboost_program_options.a REQUIRED)
target_link_libraries(watch-hosts PRIVATE nc-hosts nc-codec "${NC_STATIC_PROGRAM_OPTIONS}" nc-options)
target_compile_definitions(watch-hosts PRIVATE NC_VERSION="${PROJECT_VERSION}")
if(NOT NC_SANITIZE AND NOT NC_FUZZERS) # their libraries come with the program
  # The hosts that are watched may have an older C++ library than the machine that builds.
  target_link_options(watch-hosts PRIVATE -static-libstdc++ -static-libgcc)
  target_link_options(heartbeat-detector PRIVATE -static-libstdc++ -static-libgcc -Wl,--no-undefined)
endif()
add_dependencies(programs watch-hosts)
list(APPEND nc_programs watch-hosts)
set(nc_programs ${nc_programs} PARENT_SCOPE)

enable_language(C)
add_executable(suspect-silence ../examples/suspect-silence.c)
target_link_libraries(suspect-silence PRIVATE heartbeat-detector)
target_compile_features(suspect-silence PRIVATE c_std_23)
