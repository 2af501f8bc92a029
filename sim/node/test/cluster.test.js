'use strict';
// Tests the installed package. Run this with `ci/sim/test-cluster.sh packages`.

const assert = require('node:assert/strict');
const { spawnSync } = require('node:child_process');
const { mkdtempSync, rmdirSync } = require('node:fs');
const { tmpdir } = require('node:os');
const { after, test } = require('node:test');
const { setTimeout: delay } = require('node:timers/promises');
const { startCluster } = require('seedlog-test');

const started = startCluster({ topics: ['orders'] });
const run = async (body) => (await started).run(body);
after(async () => (await started).close());

test('records keep their data', () => run(async (kafka) => {
  const headers = [['traceId', Buffer.from('7')]];
  const record = { key: Buffer.from('é'), value: Buffer.from([255]), headers, timestamp: 5 };
  await kafka.produce('orders', [record]);
  assert.deepEqual(await kafka.records('orders'), [{ ...record, partition: 0, offset: 0 }]);
  await kafka.createTopics('out', { partitions: 2, config: { 'retention.ms': -1 } });
  await kafka.produce('out', [{ value: { order: { id: 7 } } }]);
  await kafka.assertPipeline('orders', 'out', { match: 'header:traceId', outputMatch: 'json:order.id' });
}));

test('headers keep their order and repeats in every form', () => run(async (kafka) => {
  const forms = [
    { b: ['1', '2'], a: null },
    [['b', '1'], [Buffer.from('b'), '2'], ['a', null]],
    [{ b: '1' }, { b: '2' }, { a: null }],
    [{ key: 'b', value: '1' }, { key: 'b', value: '2' }, { key: 'a', value: null }],
  ];
  await kafka.produce('orders', forms.map((headers) => ({ value: 'v', headers })));
  const expected = [['b', Buffer.from('1')], ['b', Buffer.from('2')], ['a', null]];
  assert.deepEqual((await kafka.records('orders')).map((record) => record.headers), forms.map(() => expected));
}));

test('a pipeline check matches by function in several topics', () => run(async (kafka) => {
  const options = { match: async ({ value }) => JSON.parse(value).id, outputMatch: ({ key }) => key, timeoutMs: 0 };
  await kafka.createTopics('out');
  await kafka.produce('orders', [{ value: { id: 1 } }, { value: { id: 2 } }]);
  await kafka.produce('out', [{ key: '1', value: 'shipped' }]);
  await assert.rejects(kafka.assertPipeline('orders', ['out', 'dead'], options), /input 2 .* no output in out or dead/);
  await kafka.createTopics('dead');
  await kafka.produce('dead', [{ key: '2', value: 'rejected' }]);
  await kafka.assertPipeline('orders', ['out', 'dead'], options);
}));

test('common argument types are accepted or explained', () => run(async (kafka) => {
  await kafka.fault('Produce', { error: 19, optional: true });
  await assert.rejects(kafka.fault('Produce', { delay: 5 }), /use delayMs/);
  await assert.rejects(kafka.records('orders', { timeoutMs: '1s' }), /must be a number of milliseconds/);
  const env = { PORT: 8080, HOME: null };
  const child = kafka.process(['sh', '-c', 'test "$PORT ${HOME-unset}" = "8080 unset"'], { env });
  await child.start();
  assert.equal(await child.wait(), 0);
}));

test('writes survive broker faults', () => run(async (kafka) => {
  await kafka.produce('orders', ['a', 'b', 'c'], { durationMs: 3_000 });
  const leader = await kafka.moveLeader('orders');
  assert.equal(await kafka.leaderOf('orders'), leader);
  await kafka.partition([leader], kafka.brokers.filter((broker) => broker !== leader));
  await kafka.heal();
  await (await kafka.coordinatorOf('g')).restart();
  assert.notEqual((await kafka.injectFaults(2_000, { seed: 1 })).length, 0);
  assert.deepEqual((await kafka.records('orders', { count: 3 })).map(({ value }) => `${value}`), ['a', 'b', 'c']);
}));

test('mistakes are explained', async () => {
  await assert.rejects(run((kafka) => kafka.fault('Prodcue', { action: 'hold' })), /did you mean 'Produce'/);
  await assert.rejects(run((kafka) => kafka.fault('Produce', { delayMs: 5 })), /has never fired/);
  await assert.rejects(run((kafka) => kafka.awaitStable('g', { timeoutMs: 0 })), /'g' does not exist/);
  await assert.rejects(run((kafka) => kafka.process(['no-such-program']).start()), /ENOENT/);
  await assert.rejects(run((kafka) => kafka.process(['sh', '-c', 'echo oops; exit 3']).runUntil('commit')),
    /exited with status 3.*oops.*Kafka events.*started/s);
  await assert.rejects(startCluster({ brokers: 6 }), /from 1 to 5/);
});

test('output precedes the kill, and a flood is dropped', () => run(async (kafka) => {
  const talker = kafka.process(['yes'], { name: 'talker' });
  await talker.start();
  while (!(await kafka.report({ full: true })).includes('lines were dropped'));
  await talker.kill();
  assert.match((await kafka.report({ full: true })).match(/ talker .*/g).at(-1), /killed/);
  await kafka.reset();
  assert.doesNotMatch(await kafka.report({ full: true }), /talker/);
}));

test('a crash shows a cause that later output has displaced', async () => {
  const script = 'throw Object.assign(new RangeError("no price"), Array(50).fill(0))';
  await assert.rejects(run((kafka) => kafka.process([process.execPath, '-e', script]).runUntil('commit')),
    /Its last error: RangeError: no price/);
});

test('a paused process can be stopped', () => run(async (kafka) => {
  const sleeper = kafka.process(['sleep', '999']);
  await sleeper.start();
  await sleeper.pause();
  assert.equal(await sleeper.stop(), -15);
}));

test('a killed runner leaves nothing behind', { timeout: 120_000 }, async ({ signal }) => {
  const folder = mkdtempSync(`${tmpdir()}/seedlog-`);
  const script = `require('seedlog-test').startCluster()
    .then((kafka) => kafka.process(['sleep', '999']).start()).then(() => process.kill(process.pid, 'SIGKILL'))`;
  const env = { ...process.env, SEEDLOG_OPTS: `-Djava.io.tmpdir=${folder}` };
  assert.equal(spawnSync(process.execPath, ['-e', script], { env }).signal, 'SIGKILL');
  while (spawnSync('sh', ['-c', `grep -ls ${folder} /proc/*/environ`]).stdout.length > 0) await delay(20, 0, { signal });
  // This fails unless the folder is empty.
  rmdirSync(folder);
});
