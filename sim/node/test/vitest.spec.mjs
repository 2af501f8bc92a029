// runners.test.js runs copies of this file with Vitest, and expects the failures.

import { appendFileSync } from 'node:fs';
import { useKafka } from 'seedlog-test/vitest';
import { afterAll, expect, test } from 'vitest';

const kafka = await useKafka({ topics: ['orders'] });
appendFileSync('clusters', `${process.env.KAFKA_BOOTSTRAP_SERVERS}\n`);
afterAll(() => kafka.produce('orders', ['left over']));

test.each([1, 2])('passes with an empty topic %i', async () => {
  await kafka.produce('orders', ['a']);
  expect(await kafka.records('orders')).toMatchObject([{ value: Buffer.from('a') }]);
});

test('fails with a report', async () => {
  await kafka.moveLeader('orders');
  expect(1).toBe(2);
});

test('fails to fire a rule', () => kafka.fault('Produce', { action: 'hold' }));
