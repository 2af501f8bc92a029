'use strict';
// A Kafka-compatible test cluster with fault injection. index.d.ts documents the API.

const { Api, WaitTimeout } = require('./lib/api');
const { Cluster } = require('./lib/cluster');
const { clusterArguments } = require('./lib/options');

async function startCluster(options) {
  return new Cluster(await new Api().start(clusterArguments(options)));
}

module.exports = { startCluster, WaitTimeout };
