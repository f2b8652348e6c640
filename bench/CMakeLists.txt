# Google Benchmark programs, one a file: bench/<name>.cc becomes nc-bench-<name>.
find_package(benchmark REQUIRED)
file(GLOB sources CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/*.cc")
foreach(source IN LISTS sources)
  get_filename_component(name "${source}" NAME_WE)
  add_executable(nc-bench-${name} ${source})
  target_link_libraries(nc-bench-${name} PRIVATE neural-consensus-study nc-options benchmark::benchmark_main)
endforeach()
