import type { Cluster } from './index.js';

declare global {
  /** The worker's cluster, in the Jest environment `seedlog-test/jest`. */
  const kafka: Cluster;
}
