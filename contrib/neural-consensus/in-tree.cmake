# What ns-3's build_lib() does not do by itself. Included by CMakeLists.txt inside an ns-3 tree.

if(NOT libneural-consensus)
  message(FATAL_ERROR "ns-3 names a module after its folder: rename the clone to contrib/neural-consensus")
endif()

option(NC_TORCH "Build the neural part where LibTorch is found" ON)
option(NC_TESTS "With ns-3's tests, also build the unit tests where GoogleTest is found" ON)

# In a tree, programs/ is a part of the module's library, since pkg-config and ns-3's Python bindings
# know one library for a module. Its own libraries are paths, which ns-3 copies into the .pc file.
get_target_property(nc_program_options Boost::program_options LOCATION)
set(nc_study_libraries ${nc_program_options} ${OPENSSL_CRYPTO_LIBRARY})

# Without wifi the module builds all topologies but that one.
set(nc_optional_libraries)
include(version.cmake)
set(nc_definitions NC_VERSION="${nc_version}" NC_NS3_VERSION="${NS3_VER}" NC_IN_TREE
                   $<$<BOOL:${NC_REAL_SERVERS}>:NC_REAL_SERVERS>)
if("wifi" IN_LIST ns3-all-enabled-modules OR "wifi" IN_LIST libs_to_build)
  set(nc_optional_libraries ${libwifi})
  list(APPEND nc_definitions NC_HAVE_WIFI)
  set(NC_HAVE_WIFI TRUE)
else()
  list(FILTER nc_sources EXCLUDE REGEX "topology/wifi")
endif()

# What ./test.py finds. It runs the examples too, where ns-3 builds any.
set(nc_test_suite test/neural-consensus-test-suite.cc)
if(ENABLE_EXAMPLES)
  set_source_files_properties(${nc_test_suite} PROPERTIES COMPILE_DEFINITIONS NC_EXAMPLES)
endif()

# test.py looks for examples in one folder. In a clone, ns-3 builds them two levels deeper.
function(nc_offer_example program)
  if(ENABLE_EXAMPLES AND TARGET ${program})
    set(folder "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/contrib/neural-consensus/examples")
    add_custom_command(TARGET ${program} POST_BUILD
      COMMAND ${CMAKE_COMMAND} -E make_directory "${folder}"
      COMMAND ${CMAKE_COMMAND} -E copy_if_different "$<TARGET_FILE:${program}>" "${folder}")
  endif()
endfunction()

# Programs, tests and the library with LibTorch, once the module's library is there.
macro(nc_finish_in_tree)
  foreach(target IN ITEMS libneural-consensus-obj libneural-consensus neural-consensus-obj neural-consensus)
    if(TARGET ${target})
      get_target_property(nc_alias ${target} ALIASED_TARGET)
      if(NOT nc_alias)
        target_compile_definitions(${target} PRIVATE ${nc_definitions})
        target_compile_features(${target} PUBLIC cxx_std_23)
        target_include_directories(${target} PRIVATE "${CMAKE_CURRENT_SOURCE_DIR}")
        target_include_directories(${target} SYSTEM PRIVATE
                                   ${Boost_INCLUDE_DIRS} ${OPENSSL_INCLUDE_DIR} ${ZLIB_INCLUDE_DIRS})
        nc_unite(${target} ${nc_sources} ${nc_study_sources})
      endif()
    endif()
  endforeach()

  nc_note_commit()
  add_dependencies(${libneural-consensus} nc-commit)
  nc_install_shipped_files()

  # What programs in this tree need beside the library.
  add_library(neural-consensus-study INTERFACE)
  target_link_libraries(neural-consensus-study INTERFACE ${libneural-consensus} Boost::program_options)
  # Private headers are spelled by their path from here.
  target_include_directories(neural-consensus-study INTERFACE "$<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}>")
  # Programs in ns-3's scratch/ link modules alone. This waits until ns-3 has written the .pc file.
  cmake_language(EVAL CODE "
    cmake_language(DEFER DIRECTORY [[${PROJECT_SOURCE_DIR}]] CALL
      set_property TARGET ${libneural-consensus} APPEND PROPERTY INTERFACE_LINK_LIBRARIES
      [[$<BUILD_INTERFACE:$<$<NOT:$<BOOL:$<TARGET_PROPERTY:NC_IS_PLUGIN>>>:neural-consensus-study>>]])")
  include(torch.cmake)
  nc_add_torch_library(${libneural-consensus})
  if(TARGET neural-consensus-torch)
    set_target_properties(neural-consensus-torch PROPERTIES NC_IS_PLUGIN TRUE)
    # Any program may load it at run time, so ./ns3 run has to build it, too.
    add_dependencies(neural-consensus-study neural-consensus-torch)
    install(TARGETS neural-consensus-torch DESTINATION ${CMAKE_INSTALL_LIBDIR})
  endif()

  # Without ns-3's own shared libraries, programs are linked with nothing but ns-3.
  if(ENABLE_EXAMPLES OR NOT (NS3_STATIC OR NS3_MONOLIB))
    file(GLOB programs CONFIGURE_DEPENDS "${nc_repository}/scratch/*.cc"
                                         "${nc_repository}/examples/a-byzantine-protocol.cc"
                                         "${nc_repository}/examples/a-detector-of-your-own.cc"
                                         "${nc_repository}/examples/a-protocol-of-your-own.cc")
    foreach(program IN LISTS programs)
      get_filename_component(name "${program}" NAME_WE)
      build_exec(
        EXECNAME ${name}
        SOURCE_FILES ${program}
        LIBRARIES_TO_LINK neural-consensus-study
        EXECUTABLE_DIRECTORY_PATH ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/contrib/neural-consensus)
      if(program MATCHES "/scratch/[^/]+$")
        install(TARGETS ${name} DESTINATION ${CMAKE_INSTALL_BINDIR})
      endif()
    endforeach()
    nc_offer_example(a-byzantine-protocol)
    nc_offer_example(a-detector-of-your-own)
    nc_offer_example(a-protocol-of-your-own)
  endif()

  if(ENABLE_TESTS AND NC_TESTS)
    find_package(GTest QUIET)
    if(GTest_FOUND)
      add_subdirectory("${nc_repository}/test" neural-consensus-test)
    else()
      message(STATUS "GoogleTest not found: no tests of neural-consensus but those of test.py")
    endif()
  endif()
endmacro()
