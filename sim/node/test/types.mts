// This file is only compiled, to check the type declarations.
import { Kafka } from 'kafkajs';
import { startCluster } from 'seedlog-test';
import type {} from 'seedlog-test/jest';
import { useKafka } from 'seedlog-test/vitest';

await kafka.assertPipeline('orders', ['shipments', 'dead'], { match: (record) => record.value?.readInt32BE() });
await (await useKafka({ reset: false })).produce('orders', [{ value: 'v', headers: [['a', 'b'], { c: 'd' }] }]);
new Kafka((await startCluster({ security: 'SASL_SSL' })).kafkajsConfig({ user: 'app', mechanism: 'SCRAM-SHA-512' }));

await (await startCluster({ brokers: 1 })).run(async (kafka) => {
  const rule = await kafka.fault('Produce', { broker: await kafka.leaderOf('orders'), action: 'hold' });
  await rule.wait({ times: 1 });
  await kafka.assertPipeline('orders', 'shipments', { match: 'json:id' });
  // @ts-expect-error: there is no such action
  await kafka.fault('Produce', { action: 'explode' });
});
