# SPDX-License-Identifier: MIT
# Leaves a link that is right alone, since a running sweep takes a new link for a changed input.
function(nc_link target link)
  if(IS_SYMLINK "${link}")
    file(READ_SYMLINK "${link}" present)
    if(present STREQUAL target)
      return()
    endif()
  endif()
  file(CREATE_LINK "${target}" "${link}" SYMBOLIC)
endfunction()

# Links models and configurations beside the libraries of a build, where programs look for them
# (model/detector/neural/shipped-file.h). An installation has copies at the same place.
function(nc_link_shipped_folders)
  set(data "${CMAKE_LIBRARY_OUTPUT_DIRECTORY}/../share/neural-consensus")
  file(MAKE_DIRECTORY "${data}")
  foreach(folder IN ITEMS models configs examples wireshark)
    nc_link("${nc_repository}/${folder}" "${data}/${folder}")
  endforeach()
  nc_link("${nc_folder}/programs/report/page" "${data}/report")
  foreach(name IN ITEMS model_host.py model_inputs.py systems)
    nc_link("${nc_repository}/python/neural_consensus/${name}" "${data}/${name}")
  endforeach()
  nc_link_d3("${data}/d3")
endfunction()

# Links D3, with which reports draw, beside them: from Debian's package node-d3, or from npm.
function(nc_link_d3 folder)
  find_file(NC_D3 d3.min.js NO_DEFAULT_PATH
            PATHS /usr/share/nodejs/d3/dist "${nc_repository}/node_modules/d3/dist"
                  "${nc_repository}/build/d3/usr/share/nodejs/d3/dist"
                  /usr/local/lib/node_modules/d3/dist /usr/lib/node_modules/d3/dist)
  if(NOT NC_D3)
    message(STATUS "D3 not found: --report needs Debian's package node-d3, or npm's d3")
    return()
  endif()
  get_filename_component(dist "${NC_D3}" DIRECTORY)
  find_file(NC_D3_LICENCE NAMES copyright LICENSE NO_DEFAULT_PATH
            PATHS "${dist}/../../../doc/node-d3" "${dist}/..")
  file(MAKE_DIRECTORY "${folder}")
  nc_link("${NC_D3}" "${folder}/d3.min.js")
  nc_link("${NC_D3_LICENCE}" "${folder}/copyright")
endfunction()

# Writes the commit that is built beside them, at each build.
function(nc_note_commit)
  add_custom_target(nc-commit
    COMMAND ${CMAKE_COMMAND} "-DREPOSITORY=${nc_repository}"
            "-DFILE=${CMAKE_LIBRARY_OUTPUT_DIRECTORY}/../share/neural-consensus/commit"
            -P "${CMAKE_CURRENT_FUNCTION_LIST_DIR}/commit.cmake"
    COMMENT "" VERBATIM)
endfunction()

# Installs copies of what nc_link_shipped_folders() and nc_note_commit() put beside the libraries.
function(nc_install_shipped_files)
  get_filename_component(folder "${CMAKE_CURRENT_FUNCTION_LIST_DIR}" REALPATH)
  get_filename_component(repository "${folder}/../.." ABSOLUTE)
  set(data ${CMAKE_INSTALL_DATADIR}/neural-consensus)
  set(python "${repository}/python/neural_consensus")
  install(DIRECTORY "${repository}/models" "${repository}/configs" "${repository}/wireshark"
                    "${python}/systems"
          DESTINATION ${data} PATTERN __pycache__ EXCLUDE)
  install(FILES "${python}/model_host.py" "${python}/model_inputs.py"
                "${CMAKE_LIBRARY_OUTPUT_DIRECTORY}/../share/neural-consensus/commit"
          DESTINATION ${data})
  install(DIRECTORY "${folder}/programs/report/page/" DESTINATION ${data}/report)
  # Programs find the data of the examples as they find models.
  install(DIRECTORY "${repository}/examples" DESTINATION ${data}
          FILES_MATCHING PATTERN "*.csv.gz" PATTERN "*.rec*" PATTERN "a-model-in-python.py"
          PATTERN "phone-drives.md" PATTERN __pycache__ EXCLUDE)
  if(NC_D3)
    install(FILES "${NC_D3}" "${NC_D3_LICENCE}" DESTINATION ${data}/d3)
  endif()
endfunction()
