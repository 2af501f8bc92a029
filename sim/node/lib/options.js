'use strict';
// Checks and converts the options that users pass.

const DURATIONS = ['delay', 'duration', 'timeout'];

// Returns a copy of an options object, with whole milliseconds.
function named(options = {}) {
  // Spreading would silently ignore a number.
  if (typeof options !== 'object') throw new TypeError(`expected an object with options, but got ${options}`);
  const checked = { ...options };
  for (const name of DURATIONS) {
    if (name in checked) throw new TypeError(`use ${name}Ms, in milliseconds, instead of ${name}`);
    const value = checked[`${name}Ms`];
    if (value === undefined) continue;
    if (typeof value !== 'number' || !(value >= 0)) {
      throw new TypeError(`${name}Ms must be a number of milliseconds, not ${JSON.stringify(value)}`);
    }
    checked[`${name}Ms`] = Math.round(value);
  }
  return checked;
}

// Converts numbers and booleans to strings. Null and undefined remove a variable.
function environment(variables) {
  return Object.fromEntries(Object.entries(variables).filter(([, value]) => value != null).map(([name, value]) => {
    if (typeof value === 'object') {
      throw new TypeError(`the environment variable ${name} must be a string, number or boolean`);
    }
    return [name, String(value)];
  }));
}

// The arguments of `seedlog test-cluster`.
function clusterArguments({ brokers = 3, topics = [], partitions = 1, config = {}, ports = [], ...others } = {}) {
  const { security = 'PLAINTEXT', containerHost, schemaRegistry = false, ...unknown } = others;
  if (Object.keys(unknown).length > 0) throw new TypeError(`unknown options: ${Object.keys(unknown)}`);
  return [
    `--brokers=${brokers}`,
    `--partitions=${partitions}`,
    `--security=${security}`,
    ...containerHost ? [`--container-host=${containerHost}`] : [],
    ...[topics].flat().map((topic) => `--topic=${topic}`),
    ...Object.entries(config).map(([name, value]) => `--override=${name}=${value}`),
    ...ports.map((port) => `--ports=${port}`),
    ...(schemaRegistry ? ['--schema-registry'] : []),
  ];
}

module.exports = { clusterArguments, environment, named };
