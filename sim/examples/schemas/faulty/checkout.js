import { SchemaRegistry } from '@kafkajs/confluent-schema-registry';
import { Kafka, logLevel } from 'kafkajs';

// Bug: a renamed field with a default passes the BACKWARD check, but an old consumer no longer finds the item.
const fields = [{ name: 'product', type: 'string', default: '' }];
const order = { product: 'book' };

const registry = new SchemaRegistry({ host: process.env.SCHEMA_REGISTRY_URL });
const schema = JSON.stringify({ type: 'record', namespace: 'shop', name: 'Order', fields });
const { id } = await registry.register({ type: 'AVRO', schema }, { subject: 'orders-value' });

const kafka = new Kafka({ brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(','), logLevel: logLevel.ERROR });
const producer = kafka.producer();
await producer.connect();
await producer.send({ topic: 'orders', messages: [{ value: await registry.encode(id, order) }] });
await producer.disconnect();
