# SPDX-License-Identifier: MIT
# nc_try_libtorch(<variable>): why LibTorch cannot be used, or nothing. If it can, Torch_DIR is its place.
function(nc_try_libtorch obstacle)
  set(${obstacle} "" PARENT_SCOPE)
  if(DEFINED Torch_DIR) # ns-3 warns of each use of a variable that is not
    if(Torch_DIR STREQUAL NC_TRIED_LIBTORCH AND EXISTS "${Torch_DIR}")
      return()
    endif()
  endif()
  set(folder "${CMAKE_CURRENT_BINARY_DIR}/try-libtorch")
  file(REMOVE_RECURSE "${folder}")
  file(WRITE "${folder}/settings.cmake" "")
  set(places "PREFIX_PATH|LIBRARY_PATH|INCLUDE_PATH|INSTALL_PREFIX|SYSROOT")
  set(tools "CXX_COMPILER|CXX_FLAGS|SHARED_LINKER_FLAGS|MAKE_PROGRAM|TOOLCHAIN_FILE|CUDA_.*")
  get_cmake_property(names VARIABLES)
  list(FILTER names INCLUDE REGEX
       "^(CMAKE_(${places}|${tools})|Torch_(DIR|ROOT)|(CUDA|CUDNN|Protobuf_).*)$")
  foreach(name IN LISTS names)
    file(APPEND "${folder}/settings.cmake" "set(${name} [==[${${name}}]==] CACHE STRING \"\")\n")
  endforeach()
  execute_process(
    COMMAND "${CMAKE_COMMAND}" -G "${CMAKE_GENERATOR}" -C "${folder}/settings.cmake"
            -S "${CMAKE_CURRENT_FUNCTION_LIST_DIR}" -B "${folder}"
    RESULT_VARIABLE failed OUTPUT_QUIET ERROR_VARIABLE errors)
  if(failed)
    string(REGEX MATCH "CMake Error[^\n]*\n((  [^\n]*\n)*)" first_error "${errors}")
    string(REGEX REPLACE "[ \n]+" " " cause "${CMAKE_MATCH_1}")
    string(REGEX REPLACE "\\. .*" "" cause "${cause}") # the first sentence
    string(STRIP "${cause}" cause)
    if(NOT cause)
      set(cause "its CMake files fail")
    endif()
    set(${obstacle} "${cause}" PARENT_SCOPE)
    unset(Torch_DIR CACHE) # so that the remedy works in this build folder
    return()
  endif()
  execute_process(COMMAND "${CMAKE_COMMAND}" --build "${folder}"
                  RESULT_VARIABLE failed OUTPUT_FILE "${folder}/log" ERROR_FILE "${folder}/log")
  if(failed)
    set(${obstacle} "this compiler cannot build with it, see ${folder}/log" PARENT_SCOPE)
    unset(Torch_DIR CACHE)
    return()
  endif()
  load_cache("${folder}" READ_WITH_PREFIX tried_ Torch_DIR)
  set(Torch_DIR "${tried_Torch_DIR}" CACHE PATH "The folder with TorchConfig.cmake" FORCE)
  set(NC_TRIED_LIBTORCH "${tried_Torch_DIR}" CACHE INTERNAL "")
endfunction()
