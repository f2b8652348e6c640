# What the programs in scratch/ are made of, beside an installed ns-3: users of the module alone
# need neither its code nor Boost.Program_options. Programs with something of their own, such as
# examples/a-detector-of-your-own.cc, link it.
#
# nc_add_study_library(<the module's library> <further libraries...>)

function(nc_add_study_library module)
  add_library(neural-consensus-study STATIC EXCLUDE_FROM_ALL ${nc_study_sources})
  nc_unite(neural-consensus-study ${nc_study_sources})
  nc_read_headers_once(neural-consensus-study)
  # A run spends its time in the module's library.
  target_compile_options(neural-consensus-study PRIVATE $<$<CONFIG:Release>:-O1>)
  # Private headers are spelled by their path from here.
  target_include_directories(neural-consensus-study
    PUBLIC "$<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}>")
  target_compile_definitions(neural-consensus-study PRIVATE ${nc_definitions}
    $<$<BOOL:${NC_REAL_SERVERS}>:NC_REAL_SERVERS>)
  target_link_libraries(neural-consensus-study
    PUBLIC ${module} Boost::program_options
    PRIVATE OpenSSL::Crypto # for the SHA-256 of models
            "$<BUILD_INTERFACE:${ARGN}>") # options of the compiler, which are not installed
  nc_note_commit()
  add_dependencies(neural-consensus-study nc-commit)
endfunction()
