// Connects a Vitest file to its worker's cluster. vitest.d.mts documents the API.

import { afterAll, afterEach } from 'vitest';
import { Api, post } from './lib/api.js';
import { Cluster } from './lib/cluster.js';
import { RUNNER_TIMEOUT_MS, finishTest } from './lib/hooks.js';
import { clusterArguments } from './lib/options.js';

export async function useKafka({ reset = true, ...options } = {}) {
  const url = process.env.SEEDLOG_VITEST_URL;
  if (!url) throw new Error("useKafka needs `globalSetup: 'seedlog-test/vitest-setup'` in Vitest's configuration");
  const { result } = await post(url, { worker: process.env.VITEST_POOL_ID, args: clusterArguments(options) });
  if (result.error) throw new Error(result.error);
  const kafka = new Cluster(new Api().attach(result));
  // An earlier file that failed to load or crashed has not run its hooks.
  await kafka.reset();
  process.env.KAFKA_BOOTSTRAP_SERVERS = kafka.bootstrapServers;
  afterEach(({ task }) => finishTest(kafka, task.result?.errors ?? [], reset), RUNNER_TIMEOUT_MS);
  afterAll(() => kafka.close(), RUNNER_TIMEOUT_MS);
  return kafka;
}
