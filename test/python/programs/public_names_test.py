# SPDX-License-Identifier: MIT
"""No name of an installed header vanishes (test/compatibility/README.md)."""

import shutil
import tempfile
import unittest
from pathlib import Path

from public_names import CTAGS, Headers, promised


@unittest.skipUnless(shutil.which(CTAGS[0]), "Universal Ctags is not installed")
class PublicNames(unittest.TestCase):
    def test_each_header_offers_what_it_once_did(self) -> None:
        headers = Headers(Path(__file__).parents[3])
        self.assertGreater(len(promised()), 1000)
        gone = [" ".join(name) for name in sorted(promised()) if not headers.offers(*name)]
        self.assertFalse(gone, "bring these back, marked as deprecated")

    def test_each_installed_name_is_on_the_list(self) -> None:
        unlisted = [" ".join(name) for name in sorted(Headers(Path(__file__).parents[3]).names - promised())]
        self.assertFalse(unlisted, "add these with: python3 test/python/support/public_names.py .")

    def test_a_name_may_move_but_not_vanish(self) -> None:
        for own, other, is_offered in [
            ("struct A { void Run(); };", "", True),
            ('struct [[deprecated("no")]] A { [[deprecated("no")]] void Run(); };', "", True),
            ("struct B { void Run(); }; using A = B;", "", True),
            ("struct B { void Run(); }; struct A : public B {};", "", True),
            ('#include "ns3/b.h"', "struct A { void Run(); };", True),
            ("", "struct A { void Run(); };", False),
            ("class A { void Run(); };", "", False),
            ("struct A { /* Run() */ }; struct B { void Run(); };", "", False),
        ]:
            with self.subTest(own), tempfile.TemporaryDirectory() as folder:
                module = Path(folder, "contrib/neural-consensus")
                (module / "any").mkdir(parents=True)
                (module / "headers.cmake").write_text("  any/a.h\n  any/b.h\n")
                for file, code in (("a.h", own), ("b.h", other)):
                    (module / "any" / file).write_text(f"namespace ns3 {{\n{code}\n}}\n")
                self.assertEqual(Headers(Path(folder)).offers("ns3/a.h", "ns3::A", "Run"), is_offered)
