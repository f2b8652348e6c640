# SPDX-License-Identifier: MIT
# After find_package(Torch): the target neural-consensus::libtorch, with all that code needs to include and
# link this LibTorch.
if(TARGET neural-consensus::libtorch)
  return()
endif()
add_library(neural-consensus::libtorch INTERFACE IMPORTED GLOBAL)
# conda-forge's package leaves the last folder to its own compiler.
target_include_directories(neural-consensus::libtorch
  INTERFACE ${TORCH_INCLUDE_DIRS} "${TORCH_INSTALL_PREFIX}/include")
target_link_libraries(neural-consensus::libtorch INTERFACE ${TORCH_LIBRARIES})
target_compile_features(neural-consensus::libtorch INTERFACE cxx_std_23)
