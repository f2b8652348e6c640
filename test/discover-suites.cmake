# nc_discover_suites(<target> <prefix> <properties...>): a CTest test for each GoogleTest suite of a
# program, called <prefix>.<suite>. One process runs all tests of a suite: with one for each test,
# half of the time went into starting ns-3. Also the script that the build runs to list the suites.

if(NOT CMAKE_SCRIPT_MODE_FILE)
  function(nc_discover_suites target prefix)
    set(list "${CMAKE_CURRENT_BINARY_DIR}/${target}-suites.cmake")
    add_custom_command(TARGET ${target} POST_BUILD
      COMMAND ${CMAKE_COMMAND} -D "program=$<TARGET_FILE:${target}>" -D "prefix=${prefix}"
              -D "list=${list}" -D "properties=${ARGN}" -P "${CMAKE_CURRENT_FUNCTION_LIST_FILE}"
      BYPRODUCTS "${list}" VERBATIM)
    set_property(TARGET ${target} APPEND PROPERTY LINK_DEPENDS "${CMAKE_CURRENT_FUNCTION_LIST_DIR}/extensive.cmake")
    file(WRITE "${CMAKE_CURRENT_BINARY_DIR}/${target}-include.cmake"
         "if(EXISTS \"${list}\")\n  include(\"${list}\")\nelse()\n"
         "  add_test(${prefix}.${target}-is-not-built ${target}-is-not-built)\nendif()\n")
    set_property(DIRECTORY APPEND PROPERTY
                 TEST_INCLUDE_FILES "${CMAKE_CURRENT_BINARY_DIR}/${target}-include.cmake")
  endfunction()
  return()
endif()

cmake_minimum_required(VERSION 4.4)
include("${CMAKE_CURRENT_LIST_DIR}/extensive.cmake")

# nc_list_test(<name> <filter> <further properties>)
macro(nc_list_test name filter more)
  string(APPEND text "add_test([==[${name}]==] [==[${program}]==] [==[--gtest_filter=${filter}]==])\n"
                     "set_tests_properties([==[${name}]==] PROPERTIES ${properties} ${more})\n")
endmacro()

execute_process(COMMAND "${program}" --gtest_list_tests OUTPUT_VARIABLE tests RESULT_VARIABLE failed)
if(failed)
  message(FATAL_ERROR "${program} --gtest_list_tests: ${failed}")
endif()
set(text "")
string(REPLACE ";" " " tests "${tests}")
string(REGEX MATCHALL "(^|\n)[^ \n]+\\.(\n|  #)" suites "${tests}")
foreach(suite IN LISTS suites)
  string(REGEX REPLACE "^\n?([^ \n]+)\\..*" "\\1" suite "${suite}")
  set(test "${prefix}.${suite}")
  nc_extensive_cases(cases ${test})
  if(test IN_LIST nc_extensive)
    nc_list_test(${test} "${suite}.*" "LABELS all")
  elseif(cases)
    list(TRANSFORM cases PREPEND "${suite}.")
    list(JOIN cases ":" cases)
    nc_list_test(${test} "${suite}.*-${cases}" "")
    nc_list_test(${test}.extensive "${cases}" "LABELS all FAIL_REGULAR_EXPRESSION [=[Running 0 tests]=]")
  else()
    nc_list_test(${test} "${suite}.*" "")
  endif()
endforeach()
file(WRITE "${list}" "${text}")
