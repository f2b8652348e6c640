# The module against an installed ns-3 (see the top CMakeLists.txt).

# ns-3 flattens the headers of a module into ns3/; this offers the same spelling.
set(nc_include_dir "${PROJECT_BINARY_DIR}/include")
set(module_header "// All public headers of the module.\n")
foreach(header IN LISTS nc_headers)
  get_filename_component(name "${header}" NAME)
  file(RELATIVE_PATH path "${nc_include_dir}/ns3" "${CMAKE_CURRENT_SOURCE_DIR}/${header}")
  file(CONFIGURE OUTPUT "${nc_include_dir}/ns3/${name}" CONTENT "#include \"${path}\"\n" @ONLY)
  string(APPEND module_header "#include \"ns3/${name}\"\n")
endforeach()
file(CONFIGURE OUTPUT "${nc_include_dir}/ns3/neural-consensus-module.h" CONTENT "${module_header}"
     @ONLY)

set(nc_ns3_targets)
foreach(module IN ITEMS core network stats internet bridge point-to-point csma traffic-control
                        flow-monitor mobility propagation applications wifi)
  list(APPEND nc_ns3_targets ns3::${module})
endforeach()
set(nc_definitions NC_VERSION="${PROJECT_VERSION}" NC_NS3_VERSION="${ns3_VERSION}" NC_HAVE_WIFI)

# Nobody replaces the library's functions from outside, so calls between them may be direct or inlined.
add_compile_options(-fno-semantic-interposition)

# A library for each pure folder, so that its tests and benchmarks link nothing else. The module takes
# its objects, which are compiled without ns-3 within reach.
set(nc_pure_objects)
foreach(folder IN ITEMS codec consensus/store consensus/raft consensus/tendermint detector/classical
                        environment/stalls detector/forecast consensus/evidence)
  get_filename_component(name ${folder} NAME)
  string(REPLACE classical detection name ${name}) # as its namespace
  set(folder_sources ${nc_sources})
  list(FILTER folder_sources INCLUDE REGEX "^model/${folder}/")
  list(REMOVE_ITEM nc_sources ${folder_sources})
  add_library(nc-${name} STATIC ${folder_sources})
  target_include_directories(nc-${name}
    PUBLIC "${nc_include_dir}" "${CMAKE_CURRENT_SOURCE_DIR}")
  target_link_libraries(nc-${name} PRIVATE nc-options)
  nc_unite(nc-${name} ${folder_sources})
  list(APPEND nc_pure_objects $<TARGET_OBJECTS:nc-${name}>)
endforeach()
target_link_libraries(nc-codec
  PRIVATE Boost::headers # the CRC of records on stable storage
          ZLIB::ZLIB     # for files that gzip compressed
          "${NC_UTF8PROC_LIBRARY}")
target_link_libraries(nc-store PUBLIC nc-codec)
target_link_libraries(nc-detection PUBLIC nc-codec)
target_link_libraries(nc-stalls PUBLIC nc-codec)
target_link_libraries(nc-forecast PUBLIC nc-detection)
target_link_libraries(nc-raft PUBLIC nc-store)
target_link_libraries(nc-tendermint PUBLIC nc-codec)
target_link_libraries(nc-evidence PUBLIC nc-raft nc-tendermint)

add_library(neural-consensus SHARED ${nc_sources} ${nc_pure_objects})
nc_unite(neural-consensus ${nc_sources})
nc_read_headers_once(neural-consensus)
target_include_directories(neural-consensus
  PUBLIC "$<BUILD_INTERFACE:${nc_include_dir}>" "$<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>"
  PRIVATE "${CMAKE_CURRENT_SOURCE_DIR}")
target_compile_definitions(neural-consensus PRIVATE ${nc_definitions})
target_link_libraries(neural-consensus PUBLIC ${nc_ns3_targets}
  PRIVATE nc-options ZLIB::ZLIB "${NC_UTF8PROC_LIBRARY}" ${CMAKE_DL_LIBS})
target_link_options(neural-consensus PRIVATE -Wl,-Bsymbolic-functions)
target_compile_features(neural-consensus INTERFACE cxx_std_23)
# Programs that were linked with another minor version say so when they start.
set(nc_soversion ${PROJECT_VERSION_MAJOR}.${PROJECT_VERSION_MINOR})
list(TRANSFORM nc_headers PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/" OUTPUT_VARIABLE public_headers)
set_target_properties(neural-consensus PROPERTIES
  PUBLIC_HEADER "${public_headers};${nc_include_dir}/ns3/neural-consensus-module.h"
  SOVERSION ${nc_soversion})
nc_add_study_library(neural-consensus nc-options)

include(torch.cmake)
nc_add_torch_library(neural-consensus nc-options)
include(hdf5.cmake)
nc_add_hdf5_library(neural-consensus nc-options)

# As an installation names them.
foreach(target IN ITEMS neural-consensus neural-consensus-hdf5 neural-consensus-study)
  if(TARGET ${target})
    add_library(neural-consensus::${target} ALIAS ${target})
  endif()
endforeach()
set(NC_HAVE_TORCH ${NC_HAVE_TORCH} PARENT_SCOPE)
