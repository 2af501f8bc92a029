import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { SchemaRegistry } from '@kafkajs/confluent-schema-registry';
import { startCluster } from 'seedlog-test';

// The schema with which the deployed consumer was built.
const readerSchema = { type: 'record', namespace: 'shop', name: 'Order', fields: [{ name: 'item', type: 'string' }] };

const kafka = await startCluster({ topics: ['orders'], schemaRegistry: true });
after(() => kafka.close());
await kafka.preloadSchema('orders-value', 1, readerSchema);

for (const version of ['faulty', 'fixed']) {
  test(`the deployed consumer can read the orders of the ${version} checkout`, () => kafka.run(async () => {
    const checkout = kafka.process([process.execPath, `${version}/checkout.js`], { name: 'checkout' });
    await checkout.start();
    const [record] = await kafka.records('orders', { count: 1 });

    const consumer = new SchemaRegistry({ host: kafka.schemaRegistryUrl });
    assert.equal((await consumer.decode(record.value, { AVRO: { readerSchema } })).item, 'book');
  }));
}
