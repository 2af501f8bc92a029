'use strict';
// Runs the application under test as a child process.

const { spawn } = require('node:child_process');
const { once } = require('node:events');
const { constants } = require('node:os');
const { createInterface } = require('node:readline');
const { setTimeout: delay } = require('node:timers/promises');
const { named } = require('./options');

// Kills a process group when standard input closes, which also happens if the test runner gets SIGKILL.
const WATCHDOG = 'read -r _; kill -s KILL -- "-$0" 2>/dev/null';
const MAX_LINE_LENGTH = 2_000;
const LAST_LINES = 15;

const within = (timeoutMs, promise) => Promise.race([promise, delay(timeoutMs, undefined, { ref: false })]);

class Process {
  #cluster;
  #api;
  #command;
  #options;
  #allProcesses;
  // The child process, its watchdog, and promises for its exit and the end of its output. Null if it is not started.
  #run = null;
  #held = null;
  #lastLines = [];

  constructor(cluster, api, name, command, options, allProcesses) {
    this.#allProcesses = allProcesses;
    this.#cluster = cluster;
    this.#api = api;
    this.name = name;
    this.#command = command;
    this.#options = options;
  }

  #note(line, important = true) {
    return this.#api.call('/report/add', { source: this.name, lines: [line], important });
  }

  async #forwardOutput(input) {
    for await (const line of createInterface({ input })) {
      if (line.trim()) {
        this.#lastLines = [...this.#lastLines, line.slice(0, MAX_LINE_LENGTH)].slice(-LAST_LINES);
        await this.#note(this.#lastLines.at(-1), false);
      }
    }
  }

  #requireRun() {
    if (!this.#run) throw new Error(`${this.name} is not running; start it first`);
    return this.#run;
  }

  // Null while the process is running.
  #status() {
    const { exitCode, signalCode } = this.#requireRun().child;
    return signalCode ? -constants.signals[signalCode] : exitCode;
  }

  async #signal(event, ...signals) {
    await this.check();
    try {
      signals.forEach((signal) => process.kill(-this.#requireRun().child.pid, signal));
    } catch (error) {
      if (error.code !== 'ESRCH') throw error;
    }
    await this.#note(event);
  }

  async #endHold(action) {
    await this.#held?.[action]();
    this.#held = null;
  }

  // For the cluster: fails if the process has crashed.
  async check() {
    if (this.#run && this.#status()) {
      throw new Error([`${this.name} exited with status ${await this.wait()}.`, ...this.#lastLines].join('\n  '));
    }
  }

  // For the cluster: kills the process group.
  async end() {
    const run = this.#run;
    if (!run) return;
    this.#run = null;
    run.watchdog.stdin.end();
    await run.exited;
    // A child that has left the process group may keep the output open.
    await within(5_000, run.output);
  }

  async start() {
    await this.check();
    if (this.#run && this.#status() === null) return;
    await this.end();
    const [program, ...args] = this.#command;
    const child = spawn(program, args, { ...this.#options, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
    await once(child, 'spawn');
    this.#run = {
      child,
      watchdog: spawn('sh', ['-c', WATCHDOG, child.pid], { detached: true, stdio: ['pipe', 'ignore', 'ignore'] }),
      exited: once(child, 'exit'),
      output: Promise.allSettled([child.stdout, child.stderr].map((stream) => this.#forwardOutput(stream))),
      isPaused: false,
    };
    await this.#note('started');
  }

  async runUntil(api, options) {
    const { timeoutMs, ...selectors } = named(options);
    const hasSelector = Object.keys(selectors).some((name) => name !== 'skip');
    if (!hasSelector && this.#allProcesses.some((each) => each !== this && each.#run)) {
      throw new Error('another process could send this request; add a selector such as clientId');
    }
    const rule = await this.#cluster.fault(api, { ...selectors, action: 'hold' });
    if (this.#run) await this.resume();
    await this.start();
    this.#held = rule;
    await rule.wait({ timeoutMs });
  }

  async kill() {
    await this.#signal('killed', 'SIGKILL');
    await this.end();
    await this.#endHold('discard');
  }

  async pause() {
    await this.#signal('paused', 'SIGSTOP');
    this.#run.isPaused = true;
  }

  async resume() {
    if (this.#requireRun().isPaused) await this.#signal('resumed', 'SIGCONT');
    this.#run.isPaused = false;
    await this.#endHold('release');
  }

  async stop(options) {
    await this.#signal('gets SIGTERM', 'SIGTERM', 'SIGCONT');
    await this.#endHold('release');
    return this.wait(options);
  }

  async wait(options) {
    const { timeoutMs = 60_000 } = named(options);
    await within(timeoutMs, this.#requireRun().exited);
    const status = this.#status();
    if (status === null) throw new Error(`${this.name} is still running after ${timeoutMs} ms.`);
    await this.end();
    await this.#note(`exited with status ${status}`);
    return status;
  }
}

module.exports = { Process };
