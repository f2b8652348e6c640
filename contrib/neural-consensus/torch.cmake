# The library that holds all that includes LibTorch. It is loaded at run time, from the folder of the
# module's own library, and only where a run needs it.
#
# nc_add_torch_library(<the module's library> <further libraries...>)
# Sets NC_HAVE_TORCH.

set(NC_HAVE_TORCH FALSE)
include("${CMAKE_CURRENT_LIST_DIR}/libtorch/try.cmake")

# nc_use_torch(<program>): lets it include and link LibTorch as that library does.
function(nc_use_torch program)
  target_link_libraries(${program} PRIVATE neural-consensus::libtorch)
  target_compile_options(${program} PRIVATE -O0 -g0) # its headers take long enough
endfunction()

function(nc_add_torch_library module)
  if(NOT NC_TORCH)
    message(STATUS "LibTorch switched off: neural runs, but lstm does not, and no classes are trained")
    return()
  endif()
  nc_try_libtorch(obstacle)
  if(obstacle)
    message(STATUS "LibTorch is left out: ${obstacle}. So neural runs, but lstm does not, and no classes are "
                   "trained. To get it, run: micromamba create -p ~/libtorch -c conda-forge 'libtorch=*=cpu*', "
                   "and build again with CMAKE_PREFIX_PATH=~/libtorch")
    return()
  endif()
  get_directory_property(earlier IMPORTED_TARGETS)
  find_package(Torch REQUIRED QUIET)
  get_directory_property(imported IMPORTED_TARGETS)
  foreach(target IN LISTS imported)
    if(NOT target IN_LIST earlier) # programs in other folders link them, too
      set_target_properties(${target} PROPERTIES IMPORTED_GLOBAL TRUE)
    endif()
  endforeach()
  include("${CMAKE_CURRENT_FUNCTION_LIST_DIR}/libtorch/libtorch-target.cmake")
  message(STATUS "LibTorch ${Torch_VERSION}: the neural part is built")
  add_library(neural-consensus-torch SHARED ${nc_torch_sources})
  target_include_directories(neural-consensus-torch PRIVATE "${CMAKE_CURRENT_SOURCE_DIR}")
  target_link_libraries(neural-consensus-torch PRIVATE ${module} ${ARGN} neural-consensus::libtorch)
  # If the C++ library beside conda-forge's LibTorch is newer than the compiler's, all programs that use the
  # module have to load that one: ours, those of an ns-3 tree, and those that use an installation.
  get_filename_component(folder "${TORCH_LIBRARY}" DIRECTORY)
  find_file(own libstdc++.so.6 PATHS ${CMAKE_CXX_IMPLICIT_LINK_DIRECTORIES} NO_DEFAULT_PATH NO_CACHE)
  set(beside "${folder}/libstdc++.so.6")
  foreach(library IN ITEMS own beside)
    get_filename_component(file "${${library}}" REALPATH)
    string(REGEX MATCH "[0-9][0-9.]*$" ${library}_version "${file}")
  endforeach()
  if(EXISTS "${beside}" AND beside_version VERSION_GREATER own_version)
    set_property(TARGET ${module} APPEND PROPERTY INTERFACE_LINK_OPTIONS "LINKER:-rpath,${folder}")
  endif()
  if(NC_UNITY) # in one unit, since LibTorch's headers take most of the time
    set_target_properties(neural-consensus-torch PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
  endif()
  # Debug information of torch headers costs more time than it is worth.
  target_compile_options(neural-consensus-torch PRIVATE -g0)
  set(NC_HAVE_TORCH TRUE PARENT_SCOPE)
endfunction()
