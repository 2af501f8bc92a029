'use strict';
// Tests the installed package's setup for Jest and Vitest. Run this with `ci/sim/test-cluster.sh packages`.

const assert = require('node:assert/strict');
const { spawnSync } = require('node:child_process');
const { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } = require('node:fs');
const { extname, join } = require('node:path');
const { test } = require('node:test');

const RUNNERS = {
  jest: {
    spec: 'jest.spec.js',
    config: { testEnvironment: 'seedlog-test/jest', testEnvironmentOptions: { kafka: { topics: ['orders'] } } },
  },
  vitest: {
    spec: 'vitest.spec.mjs',
    config: { test: { globalSetup: 'seedlog-test/vitest-setup', testTimeout: 90_000 } },
  },
};

for (const [runner, { spec, config }] of Object.entries(RUNNERS)) {
  test(`${runner} shares a cluster per worker, resets it, and reports failures`, (context) => {
    const cwd = mkdtempSync(join(__dirname, '..', `${runner}-`));
    context.after(() => rmSync(cwd, { recursive: true }));
    for (const name of ['a', 'b', 'c']) copyFileSync(join(__dirname, spec), join(cwd, `${name}.test${extname(spec)}`));
    writeFileSync(join(cwd, `${runner}.config.mjs`), `export default ${JSON.stringify(config)}`);
    const program = join(__dirname, '..', 'node_modules', '.bin', runner);
    const options = runner === 'jest' ? ['--no-cache'] : ['--run'];
    const run = spawnSync(program, ['--maxWorkers=2', ...options], { cwd, env: { ...process.env, NO_COLOR: '1' } });
    const output = `${run.stdout}${run.stderr}`;
    assert.match(output, /Tests:? +6 failed\W+6 passed/);
    assert.match(output, /Kafka events.*\s+.*moves the leader of orders-0/);
    assert.match(output, /has never fired/);
    assert.equal(new Set(readFileSync(join(cwd, 'clusters'), 'utf8').trim().split('\n')).size, 2);
  });
}
