'use strict';
// A Kafka-compatible test cluster with fault injection. index.d.ts documents the API.

const { Api, WaitTimeout } = require('./lib/api');
const { Process } = require('./lib/process');
const { fromJson, toJson } = require('./lib/records');

const WAIT_STEP_MS = 250;

// Spreading would silently ignore a number.
function named(options = {}) {
  if (typeof options !== 'object') throw new TypeError(`expected an object with options, but got ${options}`);
  return options;
}

class Broker {
  #api;

  constructor(api, { id, address }) {
    this.#api = api;
    this.id = id;
    this.address = address;
  }

  #act(action) {
    return this.#api.call(`/brokers/${action}`, { id: this.id });
  }

  async kill() { await this.#act('kill'); }
  async stop() { await this.#act('stop'); }
  async restart() { await this.#act('restart'); }
  async pause() { await this.#act('pause'); }
  async resume() { await this.#act('resume'); }
  async isolate() { await this.#act('isolate'); }
}

class Cluster {
  #api;
  #processes = [];
  #lastTest = Promise.resolve();

  constructor(api) {
    this.#api = api;
    this.bootstrapServers = api.addresses.bootstrap_servers;
    this.brokers = api.addresses.brokers.map((broker) => new Broker(api, broker));
  }

  // Waits in short steps, so that a crashed application fails the test immediately.
  async #wait(path, { timeoutMs = 60_000, ...fields }) {
    const deadline = performance.now() + timeoutMs;
    for (;;) {
      try {
        return await this.#api.call(path, { ...fields, timeoutMs: Math.min(timeoutMs, WAIT_STEP_MS) });
      } catch (error) {
        if (!(error instanceof WaitTimeout)) throw error;
        await this.#checkProcesses();
        if (performance.now() >= deadline) {
          throw new WaitTimeout(`${error.message} The test waited for ${timeoutMs} ms.`);
        }
      }
    }
  }

  async #checkProcesses() {
    for (const each of this.#processes) await each.check();
  }

  async #broker(path, fields) {
    return this.brokers[(await this.#api.call(path, fields)).id - 1];
  }

  // Tests run one at a time, so that the reset after a timed-out test cannot disturb the next test.
  run(test) {
    const result = this.#lastTest.then(() => this.#runNow(test));
    this.#lastTest = result.catch(() => {});
    return result;
  }

  async #runNow(test) {
    try {
      await test(this);
      await this.verify();
    } catch (cause) {
      const failure = String(cause?.message ?? cause);
      const full = Boolean(process.env.SEEDLOG_FULL_REPORT);
      const report = await this.report({ failure: failure.slice(0, 10_000), full });
      throw new Error(`${failure}\nKafka events${full ? '' : ' (all: SEEDLOG_FULL_REPORT=1)'}:\n${report}`, { cause });
    } finally {
      await this.reset();
    }
  }

  async createTopics(names, options) {
    for (const name of [names].flat()) await this.#api.call('/topics/create', { name, ...named(options) });
  }

  async produce(topic, records, options) {
    if (!Array.isArray(records)) throw new TypeError('pass an array of records, not a single value');
    await this.#api.call('/records/write', { topic, records: records.map(toJson), ...named(options) });
  }

  async records(topic, options) {
    return (await this.#wait('/records/read', { topic, ...named(options) })).records.map(fromJson);
  }

  async fault(api, { broker, ...options } = {}) {
    const { id } = await this.#api.call('/rules/add', { api, broker: broker?.id ?? broker, ...named(options) });
    return {
      fired: async () => (await this.#api.call('/rules/wait', { id, times: 0 })).fired,
      wait: async (limits) => { await this.#wait('/rules/wait', { id, ...named(limits) }); },
      release: async () => { await this.#api.call('/rules/release', { id }); },
      discard: async () => { await this.#api.call('/rules/discard', { id }); },
    };
  }

  leaderOf(topic, partition) {
    return this.#broker('/brokers/find', { leaderOf: topic, partition });
  }

  coordinatorOf(group) {
    return this.#broker('/brokers/find', { coordinatorOf: group });
  }

  transactionCoordinatorOf(transactionalId) {
    return this.#broker('/brokers/find', { transactionCoordinatorOf: transactionalId });
  }

  controller() {
    return this.#broker('/brokers/find', { controller: true });
  }

  moveLeader(topic, partition, { to } = {}) {
    return this.#broker('/leaders/move', { topic, partition, to: to?.id ?? to });
  }

  async partition(side, otherSide) {
    const ids = (brokers) => brokers.map((broker) => broker.id);
    await this.#api.call('/network/partition', { side: ids(side), otherSide: ids(otherSide) });
  }

  async heal() {
    await this.#api.call('/network/heal');
  }

  async expireMembers(group, options) {
    return (await this.#api.call('/groups/expire', { group, ...named(options) })).expired;
  }

  async injectFaults(durationMs, options) {
    return (await this.#api.call('/faults/inject', { durationMs, ...named(options) })).faults;
  }

  async awaitStable(group, options) {
    await this.#wait('/groups/wait-stable', { group, ...named(options) });
  }

  async awaitConsumed(group, topic, options) {
    await this.#wait('/groups/wait-consumed', { group, topic, ...named(options) });
  }

  async assertPipeline(input, output, options) {
    await this.#wait('/pipeline/check', { input, output, timeoutMs: 10_000, ...named(options) });
  }

  process(command, { name = `process-${this.#processes.length + 1}`, env, cwd } = {}) {
    if (process.platform === 'win32') {
      throw new Error('Application processes need POSIX signals. On Windows, run this test in WSL.');
    }
    if (!Array.isArray(command)) throw new TypeError('pass the program and its arguments as an array');
    const options = { cwd, env: { ...process.env, KAFKA_BOOTSTRAP_SERVERS: this.bootstrapServers, ...env } };
    this.#processes.push(new Process(this, this.#api, name, command, options, this.#processes));
    return this.#processes.at(-1);
  }

  async report(options) {
    return (await this.#api.call('/report', options)).text;
  }

  async verify() {
    await this.#checkProcesses();
    await this.#api.call('/rules/verify');
  }

  async #endProcesses() {
    await Promise.all(this.#processes.splice(0).map((each) => each.end()));
  }

  async reset() {
    await this.#endProcesses();
    await this.#api.call('/reset');
  }

  async close() {
    await this.#endProcesses();
    await this.#api.close();
  }
}

async function startCluster({ brokers = 3, topics = [], partitions = 1, config = {}, ports = [], ...unknown } = {}) {
  if (Object.keys(unknown).length > 0) throw new TypeError(`unknown options: ${Object.keys(unknown)}`);
  return new Cluster(await new Api().start([
    `--brokers=${brokers}`,
    `--partitions=${partitions}`,
    ...topics.map((topic) => `--topic=${topic}`),
    ...Object.entries(config).map(([name, value]) => `--override=${name}=${value}`),
    ...ports.map((port) => `--ports=${port}`),
  ]));
}

module.exports = { startCluster, WaitTimeout };
