'use strict';
// The Jest environment: `testEnvironment: 'seedlog-test/jest'`. Jest loads an environment once per worker, outside the
// sandbox of each test file, so the worker's test files share their cluster.

const { TestEnvironment } = require('jest-environment-node');
const { startCluster } = require('./index');
const { RUNNER_TIMEOUT_MS, finishTest } = require('./lib/hooks');

// The promises of this worker's clusters, by their options.
const clusters = new Map();

class KafkaEnvironment extends TestEnvironment {
  #options;
  #reset;
  #hasTestTimeout;
  #kafka;

  constructor(config, context) {
    super(config, context);
    const { reset = true, ...options } = config.projectConfig.testEnvironmentOptions.kafka ?? {};
    this.#options = options;
    this.#reset = reset;
    this.#hasTestTimeout = Boolean(config.projectConfig.testTimeout ?? config.globalConfig.testTimeout);
  }

  async setup() {
    await super.setup();
    const key = JSON.stringify(this.#options);
    if (!clusters.has(key)) clusters.set(key, startCluster(this.#options));
    this.#kafka = await clusters.get(key);
    this.global.kafka = this.#kafka;
    this.global.process.env.KAFKA_BOOTSTRAP_SERVERS = this.#kafka.bootstrapServers;
  }

  async handleTestEvent({ name, test }, state) {
    if (name === 'setup' && !this.#hasTestTimeout) state.testTimeout = RUNNER_TIMEOUT_MS;
    if (name === 'test_done') {
      // Jest stores an error either alone or in a pair with the location of its test.
      await finishTest(this.#kafka, test.errors.flat(), this.#reset).catch((error) => test.errors.push(error));
    }
  }

  async teardown() {
    try {
      await this.#kafka?.reset();
    } finally {
      await super.teardown();
    }
  }
}

module.exports = KafkaEnvironment;
