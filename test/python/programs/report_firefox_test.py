# SPDX-License-Identifier: MIT
"""What browsers do differently works in Firefox, too: the address, and the saved picture."""

import os
import shutil
import unittest

from browsing import Browsing, simulate

FIREFOX, DRIVER = shutil.which("firefox-esr"), shutil.which("geckodriver")


@unittest.skipUnless(FIREFOX and DRIVER, "firefox-esr or geckodriver is missing")
class Firefox(Browsing):
    @classmethod
    def start_browser(cls):
        from selenium import webdriver
        from selenium.webdriver.firefox.service import Service
        options = webdriver.FirefoxOptions()
        options.binary_location = FIREFOX
        options.add_argument("--headless")
        options.set_preference("browser.download.folderList", 2)  # which means the next setting
        options.set_preference("browser.download.dir", str(cls.place))
        return webdriver.Firefox(service=Service(DRIVER, log_path=os.devnull), options=options)

    def setUp(self):
        self.browser.set_window_size(1280, 900)
        self.open(simulate(self.place / "run", "--stack=direct", "--duration=20s", "--detector=neural",
                           "--fault=host-crash@8s+4s:node=2") / "report.html")

    def tearDown(self):
        """Its driver gives no log."""

    def view(self):
        return self.script("return course.window.map(Math.round)"), self.text("#clock"), self.text("#details")

    def test_the_address_opens_the_view_again_and_back_closes_the_details(self):
        self.element("#faults tbody button").click()
        self.press("++")
        view, address = self.view(), self.browser.current_url
        self.assertEqual(view[0][1] - view[0][0], 5e6)
        self.browser.back()
        self.wait_for(lambda: self.text("#details").startswith("Click on"))
        self.open(self.place / "run/report.html", address[address.index("#"):])
        self.assertEqual(self.view(), view)

    def test_a_button_saves_a_sharp_picture_on_white(self):
        from PIL import Image
        self.element("#save").click()
        file = self.place / "run-timeline.png"
        self.wait_for(lambda: file.exists() and file.read_bytes()[-8:-4] == b"IEND")
        with Image.open(file) as picture:
            self.assertGreaterEqual(picture.width, 3000)
            self.assertEqual(picture.convert("RGBA").getpixel((0, 0)), (255,) * 4)
            self.assertIn((0x00, 0x9E, 0x73), set(picture.convert("RGB").getdata()), "the leader's colour")
