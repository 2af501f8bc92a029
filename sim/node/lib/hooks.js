'use strict';
// The steps after a test, which `Cluster.run` and the setups for Jest and Vitest share.

// The default timeout of a test or hook. It exceeds the waits' 60 seconds, because a wait explains its own timeout.
const RUNNER_TIMEOUT_MS = 90_000;

const messageOf = (error) => String(error?.message ?? error);

// Returns the report for a failure, with a heading.
async function explain(kafka, error) {
  const full = Boolean(process.env.SEEDLOG_FULL_REPORT);
  const failure = messageOf(error).slice(0, 10_000);
  const report = await kafka.report({ failure, full });
  const page = await kafka.writePage({ failure })
    .then((file) => `page: ${file}`, (problem) => `Failed to write the page: ${messageOf(problem)}`);
  return `Kafka events${full ? '' : ' (all: SEEDLOG_FULL_REPORT=1)'}:\n${report}\n${page}`;
}

async function withReport(kafka, cause) {
  return new Error(`${messageOf(cause)}\n${await explain(kafka, cause)}`, { cause });
}

// Throws the report of a failed test, or verifies a test that has passed. Without a reset, a rule may be meant for a
// later test, so nothing is verified.
async function finishTest(kafka, errors, reset) {
  try {
    if (errors.length > 0) {
      const report = new Error(await explain(kafka, errors[0]));
      report.stack = report.message;
      throw report;
    }
    if (reset) await kafka.verify().catch(async (cause) => { throw await withReport(kafka, cause); });
  } finally {
    if (reset) await kafka.reset();
  }
}

module.exports = { RUNNER_TIMEOUT_MS, finishTest, withReport };
