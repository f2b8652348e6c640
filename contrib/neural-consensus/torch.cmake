# The library that holds all that includes LibTorch. It is loaded at run time, from the folder of the
# module's own library, and only where a run needs it.
#
# nc_add_torch_library(<the module's library> <further libraries...>)
# Sets NC_HAVE_TORCH.

set(NC_HAVE_TORCH FALSE)

# nc_use_torch(<program>): lets it include and link LibTorch as that library does.
function(nc_use_torch program)
  get_target_property(headers neural-consensus-torch INCLUDE_DIRECTORIES)
  get_target_property(libraries neural-consensus-torch LINK_LIBRARIES)
  get_target_property(standard neural-consensus-torch CXX_STANDARD)
  target_include_directories(${program} SYSTEM PRIVATE ${headers})
  target_link_libraries(${program} PRIVATE ${libraries})
  target_compile_options(${program} PRIVATE -O0 -g0) # its headers take long enough
  if(standard)
    set_target_properties(${program} PROPERTIES CXX_STANDARD ${standard})
  endif()
endfunction()

function(nc_add_torch_library module)
  if(NOT NC_TORCH)
    message(STATUS "LibTorch switched off: neural runs, but lstm does not, and no classes are trained")
    return()
  endif()
  set(CMAKE_FIND_PACKAGE_TARGETS_GLOBAL TRUE)
  find_package(Torch QUIET)
  if(NOT Torch_FOUND)
    message(STATUS "LibTorch not found: neural runs, but lstm does not, and no classes are trained")
    return()
  endif()
  message(STATUS "LibTorch ${Torch_VERSION}: the neural part is built")
  add_library(neural-consensus-torch SHARED ${nc_torch_sources})
  # conda-forge's package leaves the last folder to its own compiler.
  target_include_directories(neural-consensus-torch SYSTEM
    PRIVATE ${TORCH_INCLUDE_DIRS} "${TORCH_INSTALL_PREFIX}/include")
  target_link_libraries(neural-consensus-torch PRIVATE ${module} ${ARGN} ${TORCH_LIBRARIES})
  if(NC_UNITY AND NOT COMMAND build_lib) # in one unit, since LibTorch's headers take most of the time
    set_target_properties(neural-consensus-torch PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
  endif()
  # Debug information of torch headers costs more time than it is worth.
  target_compile_options(neural-consensus-torch PRIVATE -g0)
  if(Torch_VERSION VERSION_GREATER_EQUAL 2.14 AND CMAKE_CXX_STANDARD LESS 20)
    set_target_properties(neural-consensus-torch PROPERTIES CXX_STANDARD 20)
  endif()
  set(NC_HAVE_TORCH TRUE PARENT_SCOPE)
endfunction()
