// Vitest's global setup: `globalSetup: 'seedlog-test/vitest-setup'`. Vitest runs each test file in a new process, so
// the main process owns the clusters. `useKafka` asks for its worker's cluster, which starts on the first request.

import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { Api } from './lib/api.js';

export default async function setup() {
  // The promises of the clusters, by the request that names their worker and arguments.
  const clusters = new Map();
  const secretPath = `/${randomUUID()}`;
  const server = createServer(async (request, response) => {
    try {
      if (request.url !== secretPath) throw new Error('wrong path');
      const key = await text(request);
      if (!clusters.has(key)) clusters.set(key, new Api().start(JSON.parse(key).args));
      response.end(JSON.stringify((await clusters.get(key)).connection()));
    } catch (error) {
      response.writeHead(500).end(JSON.stringify({ error: error.message }));
    }
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  process.env.SEEDLOG_VITEST_URL = `http://127.0.0.1:${server.address().port}${secretPath}`;
  return async () => {
    server.close();
    await Promise.allSettled([...clusters.values()].map(async (cluster) => (await cluster).close()));
  };
}
