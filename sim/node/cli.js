#!/usr/bin/env node
'use strict';
// `npx seedlog-test build-cache` builds the class cache, which makes the cluster start faster.

const { buildCache } = require('./lib/launcher');

try {
  if (process.argv.slice(2).join(' ') !== 'build-cache') throw new Error('usage: seedlog-test build-cache');
  console.log(`Built ${buildCache()}`);
} catch (error) {
  console.error(error.message);
  process.exitCode = 1;
}
