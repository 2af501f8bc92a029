import type { Cluster, ClusterOptions } from './index.js';

export interface VitestOptions extends ClusterOptions {
  /** Whether to verify and reset the cluster after each test; true by default. Every file starts with a reset. */
  reset?: boolean;
}

/**
 * Returns the worker's cluster, and adds the report to the file's failed tests. Await it once, at the top level of a
 * test file. It needs `globalSetup: 'seedlog-test/vitest-setup'`.
 */
export function useKafka(options?: VitestOptions): Promise<Cluster>;
