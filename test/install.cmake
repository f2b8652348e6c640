# SPDX-License-Identifier: MIT
# What `cmake --install` copies works by itself, from any folder.
set(installed "${PROJECT_BINARY_DIR}/installed")
add_test(NAME install.copy
         COMMAND ${CMAKE_COMMAND} --install "${PROJECT_BINARY_DIR}" --prefix "${installed}")
set_tests_properties(install.copy PROPERTIES FIXTURES_SETUP installed)

# A copy of the script that looks for other files stands for a build that lacks one.
add_test(NAME install.needs-all-programs
         COMMAND sh -c "sed 's|/bin/run-report|/bin/not-built|' cmake_install.cmake >unbuilt.cmake;
                        '${CMAKE_COMMAND}' -DCMAKE_INSTALL_PREFIX=unbuilt -P unbuilt.cmake"
         WORKING_DIRECTORY "${PROJECT_BINARY_DIR}")
set_tests_properties(install.needs-all-programs PROPERTIES
  PASS_REGULAR_EXPRESSION "Nothing is installed" FAIL_REGULAR_EXPRESSION "Installing")

set(model)
if(TARGET neural-consensus-torch)
  set(model models/core.ncm)
  add_test(NAME install.neural-detector
           COMMAND "${installed}/bin/consensus-scenario" --config=configs/scenarios/single-crash.ini
                   --detector=neural,lstm --duration=3s --quiet
           WORKING_DIRECTORY /)
  set_tests_properties(install.neural-detector PROPERTIES FIXTURES_REQUIRED installed)
endif()

if(python_tests)
  add_test(NAME install.tools
           COMMAND ${NC_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/python/run_tests.py" installed_tools)
  set_tests_properties(install.tools PROPERTIES
    FIXTURES_REQUIRED installed ENVIRONMENT "NC_INSTALLED=${installed}" COST 100)
endif()

# Other projects use the module, installed or as a part of them. The second takes the objects of this
# build, unless they need a sanitizer's library.
function(nc_test_consumer name build options)
  add_test(NAME install.${name}
           COMMAND ${CMAKE_CTEST_COMMAND} --build-and-test
                   "${CMAKE_CURRENT_SOURCE_DIR}/consumer" "${build}"
                   --build-generator ${CMAKE_GENERATOR} --build-target consumer
                   --build-options ${options}
                   --test-command consumer ${ARGN})
  set_tests_properties(install.${name} PROPERTIES
    PASS_REGULAR_EXPRESSION "server 1 suspects server 3" COST 100)
endfunction()
nc_test_consumer(find-package "${PROJECT_BINARY_DIR}/consumer/installed"
                 "-DCMAKE_PREFIX_PATH=${installed}" ${model})
set_tests_properties(install.find-package PROPERTIES FIXTURES_REQUIRED installed)
set(options -DNC_SOURCE=${PROJECT_SOURCE_DIR} -DCMAKE_BUILD_TYPE=None -DNC_UNITY=${NC_UNITY})
if(NOT NC_SANITIZE)
  list(APPEND options -DNC_BUILT=${PROJECT_BINARY_DIR})
endif()
nc_test_consumer(fetch-content "${PROJECT_BINARY_DIR}/consumer/source" "${options}")
