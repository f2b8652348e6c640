# SPDX-License-Identifier: MIT
# The file system that gives real servers slow and hanging disks, where libfuse3 is there.
find_package(PkgConfig)
if(PkgConfig_FOUND)
  pkg_check_modules(FUSE3 IMPORTED_TARGET fuse3)
endif()
if(FUSE3_FOUND)
  find_package(Threads REQUIRED)
  add_executable(neural-consensus-disk slow-disk.cc)
  target_link_libraries(neural-consensus-disk PRIVATE PkgConfig::FUSE3 Threads::Threads nc-options)
  add_dependencies(programs neural-consensus-disk)
else()
  message(STATUS "libfuse3 not found: real servers have no slow disks")
endif()
