"""Uses the built documentation site in headless Chromium. ci/docs/check-site.sh builds the site and runs this."""
import functools
import http.server
import os
import pathlib
import shutil
import threading
import unittest

from selenium import webdriver
from selenium.webdriver.chrome.service import Service
from selenium.webdriver.common.by import By
from selenium.webdriver.support.ui import WebDriverWait

SITE = pathlib.Path('target/site/html')
SCREENSHOTS = pathlib.Path('target/site/screenshots')
DESKTOP, PHONE = 1440, 390


class QuietHandler(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *arguments):
        pass


class SiteTest(unittest.TestCase):

    @classmethod
    def setUpClass(cls):
        server = http.server.ThreadingHTTPServer(('127.0.0.1', 0), functools.partial(QuietHandler, directory=SITE))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        cls.addClassCleanup(server.server_close)
        cls.addClassCleanup(server.shutdown)
        cls.origin = f'http://127.0.0.1:{server.server_port}/'
        options = webdriver.ChromeOptions()
        # No other host resolves, so the site must work offline.
        for argument in ('--headless', '--disable-gpu', '--disable-dev-shm-usage', '--disable-background-networking',
                         '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'):
            options.add_argument(argument)
        if os.geteuid() == 0:
            options.add_argument('--no-sandbox')
        cls.browser = webdriver.Chrome(service=Service(shutil.which('chromedriver')), options=options)
        cls.addClassCleanup(cls.browser.quit)
        SCREENSHOTS.mkdir(exist_ok=True)

    def tearDown(self):
        self.screenshot(self._testMethodName)
        self.assertEqual([], [entry for entry in self.browser.get_log('browser')
                              if entry['level'] == 'SEVERE' and 'favicon' not in entry['message']])

    def screenshot(self, name):
        self.browser.save_screenshot(str(SCREENSHOTS / f'{name}.png'))

    def open(self, page, width=DESKTOP):
        self.browser.execute_cdp_cmd('Emulation.setDeviceMetricsOverride',
                                     {'width': width, 'height': 900, 'deviceScaleFactor': 1, 'mobile': False})
        self.browser.get(self.origin + str(page))
        self.wait(lambda: self.browser.execute_script('return !!document.querySelector("#app").__vue_app__'))

    def wait(self, condition):
        return WebDriverWait(self.browser, 60, poll_frequency=0.05).until(lambda _: condition())

    def find(self, selector):
        return self.wait(lambda: self.browser.find_element(By.CSS_SELECTOR, selector))

    def scroll_to(self, selector):
        self.browser.execute_script('arguments[0].scrollIntoView({block: "center"})', self.find(selector))

    def test_search_finds_a_guide(self):
        self.open('')
        self.screenshot('home')
        self.find('#local-search button').click()
        self.find('#localsearch-input').send_keys('authentication')
        self.find('a.result[href*="guides/secure"]')

    def test_every_diagram_is_rendered(self):
        pages = [page for page in SITE.rglob('*.html') if 'class="diagram"' in page.read_text()]
        self.assertTrue(pages)
        for page in pages:
            self.open(page.relative_to(SITE))
            self.wait(lambda: not self.browser.find_elements(By.CSS_SELECTOR, '.diagram:empty'))
            self.scroll_to('.diagram svg')
            self.screenshot(f'diagram-{page.stem}')

    def test_the_tour_embeds_the_timeline(self):
        self.open('tour/05-failover.html')
        self.scroll_to('iframe')
        self.browser.switch_to.frame(self.find('iframe'))
        self.addCleanup(self.browser.switch_to.default_content)
        self.wait(lambda: self.find('#title').text != 'Loading…')
        self.assertNotIn('Failed to load', self.find('#title').text)

    def test_the_sidebar_leads_to_the_javadoc(self):
        self.open('')
        self.find('.VPSidebar a[href*="javadoc"]').click()
        self.find('a[href="SimulatedTest.html"]')

    def test_pages_fit_a_phone(self):
        for page in [*SITE.glob('guides/*.html'), *SITE.glob('reference/*.html'), *SITE.glob('tour/*.html'),
                     SITE / 'index.html']:
            with self.subTest(page=page):
                self.open(page.relative_to(SITE), PHONE)
                self.assertLessEqual(self.browser.execute_script('return document.documentElement.scrollWidth'), PHONE)


if __name__ == '__main__':
    unittest.main()
