import { after, test } from 'node:test';
import { startCluster } from 'seedlog-test';

const kafka = await startCluster({ topics: ['orders', 'shipments'] });
after(() => kafka.close());

for (const script of ['faulty.js', 'fixed.js']) {
  test(`${script} ships every order once`, () => kafka.run(async () => {
    await kafka.produce('orders', ['order-0', 'order-1', 'order-2']);
    const service = kafka.process([process.execPath, script], { name: 'shipping' });
    await service.runUntil('commit', { skip: 1 });
    await service.kill();
    await kafka.expireMembers('shipping');
    await service.start();
    await kafka.awaitConsumed('shipping', 'orders');
    await kafka.assertPipeline('orders', 'shipments');
  }));
}
