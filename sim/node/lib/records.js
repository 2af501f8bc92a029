'use strict';
// Converts records to and from the JSON format of the HTTP API.

function encode(name, data) {
  if (ArrayBuffer.isView(data)) return { [`${name}_base64`]: Buffer.from(data).toString('base64') };
  return { [name]: data == null || typeof data === 'string' ? data : JSON.stringify(data) };
}

function decode(name, fields) {
  return name in fields ? fields[name] : Buffer.from(fields[`${name}_base64`], 'base64');
}

function toJson(record) {
  if (record === null || typeof record !== 'object' || ArrayBuffer.isView(record)) return encode('value', record);
  const { key, value, headers = {}, ...others } = record;
  if (value === undefined) throw new TypeError('a record needs a value; to write JSON, use { value: { ... } }');
  return {
    ...others,
    ...encode('key', key),
    ...encode('value', value),
    headers: Object.entries(headers).map(([name, data]) => ({ key: name, ...encode('value', data) })),
  };
}

function fromJson(fields) {
  const { partition, offset, timestamp } = fields;
  const headers = Object.fromEntries(fields.headers.map((header) => [header.key, decode('value', header)]));
  return { key: decode('key', fields), value: decode('value', fields), headers, partition, offset, timestamp };
}

module.exports = { fromJson, toJson };
