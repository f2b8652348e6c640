# SPDX-License-Identifier: MIT
# What `cmake --install build` copies, and the Debian packages that `cpack` makes of it in build/. What
# runs on real hosts has a package of its own, since servers need neither ns-3 nor LibTorch.

# Says at once what is not built, before anything is copied.
find_program(NC_HELP2MAN help2man)
set(built_files)
set(disk_program)
if(TARGET neural-consensus-disk)
  set(disk_program neural-consensus-disk)
endif()
foreach(target IN LISTS nc_programs disk_program ITEMS heartbeat-detector)
  list(APPEND built_files "$<TARGET_FILE:${target}>")
endforeach()
if(NC_HELP2MAN)
  list(TRANSFORM nc_programs REPLACE ".+" "${PROJECT_BINARY_DIR}/man/\\0.1.gz" OUTPUT_VARIABLE pages)
  list(APPEND built_files ${pages})
  unset(pages)
endif()
install(CODE "set(built_files [[${built_files}]])")
install(CODE [[
foreach(file IN LISTS built_files)
  if(NOT EXISTS "${file}")
    message(FATAL_ERROR "Nothing is installed, since not all is built. First run: scripts/build.sh programs")
  endif()
endforeach()]])

set(hosts_programs watch-hosts)
set(other_programs ${nc_programs})
list(REMOVE_ITEM other_programs ${hosts_programs})
install(TARGETS ${other_programs} ${disk_program})
install(TARGETS ${hosts_programs} heartbeat-detector COMPONENT watch-hosts
        PUBLIC_HEADER DESTINATION ${CMAKE_INSTALL_INCLUDEDIR} COMPONENT watch-hosts)
install(FILES hosts/watch-hosts.service DESTINATION lib/systemd/system COMPONENT watch-hosts)
install(TARGETS neural-consensus EXPORT neural-consensus-targets
        PUBLIC_HEADER DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/ns3)
install(TARGETS neural-consensus-study EXPORT neural-consensus-study-targets)
if(TARGET neural-consensus-torch)
  set(plugins ${CMAKE_INSTALL_LIBDIR}/neural-consensus) # programs load it, and none links it
  set_target_properties(neural-consensus-torch PROPERTIES
    INSTALL_RPATH "$ORIGIN;$ORIGIN/.." SOVERSION "${PROJECT_VERSION_MAJOR}.${PROJECT_VERSION_MINOR}")
  install(TARGETS neural-consensus-torch DESTINATION ${plugins})
endif()
if(TARGET neural-consensus-hdf5)
  install(TARGETS neural-consensus-hdf5 EXPORT neural-consensus-targets)
endif()
# The path of an installation lacks the libraries that are inside the checkout.
string(REPLACE ":" ";" prefixes "$ENV{CMAKE_PREFIX_PATH}")
set(inner_libraries)
foreach(prefix IN LISTS prefixes CMAKE_PREFIX_PATH)
  cmake_path(IS_PREFIX PROJECT_SOURCE_DIR "${prefix}" NORMALIZE is_inside)
  if(is_inside)
    list(APPEND inner_libraries "${prefix}/lib")
  endif()
endforeach()
# To rewrite a search path at the installation, CMake pads it with empty entries, which mean the working directory.
foreach(target IN LISTS nc_programs disk_program ITEMS heartbeat-detector neural-consensus neural-consensus-torch
                                                      neural-consensus-hdf5)
  if(TARGET ${target})
    set_target_properties(${target} PROPERTIES BUILD_WITH_INSTALL_RPATH TRUE)
    set_property(TARGET ${target} APPEND PROPERTY INSTALL_RPATH ${inner_libraries})
  endif()
endforeach()
nc_install_shipped_files()
# Debian's Python looks there below /usr; elsewhere the command finds the package by itself.
install(DIRECTORY python/neural_consensus DESTINATION lib/python3/dist-packages PATTERN __pycache__ EXCLUDE)
install(PROGRAMS scripts/neural-consensus TYPE BIN)
# Where Wireshark looks for plugins by itself; on Debian that is below a folder for the architecture.
install(FILES wireshark/neural-consensus.lua
        DESTINATION lib/${CMAKE_LIBRARY_ARCHITECTURE}/wireshark/plugins)
