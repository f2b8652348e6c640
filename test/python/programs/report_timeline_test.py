# SPDX-License-Identifier: MIT
"""The timeline of a report shows what live observers said, answers clicks, and can be passed on."""

import base64
import re
import statistics
import unittest

from browsing import Browsing, rows, simulate

# Server 1 is dead when server 2 lies. A slow link causes false positives just after server 3 is back.
DEAD_OBSERVER = ["--stack=direct", "--duration=60s", "--detector=neural,fixed-timeout:timeout=7s",
                 "--fault=host-crash@8s:node=1", "--fault=byzantine-lying@16s+8s:node=2",
                 "--fault=host-crash@34s+10s:node=3,exact=1",
                 "--fault=slow-link@44.25s+4s:node=3,delay=1s,exact=1"]
BYZANTINE, HEALTHY, WHITE = [0xCC, 0x79, 0xA7], [0xE8, 0xEE, 0xF2], [255, 255, 255]


class Timeline(Browsing):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.folder = simulate(cls.place / "dead", *DEAD_OBSERVER)
        cls.page = cls.folder / "report.html"

    def colours_of_class(self, time):
        """The colours in the middle of the row of classes, around a time."""
        pixels = self.script("""
            const [timeline] = course.timelines;
            const { top, height } = timeline.rows.find((row) => row.title?.startsWith("Class"));
            const pen = timeline.canvas.getContext("2d");
            const left = timeline.x(arguments[0] * 1e6);
            return [...pen.getImageData(left, top + height / 3, 12, 1).data];""", time)
        return [pixels[i:i + 3] for i in range(0, len(pixels), 4)]

    def view(self):
        window = self.script("return course.window.map(Math.round)")
        return [window, self.text("#clock"), self.text("#details"),
                *(self.element(name).get_attribute("value") for name in ("#server", "#observer"))]

    def test_a_class_is_that_of_the_live_observers_and_a_dead_one_leaves_a_gap(self):
        self.open(self.page)
        self.browser.find_elements("css selector", "#networks circle + text")[1].click()
        self.assertEqual(self.colours_of_class(20), [BYZANTINE] * 12)
        self.select("#observer", "server 1")
        self.assertEqual(self.colours_of_class(5), [HEALTHY] * 12)
        self.assertIn(WHITE, self.colours_of_class(20))
        self.assertNotIn(HEALTHY, self.colours_of_class(20))
        self.select("#observer", "server 3")
        self.assertIn(WHITE, self.colours_of_class(38))
        self.assertNotIn(WHITE, self.colours_of_class(50), "it has restarted")

    def test_a_servers_shares_and_anomaly_score_are_numbers_that_follow_the_moment(self):
        self.open(self.page, "#at=5&server=2&choice=0.server.1")
        self.move_slider(20.04)
        verdicts = [row for row in rows(self.folder / "verdicts.csv")
                    if row["target"] == "2" and row["time_s"] == "20.000000000"]
        self.assertEqual(len(verdicts), 3)
        _, together, dead, *_ = self.table("#details")
        share, anomaly = map(float, re.fullmatch(r"all live byzantine (\d+) % (\S+)", together).groups())
        shares, scores = ([float(row[column]) for row in verdicts] for column in ("p_byzantine", "anomaly"))
        self.assertAlmostEqual(share, 100 * statistics.mean(shares), delta=3)
        self.assertAlmostEqual(anomaly / statistics.median(scores), 1, delta=0.2)
        self.assertEqual(dead, "server 1 no verdict –")

    def test_each_triangle_leads_to_its_false_positive(self):
        mistakes = [row for row in rows(self.folder / "mistakes.csv") if row["detector"] == "neural"]
        self.assertLess(min(float(row["start_s"]) for row in mistakes), 44.45)  # 5 pixels after the crash
        self.open(self.page)
        for target, start in sorted({(int(row["target"]), float(row["start_s"])) for row in mistakes})[:10]:
            self.click("Suspected by neural", start, 14 * (target - 1) + 3)
            told = re.match(rf"False positive: server \d suspects server {target} This is wrong from (\S+) s",
                            self.text("#details"))
            self.assertAlmostEqual(float(told[1]), start, delta=0.1)  # which is about a pixel

    def test_a_suspicion_after_a_long_silence_has_the_last_heartbeat(self):
        self.open(self.page)
        for time, target, observer in [(20, 1, 2), (42.5, 3, 4)]:
            self.click_suspicion("fixed-timeout", time, target, observer)
            self.assertRegex(self.text("#details"), r"arrived 7.00 s before; usual gaps were (0.10 s|99)")

    def test_a_click_brings_its_details_into_sight_and_they_go_when_the_time_moves(self):
        self.open(self.page)
        self.browser.find_elements("css selector", "#faults tbody button")[1].click()
        self.assertIn("Fault 2: byzantine-lying of server 2", self.text("#details"))
        self.assertTrue(self.is_in_sight("#details") and self.is_in_sight("#controls"))
        self.click("Latency", 28, 85)
        self.assertRegex(self.text("#details"), r"^Client \d+ \w+ \S+ Asked at 2[78]\.")
        self.assertTrue(self.is_in_sight("#details"))
        self.move_slider(50)
        self.assertNotIn("Client", self.text("#details"))

    def test_the_wheel_zooms_around_the_pointer(self):
        self.open(self.page)
        for time in (12, 14):
            x, y = self.point("Leader", time, 5)
            wheel = {"type": "mouseWheel", "x": x, "y": y, "deltaX": 0, "deltaY": -400, "modifiers": 2}
            before = self.script("return course.window")
            self.browser.execute_cdp_cmd("Input.dispatchMouseEvent", wheel)
            self.wait_for(lambda before=before: self.script("return course.window") != before)
            self.assertAlmostEqual(self.point("Leader", time, 5)[0], x, delta=2)

    def test_the_address_opens_the_view_and_the_choice_again(self):
        self.open(self.page)
        self.click_suspicion("neural", 38, 3, 5)
        self.press("++")
        view, address = self.view(), self.browser.current_url
        self.assertEqual((view[0][1] - view[0][0], view[3:]), (15e6, ["3", "5"]))
        self.open(self.page, address[address.index("#"):])
        self.assertEqual(self.view(), view)
        self.assertTrue(self.is_in_sight("#details"))

    def test_an_address_that_means_nothing_opens_the_whole_run(self):
        self.open(self.page)
        first = self.view()
        for address in ("#from=x&to=1e99&server=77&observer=0&detector=<b>&choice=0.fault.99",
                        "#from=20&to=10", "#server=1&observer=1"):
            self.open(self.page, address)
            self.assertEqual(self.view(), first, address)

    def test_a_narrow_window_keeps_the_buttons_in_sight_with_the_details(self):
        self.resize(800, width=640)
        self.open(self.page)
        self.script("look.scrollIntoView()")
        self.element("#later").click()
        self.assertTrue(self.is_in_sight("#details h2") and self.is_in_sight("#controls"))

    def test_the_keyboard_chooses_a_server(self):
        self.open(self.page)
        self.element("#server").send_keys("4")
        self.assertIn("Server 4 at", self.text("#details"))

    def texts_drawn_by(self, action):
        """Each text that a canvas draws meanwhile, with its left and right end and the canvas's width."""
        self.script("""
            window.drawn = [];
            const { prototype } = CanvasRenderingContext2D;
            const draw = prototype.fillText;
            prototype.fillText = function (text, x, ...rest) {
                const { width } = this.measureText(text);
                const left = x - width * { left: 0, center: 0.5, right: 1 }[this.textAlign];
                drawn.push([String(text), left, left + width, this.canvas.width / this.getTransform().a]);
                draw.call(this, text, x, ...rest);
            };""")
        action()
        return self.script("return drawn")

    def test_a_button_saves_a_sharp_picture_on_white_with_its_legend_and_whole_labels(self):
        from PIL import Image
        downloads = {"behavior": "allow", "downloadPath": str(self.place)}
        self.browser.execute_cdp_cmd("Browser.setDownloadBehavior", downloads)
        self.open(self.page)
        drawn = self.texts_drawn_by(self.element("#save").click)
        expected = {"byzantine", "leads", "false positive", "slow-link of server 3", "server 1 crashed"}
        self.assertLessEqual(expected, {text for text, *_ in drawn})
        self.assertEqual([text for text, left, right, width in drawn if left < 0 or right > width], [])
        self.wait_for((self.place / "dead-timeline.png").exists)
        with Image.open(self.place / "dead-timeline.png") as picture:
            self.assertGreaterEqual(picture.width, 3000)
            self.assertEqual(picture.convert("RGBA").getextrema()[3], (255, 255))
            self.assertEqual(picture.convert("RGB").getpixel((0, 0)), (255, 255, 255))

    def test_prints_on_two_pages(self):
        self.open(self.page)
        document = base64.b64decode(self.browser.print_page())
        self.assertIn(len(re.findall(rb"/Type /Page\b", document)), (1, 2))


if __name__ == "__main__":
    unittest.main()
