// Bug: a crash between the send and the commit ships the order again.
import { newConsumer, newProducer } from './clients.js';

const producer = await newProducer();
const consumer = await newConsumer();
await consumer.run({
  autoCommitThreshold: 1,
  eachMessage: ({ message }) => producer.send({ topic: 'shipments', messages: [{ value: message.value }] }),
});
