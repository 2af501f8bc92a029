'use strict';
// Converts records to and from the JSON format of the HTTP API.

const toBuffer = (view) => Buffer.from(view.buffer, view.byteOffset, view.byteLength);

function encode(name, data) {
  if (ArrayBuffer.isView(data)) return { [`${name}_base64`]: toBuffer(data).toString('base64') };
  return { [name]: data == null || typeof data === 'string' ? data : JSON.stringify(data) };
}

function decode(name, fields) {
  if (!(name in fields)) return Buffer.from(fields[`${name}_base64`], 'base64');
  return fields[name] === null ? null : Buffer.from(fields[name]);
}

// Accepts a [name, value] pair, { key, value }, or node-rdkafka's { name: value }.
function headerPairs(header) {
  if (Array.isArray(header) && header.length === 2) return [header];
  if (header === null || typeof header !== 'object' || Array.isArray(header)) {
    throw new TypeError(`a header must be a [name, value] pair or an object, not ${JSON.stringify(header)}`);
  }
  return Object.keys(header).sort().join() === 'key,value' ? [[header.key, header.value]] : Object.entries(header);
}

// Accepts an array of headers, a Map, or KafkaJS's object, in which an array repeats the header.
function encodeHeaders(headers) {
  const pairs = headers[Symbol.iterator] ? [...headers].flatMap(headerPairs)
    : Object.entries(headers).flatMap(([name, values]) => [values].flat().map((value) => [name, value]));
  return pairs.filter(([, value]) => value !== undefined)
    .map(([name, value]) => ({ key: String(name), ...encode('value', value) }));
}

// The cluster applies a schema to the value's JSON.
function toJson(record, hasSchema) {
  const encodeValue = (value) => encode('value', hasSchema && value != null ? JSON.stringify(value) : value);
  if (record === null || typeof record !== 'object' || ArrayBuffer.isView(record)) return encodeValue(record);
  const { key, value, headers, ...others } = record;
  if (value === undefined) throw new TypeError('a record needs a value; to write JSON, use { value: { ... } }');
  return {
    ...others,
    ...encode('key', key),
    ...encodeValue(value),
    headers: encodeHeaders(headers ?? []),
  };
}

function fromJson(fields) {
  const { partition, offset, timestamp } = fields;
  const headers = fields.headers.map((header) => [header.key, decode('value', header)]);
  const record = { key: decode('key', fields), value: decode('value', fields), headers, partition, offset, timestamp };
  if (fields.value_json) record.decoded = JSON.parse(fields.value_json);
  if (fields.key_json) record.decodedKey = JSON.parse(fields.key_json);
  if (fields.value_error ?? fields.key_error) record.decodeError = fields.value_error ?? fields.key_error;
  return record;
}

// Formats a match function's result as the cluster formats keys and values, so that 7, '7' and its bytes match.
function idText(id) {
  if (id == null) return null;
  if (!ArrayBuffer.isView(id)) return typeof id === 'object' ? JSON.stringify(id) : String(id);
  const bytes = toBuffer(id);
  return bytes.equals(Buffer.from(bytes.toString())) ? bytes.toString() : `0x${bytes.toString('hex')}`;
}

module.exports = { fromJson, idText, toJson };
