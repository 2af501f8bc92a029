import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { Kafka } from 'kafkajs';
import { startCluster } from 'seedlog-test';

const kafka = await startCluster({ topics: ['greetings'] });
after(() => kafka.close());

test('a record makes a round trip', async () => {
  const client = new Kafka(kafka.kafkajsConfig());
  const producer = client.producer();
  await producer.connect();
  await producer.send({ topic: 'greetings', messages: [{ value: 'hello' }] });
  await producer.disconnect();

  const consumer = client.consumer({ groupId: 'readers', maxWaitTimeInMs: 100 });
  await consumer.subscribe({ topic: 'greetings', fromBeginning: true });
  const { message } = await new Promise((resolve) => consumer.run({ eachMessage: resolve }));
  await consumer.disconnect();
  assert.equal(message.value.toString(), 'hello');
});
