# SPDX-License-Identifier: MIT
"""A build may be configured again during a sweep, which watches the links to shipped files."""

import os
import subprocess
import unittest
from pathlib import Path

from sweeping import InFolder

SHIPPED = Path(__file__).resolve().parents[3] / "contrib/neural-consensus/shipped.cmake"


class Links(InFolder):
    def configure(self, repository):
        """Returns the target and the time of each link."""
        Path("lib").mkdir(exist_ok=True)
        self.write("links.cmake", f'include("{SHIPPED}")\nnc_link_shipped_folders()\n')
        subprocess.run(["cmake", f"-DCMAKE_LIBRARY_OUTPUT_DIRECTORY={os.getcwd()}/lib",
                        f"-Dnc_repository={repository}", "-P", "links.cmake"], check=True)
        return {path.name: (os.readlink(path), path.lstat().st_ctime_ns)
                for path in Path("share").rglob("*") if path.is_symlink()}

    def test_only_a_wrong_link_is_replaced(self):
        self.assertEqual(self.configure("/one"), self.configure("/one"))
        self.assertEqual(self.configure("/other")["systems"][0], "/other/python/neural_consensus/systems")


if __name__ == "__main__":
    unittest.main()
