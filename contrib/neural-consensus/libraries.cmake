# SPDX-License-Identifier: MIT
# Finds the libraries that the module needs beside ns-3. If some are missing, nc_missing_libraries is a
# text that names them and their packages.

if(POLICY CMP0167)
  cmake_policy(SET CMP0167 NEW)
endif()
find_package(Boost QUIET COMPONENTS program_options)
find_package(OpenSSL QUIET)
# Its headers are enough, wherever the compiler finds them.
find_path(NC_JSON_INCLUDE_DIR nlohmann/json.hpp PATHS ${CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES})
find_package(ZLIB QUIET)
find_path(NC_UTF8PROC_INCLUDE_DIR utf8proc.h PATHS ${CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES})
find_library(NC_UTF8PROC_LIBRARY utf8proc PATHS ${CMAKE_CXX_IMPLICIT_LINK_DIRECTORIES})

set(nc_missing_libraries)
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