# Beside its own licences, the file has that of the D3 that is installed: they differ by version.
file(READ cmake/copyright copyright)
if(NC_D3)
  file(READ "${NC_D3_LICENCE}" licence)
  string(STRIP "${licence}" licence)
  string(REGEX REPLACE "\n[ \t\n]*\n" "\n.\n" licence "${licence}") # as the format has empty lines
  string(REPLACE "\n" "\n " licence "${licence}")
  string(APPEND copyright "\nFiles: d3/*\nCopyright: Mike Bostock\nLicense: D3\n ${licence}\n")
endif()
file(WRITE "${PROJECT_BINARY_DIR}/copyright" "${copyright}")
install(FILES README.md CHANGES.md CITATION.cff CONTRIBUTING.md LICENSE LICENSES/Apache-2.0.txt
              "${PROJECT_BINARY_DIR}/copyright"
        DESTINATION ${CMAKE_INSTALL_DOCDIR})
install(DIRECTORY doc examples DESTINATION ${CMAKE_INSTALL_DOCDIR} USE_SOURCE_PERMISSIONS
        PATTERN html EXCLUDE PATTERN __pycache__ EXCLUDE)
# All else that the manual links to, at the same place as in the repository.
file(GLOB pages CONFIGURE_DEPENDS RELATIVE "${PROJECT_SOURCE_DIR}" doc/*.md doc/*/*.md)
foreach(page IN LISTS pages)
  file(READ "${page}" text)
  string(REGEX MATCHALL "\\(\\.\\./[A-Za-z0-9_./-]+" links "${text}")
  foreach(link IN LISTS links)
    string(REPLACE "(" "${page}/../" path "${link}")
    cmake_path(NORMAL_PATH path)
    list(APPEND linked "${path}")
  endforeach()
endforeach()
list(FILTER linked EXCLUDE REGEX "^doc/")
list(REMOVE_DUPLICATES linked)
foreach(path IN LISTS linked)
  get_filename_component(folder "${CMAKE_INSTALL_DOCDIR}/${path}" DIRECTORY)
  if(IS_DIRECTORY "${PROJECT_SOURCE_DIR}/${path}")
    install(DIRECTORY "${path}" DESTINATION "${folder}")
  elseif(NOT path MATCHES "^examples/")
    install(FILES "${path}" DESTINATION "${folder}")
  endif()
endforeach()
install(FILES "${PROJECT_BINARY_DIR}/copyright" DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/watch-hosts
        COMPONENT watch-hosts)

# For find_package(neural-consensus) in other projects.
include(CMakePackageConfigHelpers)
set(package ${CMAKE_INSTALL_LIBDIR}/cmake/neural-consensus)
set(version_file "${PROJECT_BINARY_DIR}/neural-consensus-config-version.cmake")
write_basic_package_version_file("${version_file}" COMPATIBILITY SameMinorVersion)
set(config_file "${PROJECT_BINARY_DIR}/neural-consensus-config.cmake")
configure_package_config_file(cmake/neural-consensus-config.cmake.in "${config_file}"
                              INSTALL_DESTINATION ${package} NO_SET_AND_CHECK_MACRO)
install(FILES "${config_file}" cmake/Findns3.cmake "${version_file}"
              contrib/neural-consensus/libtorch/libtorch-target.cmake DESTINATION ${package})
install(EXPORT neural-consensus-targets NAMESPACE neural-consensus:: DESTINATION ${package})
install(EXPORT neural-consensus-study-targets NAMESPACE neural-consensus:: DESTINATION ${package})

