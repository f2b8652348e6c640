# SPDX-License-Identifier: MIT
"""A program takes no library from the folder in which it is started."""

from simulating import Runs


class SearchPath(Runs):
    def test_a_library_in_the_working_directory_is_not_loaded(self):
        for name in ("libns3-core.so.37", "libz.so.1", "libm.so.6", "libgcc_s.so.1"):
            (self.place / name).write_text("no library")
        done = self.call("--duration=1s")
        self.assertEqual((done.returncode, done.stderr), (0, ""))
