'use strict';
// Runs the application under test as a child process.

const { spawn } = require('node:child_process');
const { once } = require('node:events');
const { constants } = require('node:os');
const { setTimeout: delay } = require('node:timers/promises');
const { named } = require('./options');
const { Output } = require('./output');

// Kills a process group when standard input closes, which also happens if the test runner gets SIGKILL.
const WATCHDOG = 'read -r _; kill -s KILL -- "-$0" 2>/dev/null';

const within = (timeoutMs, promise) => Promise.race([promise, delay(timeoutMs, undefined, { ref: false })]);

class Process {
  #cluster;
  #api;
  #command;
  #options;
  #allProcesses;
  // The child process, its watchdog, its output, and a promise for its exit. Null if it is not started.
  #run = null;
  #held = null;

  constructor(cluster, api, name, command, options, allProcesses) {
    this.#allProcesses = allProcesses;
    this.#cluster = cluster;
    this.#api = api;
    this.name = name;
    this.#command = command;
    this.#options = options;
  }

  #note(line, fields) {
    return this.#api.call('/report/add', { source: this.name, lines: [line], important: true, ...fields });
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

  async #signal(...signals) {
    await this.check();
    try {
      signals.forEach((signal) => process.kill(-this.#requireRun().child.pid, signal));
    } catch (error) {
      if (error.code !== 'ESRCH') throw error;
    }
  }

  async #endHold(action) {
    await this.#held?.[action]();
    this.#held = null;
  }

  // For the cluster: fails if the process has crashed.
  async check() {
    if (this.#run && this.#status()) {
      const { output } = this.#run;
      throw new Error([`${this.name} exited with status ${await this.wait()}.`, ...output.summary()].join('\n  '));
    }
  }

  // For the cluster: sends the output that has been read so far.
  async flushOutput() {
    await this.#run?.output.flush();
  }

  // For the cluster: kills the process group.
  async end() {
    const run = this.#run;
    if (!run) return;
    this.#run = null;
    run.watchdog.stdin.end();
    await run.exited;
    // A child that has left the process group may keep the output open.
    await within(5_000, run.output.ended);
    await run.output.close();
  }

  async start() {
    await this.check();
    if (this.#run && this.#status() === null) return;
    await this.end();
    const [program, ...args] = this.#command;
    // One microsecond earlier, so that the start precedes any output in the same millisecond.
    const startUs = Date.now() * 1_000 - 1;
    const child = spawn(program, args, { ...this.#options, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
    await once(child, 'spawn');
    this.#run = {
      child,
      watchdog: spawn('sh', ['-c', WATCHDOG, child.pid], { detached: true, stdio: ['pipe', 'ignore', 'ignore'] }),
      exited: once(child, 'exit'),
      output: new Output(this.#api, this.name, [child.stdout, child.stderr]),
      isPaused: false,
    };
    await this.#note('started', { timesUs: [startUs] });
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
    await this.#signal('SIGKILL');
    // This reads the remaining output, which precedes the kill in the report.
    await this.end();
    await this.#note('killed');
    await this.#endHold('discard');
  }

  async pause() {
    await this.#signal('SIGSTOP');
    this.#run.isPaused = true;
    await this.#note('paused');
  }

  async resume() {
    if (this.#requireRun().isPaused) {
      await this.#signal('SIGCONT');
      await this.#note('resumed');
    }
    this.#run.isPaused = false;
    await this.#endHold('release');
  }

  async stop(options) {
    await this.#signal('SIGTERM', 'SIGCONT');
    await this.#note('gets SIGTERM');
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
