"""Every link of the manual leads somewhere, and so does every page that a source names."""

import re
import subprocess
import unittest
from pathlib import Path

ROOT = Path(__file__).parents[3]
PAGES = [ROOT / name for name in ("README.md", "CHANGES.md", "CONTRIBUTING.md", "SECURITY.md")]
PAGES += [*sorted(ROOT.glob("doc/**/*.md")), *sorted(ROOT.glob("models/*.md"))]
LINK = re.compile(r"\]\(([^)\s]+)\)")


def text_of(page):
    """Without examples, which may hold anything."""
    return re.sub(r"^```.*?^```|^    .*?$|`[^`\n]*`", "", page.read_text(), flags=re.DOTALL | re.MULTILINE)


def anchors_of(page):
    """As GitHub makes them: of headings, numbered where one occurs again."""
    anchors: set[str] = set()
    text = re.sub(r"^    .*$", "", page.read_text(), flags=re.MULTILINE)
    for heading in re.findall(r"^#+ +(.*?) *$", text, re.MULTILINE):
        words = re.sub(r"\[([^]]*)\]\([^)]*\)", r"\1", heading).lower()
        anchor = re.sub(r"[^\w\- ]", "", words).replace(" ", "-")
        number = 0
        while (anchor if number == 0 else f"{anchor}-{number}") in anchors:
            number += 1
        anchors.add(anchor if number == 0 else f"{anchor}-{number}")
    return anchors


def is_missing(page, link):
    """Whether a link of a page leads nowhere. What lies outside is not asked."""
    if re.match(r"[a-z]+:", link):
        return False
    name, _, anchor = link.partition("#")
    target = (page.parent / name).resolve() if name else page
    return not target.exists() or bool(anchor and target.suffix == ".md" and anchor not in anchors_of(target))


class Links(unittest.TestCase):
    def test_of_all_pages_lead_somewhere(self):
        missing = [
            f"{page.relative_to(ROOT)}: {link}"
            for page in PAGES
            for link in LINK.findall(text_of(page))
            if is_missing(page, link)
        ]
        self.assertEqual("\n".join(missing), "")

    def test_of_the_contents_lead_to_every_page(self):
        listed = {(contents.parent / link).resolve() for contents in ROOT.glob("doc/**/README.md")
                  for link in LINK.findall(text_of(contents))}
        self.assertEqual({page.resolve() for page in ROOT.glob("doc/**/*.md")} - listed,
                         {(ROOT / "doc/README.md").resolve()})

    def test_the_page_of_the_module_links_to_each_page_that_it_names(self):
        page = ROOT / "contrib/neural-consensus/doc/neural-consensus.rst"
        text = page.read_text()
        targets = dict(re.findall(r"^\.\. _(\S+): (\S+)$", text, re.MULTILINE))
        self.assertEqual(set(re.findall(r"`(doc/\S+?)`_", text)), set(targets))
        self.assertEqual([link for link in targets.values() if is_missing(page, link)], [])
        self.assertNotIn("``doc/", text)

    def test_the_formatter_has_not_wrapped_a_command_in_the_comment_of_an_example(self):
        """It would join the rest of a long line with the next command, without their indentation."""
        for path in ROOT.glob("examples/*.cc"):
            with self.subTest(path.name):
                self.assertNotRegex(path.read_text(), r"(?m)^ \*     \S.*\n \* \S")

    def test_doxygens_group_for_users_has_the_helpers_and_the_headers_of_the_examples(self):
        headers = {path.name for path in ROOT.glob("contrib/neural-consensus/**/*.h")}
        included = {name for path in ROOT.glob("examples/*.cc")
                    for name in re.findall(r'#include "ns3/(.*)"', path.read_text())}
        self.assertEqual(set(re.findall(r"@file (\S+)", (ROOT / "doc/users.dox").read_text())),
                         {name for name in headers if name in included or name.endswith("-helper.h")})

    def test_a_missing_page_and_a_missing_heading_are_found(self):
        page = ROOT / "README.md"
        self.assertTrue(is_missing(page, "doc/no-page.md"))
        self.assertTrue(is_missing(page, "doc/reference/options.md#no-heading"))
        self.assertFalse(is_missing(page, "doc/reference/options.md#consensus-scenario"))

    def test_sources_name_pages_that_are_there(self):
        if not (ROOT / ".git").exists():
            self.skipTest("not a checkout")
        files = ["*.cc", "*.h", "*.py", "*.smk", "*.yaml", "*.sh", "*.txt", "*.cmake", "*.ini", "*.rst"]
        files += [":!test/python"]
        found = subprocess.run(
            ["git", "grep", "-noE", r"doc/[a-z0-9/-]+\.md(#[a-z0-9-]+)?", "--", *files],
            cwd=ROOT, capture_output=True, text=True, check=True,
        ).stdout
        page = ROOT / "README.md"
        missing = [line for line in found.splitlines() if is_missing(page, line.split(":", 2)[2])]
        self.assertEqual("\n".join(missing), "")


if __name__ == "__main__":
    unittest.main()
