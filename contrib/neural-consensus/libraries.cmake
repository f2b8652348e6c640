# SPDX-License-Identifier: MIT
# Finds what the module needs beside ns-3. If something is missing, nc_missing_libraries is a text that
# names it and its package.

set(nc_missing_libraries)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
  list(APPEND nc_missing_libraries "GCC 16 in place of ${CMAKE_CXX_COMPILER_VERSION}")
endif()
if(CMAKE_VERSION VERSION_LESS 4.4) # an ns-3 tree asks for less
  list(APPEND nc_missing_libraries "CMake 4.4 in place of ${CMAKE_VERSION}")
endif()
if(nc_missing_libraries)
  list(JOIN nc_missing_libraries " and " nc_missing_libraries)
  string(APPEND nc_missing_libraries ". See doc/how-to/install.md")
  return()
endif()

find_package(Boost QUIET CONFIG COMPONENTS program_options)
find_package(OpenSSL QUIET)
# Its headers are enough, wherever the compiler finds them.
find_path(NC_JSON_INCLUDE_DIR nlohmann/json.hpp PATHS ${CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES})
find_package(ZLIB QUIET)
find_path(NC_UTF8PROC_INCLUDE_DIR utf8proc.h PATHS ${CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES})
find_library(NC_UTF8PROC_LIBRARY utf8proc PATHS ${CMAKE_CXX_IMPLICIT_LINK_DIRECTORIES})

if(NOT TARGET Boost::program_options)
  list(APPEND nc_missing_libraries "Boost.Program_options (libboost-program-options-dev)")
endif()
if(NOT TARGET OpenSSL::Crypto)
  list(APPEND nc_missing_libraries "OpenSSL (libssl-dev)")
endif()
if(NOT NC_JSON_INCLUDE_DIR)
  list(APPEND nc_missing_libraries "nlohmann/json (nlohmann-json3-dev)")
endif()
if(NOT TARGET ZLIB::ZLIB)
  list(APPEND nc_missing_libraries "zlib (zlib1g-dev)")
endif()
if(NOT NC_UTF8PROC_INCLUDE_DIR OR NOT NC_UTF8PROC_LIBRARY)
  list(APPEND nc_missing_libraries "utf8proc (libutf8proc-dev)")
endif()
if(nc_missing_libraries)
  list(JOIN nc_missing_libraries ", " nc_missing_libraries)
  string(APPEND nc_missing_libraries
         ". Install what is missing, on Debian the packages in brackets, or name its folder in CMAKE_PREFIX_PATH")
else()
  include_directories(SYSTEM "${NC_JSON_INCLUDE_DIR}" "${NC_UTF8PROC_INCLUDE_DIR}")
endif()
