"""Uses timeline pages as a reader does. ci/sim/check-page.sh installs the browser and runs this."""
import os
import pathlib
import shutil
import stat
import subprocess
import sys
import tempfile
import unittest

from selenium import webdriver
from selenium.webdriver import ActionChains, Keys
from selenium.webdriver.chrome.service import Service
from selenium.webdriver.common.actions.action_builder import ActionBuilder
from selenium.webdriver.common.by import By
from selenium.webdriver.support.ui import Select, WebDriverWait

PATIENCE_SECONDS = 300
SCREENSHOTS = pathlib.Path('target/page')
HTML = "</script><img src=x onerror='window.attacked=1'>"


def entry(process, kind, function, value, more=''):
    return f'{{:process {process}, :type :{kind}, :f :{function}, :value {value}{more}}}\n'


def operation(process, function, value, more=''):
    argument = 'nil' if function == 'read' else value
    return entry(process, 'invoke', function, argument, more) + entry(process, 'ok', function, value, more)


class PageTest(unittest.TestCase):

    @classmethod
    def setUpClass(cls):
        options = webdriver.ChromeOptions()
        for argument in ('--headless', '--no-sandbox', '--disable-gpu', '--disable-dev-shm-usage', '--window-size=1360,940'):
            options.add_argument(argument)
        cls.browser = webdriver.Chrome(service=Service(shutil.which('chromedriver')), options=options)
        cls.addClassCleanup(cls.browser.quit)
        cls.work = pathlib.Path(tempfile.mkdtemp())
        cls.addClassCleanup(shutil.rmtree, cls.work)
        SCREENSHOTS.mkdir(parents=True, exist_ok=True)

    def tearDown(self):
        self.screenshot('')
        self.assert_no_labels_overlap()
        self.assertEqual([], self.browser.get_log('browser'))

    def assert_no_labels_overlap(self):
        self.assertEqual([], self.chart('''chart.labels.filter(a => chart.labels.some(b =>
            a !== b && a.x0 < b.x1 && b.x0 < a.x1 && Math.abs(a.y - b.y) < 11)).map(label => label.text)'''))

    def screenshot(self, suffix):
        self.browser.save_screenshot(str(SCREENSHOTS / f'{self._testMethodName}{suffix}.png'))

    def open(self, status, *arguments):
        page = self.work / f'{self._testMethodName}.html'
        done = subprocess.run(['bin/seedlog', *arguments, '--timeline', page], capture_output=True, text=True)
        self.assertEqual(status, done.returncode, done.stderr)
        self.load(page)

    def load(self, page):
        self.browser.get(page.as_uri())
        WebDriverWait(self.browser, PATIENCE_SECONDS).until(lambda _: self.text('#title') != 'Loading…')
        self.assertNotIn('Failed to load', self.text('#title'))

    def open_history(self, status, entries, name='history.edn'):
        with open(self.work / name, 'w') as file:
            file.writelines(entries)
        self.open(status, 'check', self.work / name)

    def find(self, selector):
        return self.browser.find_element(By.CSS_SELECTOR, selector)

    def texts(self, selector):
        return [each.text for each in self.browser.find_elements(By.CSS_SELECTOR, selector)]

    def text(self, selector):
        return self.find(selector).text

    def chart(self, expression):
        """Evaluates an expression after the next frame, because a canvas has no elements to look at."""
        return self.browser.execute_script(f'const {{chart}} = timeline; chart.draw(); return {expression}')

    def press(self, *keys):
        ActionChains(self.browser).send_keys(*keys).perform()

    def click_mark(self, condition):
        x, y = self.chart(f'''(() => {{
            const box = chart.canvas.getBoundingClientRect();
            const [x, y] = [0.5, 0.2, 0.8] // The middle of an arrow may lie on a bar.
                .flatMap(part => chart.hits.map(({{x0, x1, y0, y1}}) => [x0 + part * (x1 - x0), y0 + part * (y1 - y0)].map(Math.round)))
                .find(([x, y]) => x < box.width && y < box.height && [chart.markAt(x, y)].some(mark => mark && {condition}));
            return [box.left + x, box.top + y];
        }})()''')
        actions = ActionBuilder(self.browser)
        actions.pointer_action.move_to_location(round(x), round(y)).click()
        actions.perform()

    def choose(self, name, value):
        Select(self.find(f'#{name}')).select_by_value(value)

    def test_the_page_of_an_application_opens_on_its_processes(self):
        subprocess.run('./mvnw -q -B test -pl sim/apps -am -Dtest=StallsTest -Dsurefire.failIfNoSpecifiedTests=false'.split(), check=True)
        self.load(pathlib.Path('sim/apps/target/seedlog/paused-1.html').resolve())
        self.assertEqual(['healthy', 'stuck', 'brokers'], self.chart('chart.view.lanes.map(lane => lane.name)'))
        self.assertTrue(self.chart('chart.span >= chart.model.end - chart.model.begin'))
        self.assertIn('stuck owns in-', self.text('#detail'))
        self.screenshot('-folded')
        self.find('#brokers').click()
        self.assertIn('node-1', self.chart('chart.view.lanes.map(lane => lane.name)'))

    def test_simulated_run(self):
        self.open(0, 'sim', '--seed', '2')
        self.screenshot('-whole')
        self.assert_no_labels_overlap()
        send = self.chart('''chart.view.marks.find(mark => mark.label.startsWith('send') && mark.status === 'ok'
            && chart.view.messages.some(each => each.to === mark.lane && each.label === 'Produce response'))''')
        self.assertRegex(send['label'], r'^send: .*values? \d+:\d+')
        partition = send['subjects'][0]
        counts = [self.text('#count')]
        for name, value in (('partition', partition.split()[1]), ('client', send['lane'])):
            self.choose(name, value)
            counts.append(self.text('#count'))
        self.assertEqual(3, len(set(counts)))
        self.assertEqual([send['lane']], self.chart("chart.view.lanes.filter(l => l.type === 'client').map(l => l.name)"))
        self.assertRegex(self.text('#replicas'), r'(?s)ISR \[.*start \d+ · high watermark \d+ · end [1-9].*\d segment')

        self.click_mark("mark.kind === 'operation' && mark.status === 'ok'")
        self.assertIn(':f :send', self.text('#detail'))
        self.press(Keys.ENTER)
        self.click_mark("mark.isRequest && mark.label.startsWith('Produce')")
        self.assertRegex(self.text('#detail'), r'(?s)batch of offsets.*ProduceRequest.*acks=')
        self.find('#counterpart').click()
        self.assertIn('baseOffset=', self.text('#detail'))

        light = self.chart('chart.colors.paper')
        self.find('#theme').click()
        self.assertNotEqual(light, self.chart('chart.colors.paper'))

    def test_owners_of_a_group(self):
        self.open(0, 'replay', 'specs/tour/groups.edn')
        self.assertFalse(self.find('#owners-panel').is_displayed())
        change = self.chart("chart.model.marks.find(mark => mark.members && mark.label.includes('must revoke'))")
        self.choose('group', change['subjects'][0].split()[1])
        self.chart(f"timeline.moveCursor({change['begin']})")
        self.assertRegex(self.text('#owners'), r'(?s)member epoch owns.*member-\d-\S{4} \d+.*must revoke orders-')

    def test_register_that_is_not_linearizable(self):
        self.open_history(1, [operation(0, 'write', 1), entry(1, 'invoke', 'write', 2), operation(2, 'read', 2),
                              entry(3, 'invoke', 'cas', '[2 3]'), operation(0, 'read', 1), entry(1, 'ok', 'write', 2),
                              entry(3, 'ok', 'cas', '[2 3]'), operation(2, 'read', 3)])
        self.assertIn('process 0 read 1 after process 2 had read 2', self.text('#violations'))
        self.assertEqual(['1', 'process 0 write: value 1', '1', '2', 'process 1 write: value 2', '2',
                          '3', 'process 2 read: value 2', '2',
                          '✕', 'process 0 read: value 1', 'impossible'], self.texts('.steps button span'))
        self.assertIn('process 0 read: value 1', self.texts('.order .evidence'))
        self.assertEqual(['process 3 cas: value 2 -> 3'], self.texts('.order .concurrent'))
        self.assertTrue(self.chart('''chart.violation.order.steps.every(({mark, time}, i, all) =>
            mark.begin < time && time < mark.end && (!i || all[i - 1].time < time))'''))

    def test_opens_on_the_violation(self):
        self.open_history(1, [*(operation(0, 'write', i, ', :client "writer"') for i in range(100)),
                              operation(1, 'read', 98, ', :client "reader"')])
        self.assertIn('reader read 98 after writer had written 99', self.text('#violations'))
        self.assertEqual(['writer', 'reader'], self.chart('chart.view.lanes.map(lane => lane.name)'))
        self.assertTrue(self.chart('chart.span < chart.model.end / 10'))
        self.assertEqual(3, self.chart('chart.hits.filter(hit => hit.mark.isEvidence).length'))

    def test_keyboard(self):
        self.open_history(0, [operation(0, 'write', 1), operation(1, 'read', 1), operation(0, 'write', 2)])
        self.press(Keys.DOWN, Keys.LEFT)
        self.assertEqual('write: value 2', self.text('#detail h3'))
        self.press(Keys.LEFT)
        self.assertEqual('write: value 1', self.text('#detail h3'))
        self.press(Keys.DOWN, Keys.RIGHT)
        self.assertEqual('read: value 1', self.text('#detail h3'))
        span = self.chart('chart.span')
        self.press('+')
        self.assertAlmostEqual(span / 2, self.chart('chart.span'))

    def test_names_that_are_html(self):
        group = f'{{:group "{HTML}", :member "{HTML}", :generation 1, :keys [0]}}'
        profile = (f'{{:key 0, :topic-id "a", :topic-partition "{HTML}", :replicas 1, :cleanup "none",'
                   ' :unclean-election? false, :read-committed? false, :transactional? false}')
        self.open_history(1, [entry(':nemesis', 'info', 'key-profile', profile), entry(':nemesis', 'info', 'kill', f'"{HTML}"'),
                              operation(0, 'group-assign', group), operation(1, 'write', 1, f', :key "{HTML}"'),
                              operation(1, 'read', 2, f', :key "{HTML}"')], name='<img src=x>.edn')
        self.assertIn(HTML, self.text('#violations'))
        self.choose('partition', HTML)
        self.choose('group', HTML)
        self.find('#zoom-all').click()
        self.click_mark("mark.kind === 'operation'")
        self.assertIn(HTML, self.text('#detail'))
        self.assertEqual([], self.texts('img'))
        self.assertIsNone(self.browser.execute_script('return window.attacked'))

    def test_empty_history(self):
        self.open_history(5, [entry(':nemesis', 'info', 'history-begin', 1), entry(':nemesis', 'info', 'history-end', 1)])
        self.assertEqual('The history has no operations and no faults.', self.text('#notes'))
        self.press(Keys.DOWN, Keys.RIGHT, '+', 'v', Keys.ENTER)

    def test_a_million_operations(self):
        stale = 600_000
        self.open_history(1, (operation(i % 10, 'read', 0) if i == stale else operation(i % 10, 'write', i)
                              for i in range(1_000_000)))
        self.assertIn('Of 1,000,000 operation events, the timeline shows the 250,000', self.text('#notes'))
        self.assertIn('process 0 write: value 0', self.texts('.order .evidence'))
        self.assertIn('process 0 read: value 0', self.texts('.order .evidence'))
        # The work of a frame is bounded by the pixels, and not by the events.
        self.assertLess(self.chart('chart.hits.length'), 20_000)
        frames_ms = sorted(self.chart('(t => (chart.draw(), performance.now() - t))(performance.now())') for _ in range(9))
        print(f'a frame takes {frames_ms[4]:.0f} ms', end=' ', flush=True)

    def start_test_cluster(self):
        sys.path.insert(0, 'sim/python')
        os.environ.update(SEEDLOG_HOME=os.getcwd(), SEEDLOG_PAGE_DIR=str(self.work))
        import seedlog
        kafka = seedlog.Cluster(topics=['orders', 'shipments'], schema_registry=True)
        self.addCleanup(kafka.close)
        return kafka

    def test_a_failed_test_opens_at_its_record(self):
        kafka = self.start_test_cluster()
        fields = [{'name': 'id', 'type': 'string'}, {'name': 'note', 'type': 'string'}]
        kafka.preload_schema('orders-value', 1, {'type': 'record', 'name': 'Order', 'fields': fields})
        kafka.produce('orders', [{'id': f'order-{i}', 'note': HTML} for i in range(3)], subject='orders-value')
        kafka.produce('shipments', ['order-0', 'order-1', 'order-1', 'order-2'])
        kafka.process([sys.executable, '-c', f'print({HTML!r})'], name=HTML[:20]).start().wait()
        with self.assertRaises(AssertionError) as failure:
            kafka.assert_pipeline('orders', 'shipments', match='json:id', output_match='value')

        page = kafka.write_page(str(failure.exception), title=HTML)
        self.load(page)

        self.assertEqual(0o600, stat.S_IMODE(page.stat().st_mode))
        self.assertEqual(HTML, self.text('#title'))
        self.assertIn('"id":"order-1"', self.text('#detail pre'))
        self.assertEqual(['orders-0@1', 'shipments-0@1', 'shipments-0@2'], self.texts('#detail .on-path .facts'))
        self.assertEqual(2, self.chart('timeline.model.marks.filter(mark => mark.isEvidence).length'))
        self.find('#records .record').click()
        self.assertEqual(['orders-0@0', 'shipments-0@0'], self.texts('#detail .on-path .facts'))
        self.assertIsNone(self.browser.execute_script('return window.attacked'))
        self.find('#theme').click()

    def test_a_running_test_cluster_serves_snapshots(self):
        kafka = self.start_test_cluster()
        for count, summary in (1, 'orders (1)'), (1500, 'orders (1501)'):
            kafka.produce('orders', [b'\0\0\0\0\7'] * count)
            self.browser.get(kafka.page_url)
            WebDriverWait(self.browser, PATIENCE_SECONDS).until(lambda _: self.text('#title') != 'Loading…')
            self.assertEqual(summary, self.text('#topic option'))

        self.assertIn("1000 of the topic's 1501 records", self.text('#records'))
        self.find('#records .record').click()
        self.assertIn('Schema 7 not found', self.text('#detail'))


if __name__ == '__main__':
    unittest.main()
