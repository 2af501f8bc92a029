'use strict';
// runners.test.js runs copies of this file with Jest, and expects the failures.

beforeAll(() => require('node:fs').appendFileSync('clusters', `${process.env.KAFKA_BOOTSTRAP_SERVERS}\n`));
afterAll(() => kafka.produce('orders', ['left over']));

test.each([1, 2])('passes with an empty topic %i', async () => {
  await kafka.produce('orders', [{ value: Buffer.from('a'), headers: new Map([['h', 'b']]) }]);
  const expected = { value: Buffer.from('a'), headers: [['h', Buffer.from('b')]] };
  expect(await kafka.records('orders')).toMatchObject([expected]);
});

test('fails with a report', async () => {
  await kafka.moveLeader('orders');
  expect(1).toBe(2);
});

test('fails to fire a rule', () => kafka.fault('Produce', { action: 'hold' }));