# What man -k says of the programs.
set(about_adapt-detector "adapt a neural failure detector to other networks")
set(about_check-history "check whether a history of client operations is linearizable")
set(about_consensus-scenario "simulate Raft or Tendermint with faults and failure detectors")
set(about_election-trials "measure how long Raft is without a leader")
set(about_evaluate-detector "score a neural failure detector")
set(about_replay-detectors "run failure detectors on recorded heartbeats")
set(about_run-report "show runs in a browser")
set(about_train-detector "train a neural failure detector")
set(about_watch-hosts "exchange heartbeats with hosts, record them, and say who is silent")
set(about_train-forecast "train the forecast of a neural failure detector")
if(NC_HELP2MAN)
  set(manuals "${PROJECT_BINARY_DIR}/man")
  file(MAKE_DIRECTORY "${manuals}")
  set(pages)
  set(hosts_pages)
  foreach(program IN LISTS nc_programs)
    set(page "${manuals}/${program}.1")
    add_custom_command(OUTPUT "${page}.gz"
      COMMAND ${NC_HELP2MAN} --no-info --version-string=${PROJECT_VERSION} --output=${page}
              "--name=${about_${program}}"
              bin/${program} # help2man's shell would trip over blanks and quotes in the whole path
      COMMAND gzip --best --no-name --force ${page}
      DEPENDS ${program} WORKING_DIRECTORY "${PROJECT_BINARY_DIR}" VERBATIM)
    if(program IN_LIST hosts_programs)
      list(APPEND hosts_pages "${page}.gz")
    else()
      list(APPEND pages "${page}.gz")
    endif()
  endforeach()
  add_custom_target(manuals ALL DEPENDS ${pages} ${hosts_pages})
  add_dependencies(programs manuals)
  install(FILES ${pages} DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
  install(FILES ${hosts_pages} DESTINATION ${CMAKE_INSTALL_MANDIR}/man1 COMPONENT watch-hosts)
else()
  message(STATUS "help2man not found: no manual pages")
endif()

set(CPACK_GENERATOR DEB)
set(CPACK_PROJECT_CONFIG_FILE "${PROJECT_SOURCE_DIR}/cmake/package.cmake") # the maintainer
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "") # each package has its own
set(CPACK_DEBIAN_UNSPECIFIED_DESCRIPTION "Raft, Tendermint and failure detectors on simulated networks
Simulates clusters with ns-3 while servers, disks and links fail, and
measures how soon classical and neural failure detectors notice.
Real servers, such as etcd, can run on the same networks.")
set(CPACK_STRIP_FILES ON)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_COMPONENTS_ALL Unspecified watch-hosts)
set(CPACK_DEBIAN_UNSPECIFIED_PACKAGE_NAME ${PROJECT_NAME})
set(CPACK_DEBIAN_WATCH-HOSTS_PACKAGE_NAME watch-hosts)
set(CPACK_DEBIAN_WATCH-HOSTS_PACKAGE_SECTION net)
set(CPACK_DEBIAN_WATCH-HOSTS_DESCRIPTION "Watch other hosts by heartbeats, and record them
Exchanges heartbeats with other hosts, and says which of them a neural failure
detector suspects. Its recordings are networks for simulations with neural-consensus.")
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION science)
set(CPACK_DEBIAN_PACKAGE_GENERATE_SHLIBS ON)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS_PRIVATE_DIRS "${CMAKE_LIBRARY_OUTPUT_DIRECTORY}")
set(CPACK_DEBIAN_UNSPECIFIED_PACKAGE_DEPENDS "python3, python3-dateutil, python3-lxml, python3-matplotlib, python3-networkx, python3-pandas, python3-scipy, python3-yaml")
# LibTorch is slow with the reference BLAS.
set(CPACK_DEBIAN_UNSPECIFIED_PACKAGE_RECOMMENDS "libopenblas0-serial")
# For programs that use the module, and for real servers.
set(CPACK_DEBIAN_UNSPECIFIED_PACKAGE_SUGGESTS "snakemake, libns3-dev, libboost-program-options-dev, etcd-server, openvswitch-common, nats-server, zookeeper")
include(CPack)
# That package alone, without building the simulator.
add_custom_target(watch-hosts-package
  COMMAND ${CMAKE_CPACK_COMMAND} -D CPACK_COMPONENTS_ALL=watch-hosts
  DEPENDS watch-hosts ${hosts_pages} WORKING_DIRECTORY "${PROJECT_BINARY_DIR}" VERBATIM)
