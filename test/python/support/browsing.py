# SPDX-License-Identifier: MIT
"""What the tests of reports share: runs, and a browser of 1280 x 800 pixels."""

import csv
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from simulating import PROGRAMS, ROOT


def why_not():
    """Why there is no browser to test with, None where there is one."""
    try:
        import selenium  # noqa: F401
    except ImportError:
        return "python3-selenium is missing"
    for program in ("chromium", "chromedriver"):
        if not shutil.which(program):
            return f"{program} is missing"
    if not (PROGRAMS / "run-report").exists():
        return "the programs are not built"
    return None


def rows(file):
    with open(file, newline="") as table:
        return list(csv.DictReader(table))


def run(*command, **more):
    return subprocess.run([str(part) for part in command], capture_output=True, text=True, **more)


def simulate(folder, *options):
    done = run(PROGRAMS / "consensus-scenario", f"--out={folder}", "--quiet", "--report", *options, cwd=ROOT)
    assert done.returncode == 0, done.stderr
    return folder


@unittest.skipIf(why_not(), why_not())
class Browsing(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.place = Path(folder.name)
        cls.browser = cls.start_browser()
        cls.addClassCleanup(cls.browser.quit)

    @classmethod
    def start_browser(cls):
        from selenium import webdriver
        from selenium.webdriver.chrome.service import Service
        options = webdriver.ChromeOptions()
        options.binary_location = shutil.which("chromium")
        for each in ("headless", "disable-gpu", "disable-quic", "no-first-run", "disable-sync",
                     "disable-background-networking", "disable-component-update", "hide-scrollbars",
                     f"user-data-dir={cls.place}/browser"):
            options.add_argument(f"--{each}")
        if os.geteuid() == 0:
            options.add_argument("--no-sandbox")  # without which it refuses to start
        return webdriver.Chrome(service=Service(shutil.which("chromedriver")), options=options)

    def setUp(self):
        self.resize(800)

    def tearDown(self):
        errors = [line["message"] for line in self.browser.get_log("browser") if line["level"] == "SEVERE"]
        self.assertEqual(errors, [])

    def resize(self, height, width=1280):
        size = {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": False}
        self.browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", size)

    def open(self, file, address=""):
        self.browser.get("about:blank")
        self.browser.get(file.as_uri() + address)

    def script(self, code, *arguments):
        return self.browser.execute_script(code, *arguments)

    def wait_for(self, condition):
        from selenium.webdriver.support.wait import WebDriverWait
        WebDriverWait(self.browser, 60, poll_frequency=0.1).until(lambda _: condition())

    def element(self, selector):
        return self.browser.find_element("css selector", selector)

    def text(self, selector):
        return " ".join(self.element(selector).text.split())

    def table(self, selector):
        """Its rows as lines."""
        return self.script("""
            const rows = [...document.querySelectorAll(`${arguments[0]} tr`)];
            return rows.map((row) => [...row.cells].map((cell) => cell.textContent).join(" "));""", selector)

    def faults(self):
        """The rows of the main table, each with its cells by their heads."""
        head, *lines = self.script("""
            const rows = [...document.querySelectorAll("#faults tr")];
            const textOf = (cell) => cell.innerText.replace(/\\s+/g, " ").trim();
            return rows.map((row) => [...row.cells].map(textOf));""")
        return [dict(zip((name.split(",")[0] for name in head), line, strict=True)) for line in lines]

    def is_in_sight(self, selector):
        return self.script("""
            const { left, top, right, bottom } = document.querySelector(arguments[0]).getBoundingClientRect();
            return left >= 0 && top >= -1 && right <= innerWidth && bottom <= innerHeight + 1;""", selector)

    def move_slider(self, time):
        self.script("""
            const slider = document.getElementById("moment");
            slider.value = arguments[0] * 1e6;
            slider.dispatchEvent(new Event("input"));""", time)

    def select(self, selector, text):
        from selenium.webdriver.support.select import Select
        Select(self.element(selector)).select_by_visible_text(text)

    def press(self, keys):
        from selenium.webdriver.common.action_chains import ActionChains
        ActionChains(self.browser).send_keys(keys).perform()

    def point(self, row, time, below):
        """Scrolls to a place of the timeline, some pixels below a row's top, and says where it is."""
        return self.script("""
            const [title, time, below] = arguments;
            const [timeline] = course.timelines;
            const y = timeline.rows.find((row) => row.title?.startsWith(title)).top + below;
            const corner = () => timeline.canvas.getBoundingClientRect();
            const inWindow = corner().top + y;
            scrollBy(0, Math.max(inWindow + 10 - innerHeight, 0) + Math.min(inWindow - 10, 0));
            return [corner().left + timeline.x(time * 1e6), corner().top + y];""", row, time, below)

    def click(self, row, time, below):
        x, y = self.point(row, time, below)
        for step in ("mousePressed", "mouseReleased"):
            event = {"type": step, "x": x, "y": y, "button": "left", "clickCount": 1}
            self.browser.execute_cdp_cmd("Input.dispatchMouseEvent", event)

    def click_suspicion(self, detector, time, target, observer):
        """Clicks on an observer's line in the lane of a server."""
        lane, servers = self.script("return [course.timelines[0].lane, course.runs[0].count]")
        line = observer - (2 if observer > target else 1)
        below = (target - 1) * lane + (line + 0.5) * (lane - 2) / (servers - 1)
        self.click(f"Suspected by {detector}", time, below)
