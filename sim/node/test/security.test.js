'use strict';
// Tests a secured cluster with KafkaJS. `ci/clients/faults` adds Confluent's client.

const assert = require('node:assert/strict');
const { after, test } = require('node:test');
const { Kafka, Partitioners, logLevel } = require('kafkajs');
const { startCluster } = require('seedlog-test');

// Linux routes all of 127.0.0.0/8 to loopback, so this address stands in for a container network's gateway.
const started = startCluster({ topics: ['orders'], security: 'SASL_SSL', containerHost: '127.0.0.2' });
const run = async (body) => (await started).run(body);
after(async () => (await started).close());

async function send(config) {
  const client = new Kafka({ ...config, logLevel: logLevel.NOTHING });
  const producer = client.producer({ createPartitioner: Partitioners.DefaultPartitioner });
  try {
    await producer.connect();
    await producer.send({ topic: 'orders', messages: [{ value: 'a' }] });
  } finally {
    await producer.disconnect();
  }
}

for (const mechanism of ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512']) {
  test(`rules apply to a client that uses ${mechanism}`, () => run(async (kafka) => {
    await kafka.fault('Produce', { error: 'NOT_ENOUGH_REPLICAS' });
    await send(kafka.kafkajsConfig({ mechanism }));
    assert.equal((await kafka.records('orders')).length, 1);
  }));
}

test('ACLs apply on the listener for containers', () => run(async (kafka) => {
  const config = { ...kafka.kafkajsConfig({ user: 'app' }), brokers: kafka.containerBootstrapServers.split(',') };
  await assert.rejects(send(config), /Topic authorization failed/);
}));

test('wrong credentials options are explained', () => run((kafka) => {
  assert.throws(() => kafka.kafkajsConfig({ user: 'alice' }), /one of app, test/);
  assert.throws(() => kafka.kafkajsConfig({ username: 'app' }), /unknown options: username/);
  assert.throws(() => kafka.librdkafkaConfig({ mechanism: 'SCRAM' }), /one of PLAIN/);
}));
