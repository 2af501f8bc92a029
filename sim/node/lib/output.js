'use strict';
// Forwards an application's output to the report. The Python package's _output.py follows the same rules.

const { once } = require('node:events');
const { createInterface } = require('node:readline');
const { setImmediate } = require('node:timers');

// The cluster shortens a line to 2,000 characters, and marks the omission.
const MAX_LINE_LENGTH = 2_001;
const MAX_BUFFERED_LINES = 10_000;
const MAX_BATCH_LINES = 500;
const LAST_LINES = 20;
const ERROR = /^([\w.$]*(Error|Exception)\b|panic:)/;
const STACK_FRAME = /^\s+at /;

// The output of one run of a process. Lines are stamped with the time when they are read, and sent in batches. The
// buffer in between drops its oldest lines when it is full, so a slow cluster never slows the application.
class Output {
  #api;
  #source;
  #buffer = [];
  #dropped = 0;
  #lastLines = [];
  #lineCount = 0;
  // The last line that looks like the start of an exception.
  #lastError = null;
  // The end of the last send that was scheduled.
  #sent = Promise.resolve();
  #isClosed = false;

  constructor(api, source, streams) {
    this.#api = api;
    this.#source = source;
    const readers = streams.map((input) => createInterface({ input }).on('line', (line) => this.#add(line)));
    // Reads one chunk per event loop iteration, so that a flood of output cannot starve the test.
    for (const stream of streams) {
      stream.on('data', () => {
        stream.pause();
        setImmediate(() => stream.resume());
      });
    }
    // Resolves at the end of all streams.
    this.ended = Promise.allSettled(readers.map((reader) => once(reader, 'close')));
  }

  #add(text) {
    const line = text.slice(0, MAX_LINE_LENGTH).trimEnd();
    if (!line || this.#isClosed) return;
    if (ERROR.test(line)) this.#lastError = line;
    if (STACK_FRAME.test(line) && /^\S/.test(this.#lastLines.at(-1) ?? '')) this.#lastError = this.#lastLines.at(-1);
    if (this.#lastLines.push(line) > LAST_LINES) this.#lastLines.shift();
    this.#lineCount++;
    const size = this.#buffer.push([Date.now() * 1_000, line]);
    if (size === 1) this.#sent = this.#sent.then(() => this.#send()).catch(() => {});
    if (size > MAX_BUFFERED_LINES) {
      // Removing one line at a time would copy the buffer for every line.
      this.#dropped += this.#buffer.splice(0, MAX_BATCH_LINES).length;
    }
  }

  async #send() {
    const lines = this.#buffer.splice(0);
    const note = `(${this.#dropped} lines were dropped, because the output was too fast)`;
    if (this.#dropped > 0) lines.unshift([lines[0][0], note]);
    this.#dropped = 0;
    while (lines.length > 0) {
      const batch = lines.splice(0, MAX_BATCH_LINES);
      const fields = { lines: batch.map(([, line]) => line), timesUs: batch.map(([time]) => time) };
      await this.#api.call('/report/add', { source: this.#source, ...fields });
    }
  }

  // Waits until the lines that have been read so far are sent.
  flush() {
    return this.#sent;
  }

  // Sends the remaining lines. Later lines never reach another test's report.
  close() {
    this.#isClosed = true;
    return this.flush();
  }

  // The last lines, preceded by the last error if later output has displaced it.
  summary() {
    const omitted = this.#lineCount - this.#lastLines.length;
    const isDisplaced = this.#lastError && !this.#lastLines.includes(this.#lastError);
    return [
      ...isDisplaced ? [`Its last error: ${this.#lastError}`] : [],
      ...omitted > 0 ? [`(${omitted} earlier lines are omitted)`] : [],
      ...this.#lastLines,
    ];
  }
}

module.exports = { Output };
