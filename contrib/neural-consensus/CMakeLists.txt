# The ns-3 module, and programs/, what the programs are made of. What each folder is for and which may
# use which is drawn in doc/architecture.md and checked by scripts/check-layers.sh. Sources are found
# by folder; a header that users include stands in headers.cmake. A file whose name begins with
# neural-torch- includes LibTorch and goes into a library of its own, which is loaded only where a
# run uses lstm or TorchScript; neural-hdf5- includes HDF5, for programs that read the corpus.

if(COMMAND build_lib)
  include(libraries.cmake)
  # Where the user has chosen modules, ns-3 comes here only if this one is chosen, or needed by one.
  if(nc_missing_libraries AND (NS3_ENABLED_MODULES OR ns3rc_enabled_modules))
    message(FATAL_ERROR "neural-consensus needs ${nc_missing_libraries}")
  elseif(nc_missing_libraries)
    message(${HIGHLIGHTED_STATUS} "Skipping contrib/neural-consensus: it needs ${nc_missing_libraries}")
    return()
  endif()
endif()

# Paths are relative, as ns-3's build_lib() wants them.
macro(nc_glob variable)
  file(GLOB ${variable} CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" ${ARGN})
endmacro()

include(headers.cmake)
nc_glob(nc_sources model/*/*.cc model/*/*/*.cc helper/*.cc topology/*.cc)
list(FILTER nc_sources EXCLUDE REGEX "/neural-(torch|hdf5)-")
nc_glob(nc_torch_sources model/detector/*/neural-torch-*.cc)
nc_glob(nc_hdf5_sources model/detector/learning/neural-hdf5-*.cc)
nc_glob(nc_study_sources programs/*/*.cc programs/scenario/*/*.cc)
string(COMPARE EQUAL "${CMAKE_SYSTEM_NAME}" Linux nc_is_linux)
option(NC_REAL_SERVERS "Build what runs real servers, in namespaces of Linux" ${nc_is_linux})
if(NOT NC_REAL_SERVERS)
  list(FILTER nc_study_sources EXCLUDE REGEX "^programs/(real/|scenario/setup/real-cluster)")
endif()

# Through the link, to the checkout that the folder stands in.
get_filename_component(nc_folder "${CMAKE_CURRENT_SOURCE_DIR}" REALPATH)
get_filename_component(nc_repository "${nc_folder}/../.." ABSOLUTE)

include(shipped.cmake)
nc_link_shipped_folders()
include(unity.cmake)
if(NOT COMMAND build_lib)
  include(study.cmake)
  include(standalone.cmake)
  return()
endif()

# Inside an ns-3 tree. Its contrib/neural-consensus is a clone of the repository, or a link to this
# folder: then ns-3 reads the names of the modules below from this very file.
include(in-tree.cmake)
build_lib(
  LIBNAME neural-consensus
  SOURCE_FILES ${nc_sources} ${nc_study_sources}
  HEADER_FILES ${nc_headers}
  LIBRARIES_TO_LINK
    ${libcore}
    ${libnetwork}
    ${libinternet}
    ${libbridge}
    ${libpoint-to-point}
    ${libcsma}
    ${libtraffic-control}
    ${libflow-monitor}
    ${libmobility}
    ${libpropagation}
    ${libapplications}
    ${nc_optional_libraries}
    ${ZLIB_LIBRARIES}
    ${NC_UTF8PROC_LIBRARY}
    ${nc_study_libraries}
    ${CMAKE_DL_LIBS}
  TEST_SOURCES ${nc_test_suite}
)
nc_finish_in_tree()
