'use strict';
// Confluent's and KafkaJS's registry clients encode a value in each format, and a second client decodes it.

const assert = require('node:assert/strict');
const { after, before, test } = require('node:test');
const { create, createFileRegistry, fromBinary } = require('@bufbuild/protobuf');
const { FileDescriptorProtoSchema } = require('@bufbuild/protobuf/wkt');
const confluent = require('@confluentinc/schemaregistry');
const { SchemaRegistry } = require('@kafkajs/confluent-schema-registry');
const { startCluster } = require('seedlog-test');

const ORDER = { item: 'book' };
const SCHEMAS = {
  AVRO: JSON.stringify({ type: 'record', name: 'Order', namespace: 'shop', fields: [{ name: 'item', type: 'string' }] }),
  JSON: JSON.stringify({ type: 'object', properties: { item: { type: 'string' } } }),
  PROTOBUF: 'syntax = "proto3"; package shop; message Order { string item = 1; }',
};

let kafka;
before(async () => { kafka = await startCluster({ brokers: 1, schemaRegistry: true }); });
after(() => kafka.close());

const kafkajs = () => new SchemaRegistry({ host: kafka.schemaRegistryUrl });
const client = () => new confluent.SchemaRegistryClient({ baseURLs: [kafka.schemaRegistryUrl] });
const { VALUE } = confluent.SerdeType;

for (const [type, schema] of Object.entries(SCHEMAS)) {
  test(`KafkaJS: ${type}`, async () => {
    const { id } = await kafkajs().register({ type, schema }, { subject: `kafkajs-${type}` });

    assert.deepEqual({ ...await kafkajs().decode(await kafkajs().encode(id, ORDER)) }, ORDER);
    assert.equal(await kafkajs().getRegistryIdBySchema(`kafkajs-${type}`, { type, schema }), id);
  });
}

test('the cluster encodes and decodes a value', async () => {
  await kafka.createTopics('orders');
  await kafka.preloadSchema('orders-value', 5, SCHEMAS.AVRO.replace('shop', 'cluster'));
  await kafka.produce('orders', [{ value: ORDER }], { subject: 'orders-value' });

  const [record] = await kafka.records('orders');
  assert.deepEqual(record.decoded, ORDER);
  assert.deepEqual({ ...await kafkajs().decode(record.value) }, ORDER);
});

for (const format of ['Avro', 'Json']) {
  test(`Confluent: ${format}`, async () => {
    const type = format.toUpperCase();
    await client().register(`${format}-value`, { schemaType: type, schema: SCHEMAS[type] });
    const serializer = new confluent[`${format}Serializer`](client(), VALUE, { useLatestVersion: true });
    const deserializer = new confluent[`${format}Deserializer`](client(), VALUE, {});

    assert.deepEqual({ ...await deserializer.deserialize(format, await serializer.serialize(format, ORDER)) }, ORDER);
  });
}

test('Confluent writes Protobuf with the descriptor of a preloaded text', async () => {
  await kafka.preloadSchema('source', 7, SCHEMAS.PROTOBUF.replace('shop', 'compiled'), { type: 'PROTOBUF' });
  const { schema } = await client().getBySubjectAndId('source', 7, 'serialized');
  const file = fromBinary(FileDescriptorProtoSchema, Buffer.from(schema, 'base64'));
  const order = createFileRegistry(file, () => undefined).getMessage('compiled.Order');
  const serializer = new confluent.ProtobufSerializer(client(), VALUE, { autoRegisterSchemas: true });
  serializer.registry.add(order);

  const bytes = await serializer.serialize('proto', create(order, ORDER));

  assert.equal(bytes.readInt32BE(1), 7);
  assert.equal((await new confluent.ProtobufDeserializer(client(), VALUE, {}).deserialize('proto', bytes)).item, 'book');
});
