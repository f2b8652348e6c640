# SPDX-License-Identifier: MIT
# Tries a LibTorch in a project of its own, since its CMake files may end CMake (../torch.cmake).
cmake_minimum_required(VERSION 4.4)
project(try-libtorch LANGUAGES CXX)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)

find_package(Torch QUIET)
if(NOT Torch_FOUND)
  message(FATAL_ERROR "none was found")
elseif(Torch_VERSION VERSION_LESS 1.13)
  message(FATAL_ERROR "its version ${Torch_VERSION} is older than 1.13")
elseif(TORCH_CXX_FLAGS MATCHES "_GLIBCXX_USE_CXX11_ABI=0")
  message(FATAL_ERROR "it has the old ABI of the C++ library, and ns-3 has the new one")
endif()
include(libtorch-target.cmake)

file(WRITE "${PROJECT_BINARY_DIR}/try.cc"
     "#include <c10/core/Device.h>\nbool Works() { return c10::Device(std::string(\"cpu\")).is_cpu(); }\n")
add_library(try SHARED "${PROJECT_BINARY_DIR}/try.cc")
target_link_libraries(try PRIVATE neural-consensus::libtorch)
target_link_options(try PRIVATE LINKER:--no-undefined)
