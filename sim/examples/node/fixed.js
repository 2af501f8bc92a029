// Fix: a transaction commits the shipment and the order's offset together. This is safe for a single instance.
import { newConsumer, newProducer } from './clients.js';

const producer = await newProducer({ idempotent: true, transactionalId: 'shipping' });
const consumer = await newConsumer();

async function ship({ topic, partition, message }) {
  const transaction = await producer.transaction();
  await transaction.send({ topic: 'shipments', messages: [{ value: message.value }] });
  const partitions = [{ partition, offset: String(Number(message.offset) + 1) }];
  await transaction.sendOffsets({ consumerGroupId: 'shipping', topics: [{ topic, partitions }] });
  await transaction.commit();
}

// After an error, the transaction's outcome is unknown. A restarted process continues from the committed offset.
function crash(error) {
  console.error(error);
  process.exit(1);
}

await consumer.run({ autoCommit: false, eachMessage: (order) => ship(order).catch(crash) });
