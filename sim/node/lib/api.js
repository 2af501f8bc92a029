'use strict';
// Starts `seedlog test-cluster`, and calls its HTTP API.

const { spawn } = require('node:child_process');
const { randomUUID } = require('node:crypto');
const { once } = require('node:events');
const http = require('node:http');
const { createInterface } = require('node:readline');
const { text } = require('node:stream/consumers');
const launcher = require('./launcher');

class WaitTimeout extends Error {
  name = 'WaitTimeout';
}

const snakeCase = (name) => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);

async function post(url, fields, headers = {}) {
  const request = http.request(url, { method: 'POST', headers, agent: false }).end(JSON.stringify(fields));
  const [response] = await once(request, 'response');
  return { status: response.statusCode, result: JSON.parse(await text(response)) };
}

// The cluster's process. It exits when its standard input closes, so it never outlives the test runner.
class Api {
  #token = randomUUID();
  #errors = '';
  #child;
  #closed;

  async start(options) {
    const [program, ...args] = [...launcher.command(), '--exit-on-eof', ...options];
    const env = { ...process.env, SEEDLOG_TEST_TOKEN: this.#token };
    const stdio = ['pipe', 'pipe', env.SEEDLOG_LOG_LEVEL ? 'inherit' : 'pipe'];
    this.#child = spawn(program, args, { env, stdio, detached: true, windowsHide: true });
    await once(this.#child, 'spawn');
    this.#closed = once(this.#child, 'close');
    this.#child.stderr?.on('data', (chunk) => { this.#errors += chunk; });
    // The JVM prints its own warnings to standard output.
    for await (const line of createInterface({ input: this.#child.stdout })) {
      if (line.startsWith('{')) {
        this.addresses = JSON.parse(line);
        // A forgotten close() must not keep the test runner alive.
        this.#handles().forEach((handle) => handle?.unref());
        return this;
      }
      this.#errors += `${line}\n`;
    }
    await this.#closed;
    throw new Error(`The test cluster failed to start. ${this.#errors}`.trim());
  }

  // The data that another process needs for `attach`.
  connection() {
    return { addresses: this.addresses, token: this.#token };
  }

  // Uses a cluster that another process owns. `close` leaves that cluster running.
  attach({ addresses, token }) {
    this.addresses = addresses;
    this.#token = token;
    return this;
  }

  #handles() {
    return [this.#child, ...this.#child.stdio];
  }

  async call(path, fields = {}) {
    const headers = { Authorization: `Bearer ${this.#token}` };
    const body = Object.fromEntries(Object.entries(fields).map(([name, value]) => [snakeCase(name), value]));
    const { status, result } = await post(this.addresses.url + path, body, headers).catch((error) => {
      throw new Error(`The test cluster did not respond: ${error.message}. ${this.#errors}`.trim());
    });
    if (status === 200) return result;
    throw status === 504 ? new WaitTimeout(result.error) : Object.assign(new Error(result.error), { status });
  }

  async close() {
    if (!this.#child) return;
    this.#handles().forEach((handle) => handle?.ref());
    this.#child.stdin.end();
    await this.#closed;
  }
}

module.exports = { Api, WaitTimeout, post };
