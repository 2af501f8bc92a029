// The client setup that both versions of the application share.
import kafkajs from 'kafkajs';

const brokers = process.env.KAFKA_BOOTSTRAP_SERVERS.split(',');
const kafka = new kafkajs.Kafka({ clientId: 'shipping', brokers, logLevel: kafkajs.logLevel.WARN });

export async function newProducer(options) {
  const createPartitioner = kafkajs.Partitioners.DefaultPartitioner;
  const producer = kafka.producer({ createPartitioner, maxInFlightRequests: 1, ...options });
  await producer.connect();
  return producer;
}

export async function newConsumer() {
  const consumer = kafka.consumer({ groupId: 'shipping' });
  await consumer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  return consumer;
}
