'use strict';
// Translates the cluster's addresses and security into the settings of each client library.

const MECHANISMS = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'];

// Returns null for a cluster without SASL.
function saslOf({ passwords }, options = {}) {
  if (typeof options !== 'object') throw new TypeError(`expected an object with options, but got ${options}`);
  const { user = 'test', mechanism = 'PLAIN', ...unknown } = options;
  if (Object.keys(unknown).length > 0) throw new TypeError(`unknown options: ${Object.keys(unknown)}`);
  if (!passwords) {
    if (!options.user && !options.mechanism) return null;
    throw new TypeError("a user or mechanism needs the cluster option security: 'SASL_SSL' or 'SASL_PLAINTEXT'");
  }
  if (!Object.hasOwn(passwords, user)) {
    throw new TypeError(`user must be one of ${Object.keys(passwords).join(', ')}, not ${user}`);
  }
  if (!MECHANISMS.includes(mechanism.toUpperCase())) {
    throw new TypeError(`mechanism must be one of ${MECHANISMS.join(', ')}, not ${mechanism}`);
  }
  return { mechanism: mechanism.toUpperCase(), username: user, password: passwords[user] };
}

function kafkajsConfig({ bootstrap_servers: servers, security }, options) {
  const sasl = saslOf(security, options);
  return {
    brokers: servers.split(','),
    ...security.ca_pem && { ssl: { ca: [security.ca_pem] } },
    ...sasl && { sasl: { ...sasl, mechanism: sasl.mechanism.toLowerCase() } },
  };
}

function librdkafkaConfig({ bootstrap_servers: servers, security }, options) {
  const sasl = saslOf(security, options);
  return {
    'bootstrap.servers': servers,
    'security.protocol': security.protocol.toLowerCase(),
    ...security.ca_file && { 'ssl.ca.location': security.ca_file },
    ...sasl && { 'sasl.mechanism': sasl.mechanism, 'sasl.username': sasl.username, 'sasl.password': sasl.password },
  };
}

module.exports = { kafkajsConfig, librdkafkaConfig };
