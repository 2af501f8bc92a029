'use strict';
// Ships each order with Confluent's Node client, at least once.

const { Kafka } = require('@confluentinc/kafka-javascript').KafkaJS;

async function main() {
  const kafka = new Kafka({ 'bootstrap.servers': process.env.KAFKA_BOOTSTRAP_SERVERS, 'client.id': 'shipping' });
  const producer = kafka.producer({ 'enable.idempotence': true });
  const consumer = kafka.consumer({ 'group.id': 'shipping', 'auto.offset.reset': 'earliest' });
  await producer.connect();
  await consumer.connect();
  await consumer.subscribe({ topics: ['orders'] });
  await consumer.run({
    eachMessage: ({ message }) => producer.send({ topic: 'shipments', messages: [{ value: message.value }] }),
  });
}

main();
