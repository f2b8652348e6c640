# SPDX-License-Identifier: MIT
"""What other machines lack, or have in place of Debian's LibTorch, breaks neither the build nor ns-3."""

import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
LIBRARY = Path(os.environ.get("NC_PROGRAMS", "build/bin")).parent / "lib/libneural-consensus.so"
PROJECT = f"""
cmake_minimum_required(VERSION 4.4)
project(user LANGUAGES NONE)
set(NC_TORCH ON)
include("{ROOT}/contrib/neural-consensus/torch.cmake")
nc_add_torch_library(module)
"""


class OtherMachines(unittest.TestCase):
    def test_an_unusable_libtorch_is_left_out_with_the_reason_and_a_remedy(self):
        for version, config, reason in [
            ("1.8.1", "", "its version 1.8.1 is older than 1.13"),
            ("2.5.0", 'message(FATAL_ERROR "It needs CUDA. Install that.")', "It needs CUDA"),
            ("2.5.0", "set(TORCH_CXX_FLAGS -D_GLIBCXX_USE_CXX11_ABI=0)", "it has the old ABI"),
            ("2.5.0", "set(TORCH_INSTALL_PREFIX /usr)", "this compiler cannot build with it"),
        ]:
            with self.subTest(reason), tempfile.TemporaryDirectory() as folder:
                Path(folder, "CMakeLists.txt").write_text(PROJECT)
                Path(folder, "TorchConfig.cmake").write_text(config)
                Path(folder, "TorchConfigVersion.cmake").write_text(f"set(PACKAGE_VERSION {version})")
                done = subprocess.run(["cmake", "-GNinja", "-Bbuild", f"-DCMAKE_PREFIX_PATH={folder}"],
                                      cwd=folder, capture_output=True, text=True)
                self.assertEqual(done.returncode, 0, done.stderr)
                self.assertRegex(done.stdout, f"LibTorch is left out: {reason}.*micromamba create")

    @unittest.skipUnless(LIBRARY.exists(), "an ns-3 tree is configured by its own script")
    def test_a_python_without_the_libraries_of_the_tools_only_leaves_out_their_tests(self):
        """The demo configures the build before it has all of them."""
        cache = (LIBRARY.parents[1] / "CMakeCache.txt").read_text()
        places = [f"-D{line}" for line in cache.splitlines() if line.startswith("CMAKE_PREFIX_PATH:")]
        with tempfile.TemporaryDirectory() as folder:
            python = Path(folder, "python3")
            python.write_text(f'#!/bin/sh\nexec {sys.executable} -I -S "$@"\n')
            python.chmod(0o755)
            done = subprocess.run(["cmake", "-GNinja", f"-S{ROOT}", "-Bbuild", f"-DNC_PYTHON={python}",
                                   "-DNC_TORCH=OFF", *places], cwd=folder, capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertRegex(done.stdout, "Tests left out, for want of Python's lxml.* ns3_tree")

    @unittest.skipUnless(LIBRARY.exists(), "the library has another name inside an ns-3 tree")
    def test_the_library_names_only_libraries_that_it_links(self):
        """ns-3's Python bindings search a module for such strings, and fail unless they find each file."""
        named = re.findall(rb"\0(lib[^\0]*?\.so)(?![\w.])", LIBRARY.read_bytes())
        linked = subprocess.run(["readelf", "--dynamic", LIBRARY], capture_output=True, check=True).stdout
        self.assertEqual([name for name in named if name not in linked], [])

    @unittest.skipUnless(LIBRARY.exists(), "an ns-3 tree does not build them")
    def test_what_runs_on_watched_hosts_needs_no_cpp_library_of_the_builder(self):
        for name in ("bin/watch-hosts", "lib/libheartbeat-detector.so"):
            with self.subTest(name):
                needs = subprocess.check_output(["ldd", LIBRARY.parents[1] / name])
                self.assertIn(b"libc.so", needs)
                self.assertNotIn(b"libstdc++", needs)


if __name__ == "__main__":
    unittest.main()
