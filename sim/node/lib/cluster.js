'use strict';
// The cluster, and handles for its brokers and fault rules. index.d.ts documents the API.

const { randomBytes } = require('node:crypto');
const fs = require('node:fs/promises');
const { tmpdir } = require('node:os');
const { join, resolve } = require('node:path');
const { WaitTimeout } = require('./api');
const { withReport } = require('./hooks');
const { environment, named } = require('./options');
const { Process } = require('./process');
const { fromJson, idText, toJson } = require('./records');
const { kafkajsConfig, librdkafkaConfig } = require('./settings');

const WAIT_STEP_MS = 250;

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
    this.schemaRegistryUrl = api.addresses.schema_registry_url ?? undefined;
    this.pageUrl = api.addresses.page_url;
    this.containerBootstrapServers = api.addresses.container_bootstrap_servers;
    this.brokers = api.addresses.brokers.map((broker) => new Broker(api, broker));
  }

  kafkajsConfig(options) {
    return kafkajsConfig(this.#api.addresses, options);
  }

  librdkafkaConfig(options) {
    return librdkafkaConfig(this.#api.addresses, options);
  }

  // Waits in short steps, so that a crashed application fails the test immediately. `refresh` computes additional
  // fields before each step.
  async #wait(path, { timeoutMs = 60_000, ...fields }, refresh = async () => ({})) {
    const deadline = performance.now() + timeoutMs;
    for (;;) {
      try {
        const step = { ...fields, ...await refresh(), timeoutMs: Math.min(timeoutMs, WAIT_STEP_MS) };
        return await this.#api.call(path, step);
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
      throw await withReport(this, cause);
    } finally {
      await this.reset();
    }
  }

  async createTopics(names, options) {
    for (const name of [names].flat()) await this.#api.call('/topics/create', { name, ...named(options) });
  }

  async produce(topic, records, options) {
    if (!Array.isArray(records)) throw new TypeError('pass an array of records, not a single value');
    const encoded = records.map((record) => toJson(record, options?.subject !== undefined));
    await this.#api.call('/records/write', { topic, records: encoded, ...named(options) });
  }

  async records(topic, options) {
    return (await this.#wait('/records/read', { topic, ...named(options) })).records.map(fromJson);
  }

  async fault(api, options) {
    const { broker, error, ...others } = named(options);
    const fields = { api, broker: broker?.id ?? broker, error: typeof error === 'number' ? String(error) : error };
    const { id } = await this.#api.call('/rules/add', { ...fields, ...others });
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
    return (await this.#api.call('/faults/inject', { ...named({ durationMs }), ...named(options) })).faults;
  }

  async awaitStable(group, options) {
    await this.#wait('/groups/wait-stable', { group, ...named(options) });
  }

  async awaitConsumed(group, topic, options) {
    await this.#wait('/groups/wait-consumed', { group, topic, ...named(options) });
  }

  async assertPipeline(input, output, options) {
    const { match = 'value', outputMatch = match, timeoutMs = 10_000, ...others } = named(options);
    const outputs = [output].flat();
    if (outputs.includes(input) && !options?.outputMatch) {
      throw new TypeError('a pipeline check needs two different topics, or an outputMatch');
    }
    // The outputs are read first, so that each of them has its input.
    await this.#wait('/pipeline/check', { input, output: outputs, timeoutMs, ...others }, async () => ({
      ...typeof outputMatch === 'function' ? { outputIds: await this.#ids(outputs, outputMatch) } : { outputMatch },
      ...typeof match === 'function' ? { inputIds: await this.#ids([input], match) } : { match },
    }));
  }

  // Applies a match function to the records of some topics, and returns the ids by record position.
  async #ids(topics, match) {
    const ids = {};
    for (const topic of topics) {
      // A dead-letter topic may not exist until it gets a record.
      const records = await this.records(topic).catch((error) => (error.status === 400 ? [] : Promise.reject(error)));
      for (const record of records) ids[`${topic}-${record.partition}@${record.offset}`] = idText(await match(record));
    }
    return ids;
  }

  process(command, { name = `process-${this.#processes.length + 1}`, env, cwd } = {}) {
    if (process.platform === 'win32') {
      throw new Error('Application processes need POSIX signals. On Windows, run this test in WSL.');
    }
    if (!Array.isArray(command)) throw new TypeError('pass the program and its arguments as an array');
    const registry = this.schemaRegistryUrl && { SCHEMA_REGISTRY_URL: this.schemaRegistryUrl };
    const variables = { ...process.env, KAFKA_BOOTSTRAP_SERVERS: this.bootstrapServers, ...registry, ...env };
    const options = { cwd, env: environment(variables) };
    this.#processes.push(new Process(this, this.#api, name, command, options, this.#processes));
    return this.#processes.at(-1);
  }

  async preloadSchema(subject, id, schema, options) {
    const text = typeof schema === 'string' ? schema : JSON.stringify(schema);
    await this.#api.call('/schemas/preload', { ...named(options), subject, id, schema: text });
  }

  async report(options) {
    for (const each of this.#processes) await each.flushOutput();
    return (await this.#api.call('/report', options)).text;
  }

  async writePage(options) {
    for (const each of this.#processes) await each.flushOutput();
    const { html } = await this.#api.call('/report/page', options);
    const folder = resolve(process.env.SEEDLOG_PAGE_DIR || tmpdir());
    const file = join(folder, `seedlog-${randomBytes(6).toString('hex')}.html`);
    await fs.mkdir(folder, { recursive: true });
    await fs.writeFile(file, html, { flag: 'wx', mode: 0o600 });
    return file;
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

  [Symbol.asyncDispose]() {
    return this.close();
  }
}

module.exports = { Cluster };
