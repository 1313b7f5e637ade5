// Encodes the exports of `generate-otlp.mjs` as protobuf, framed as by the Collector's file exporter.
import protobuf from 'protobufjs/minimal.js';

const WIRE_TYPES = { uint32: 0, int64: 0, fixed64: 1 };
const SIZED = 2;

// The number and the type of each field that the generator uses. A type is a method of the writer, `id` or a message.
const VALUE = { stringValue: [1, 'string'], intValue: [3, 'int64'] };
const PAIR = { key: [1, 'string'], value: [2, VALUE] };
const SPAN = {
  traceId: [1, 'id'],
  spanId: [2, 'id'],
  parentSpanId: [4, 'id'],
  name: [5, 'string'],
  kind: [6, 'uint32'],
  startTimeUnixNano: [7, 'fixed64'],
  endTimeUnixNano: [8, 'fixed64'],
  attributes: [9, PAIR],
  status: [15, { code: [3, 'uint32'] }],
};
const RECORD = {
  timeUnixNano: [1, 'fixed64'],
  severityText: [3, 'string'],
  body: [5, VALUE],
  attributes: [6, PAIR],
  traceId: [9, 'id'],
  spanId: [10, 'id'],
};
const SCOPE = { scope: [1, { name: [1, 'string'] }], spans: [2, SPAN], logRecords: [2, RECORD] };
const RESOURCE = { resource: [1, { attributes: [1, PAIR] }], scopeSpans: [2, SCOPE], scopeLogs: [2, SCOPE] };
const EXPORT = { resourceSpans: [1, RESOURCE], resourceLogs: [1, RESOURCE] };

function writeMessage(writer, fields, message) {
  for (const [name, [number, type]] of Object.entries(fields))
    for (const value of [message[name] ?? []].flat()) {
      writer.uint32((number << 3) | (typeof type === 'string' ? (WIRE_TYPES[type] ?? SIZED) : SIZED));
      if (type === 'id') writer.bytes(Buffer.from(value, 'hex'));
      else if (typeof type === 'string') writer[type](value);
      else writeMessage(writer.fork(), type, value).ldelim();
    }
  return writer;
}

/** An export, after its length in four bytes. */
export function encodeExport(request) {
  const bytes = writeMessage(protobuf.Writer.create(), EXPORT, request).finish();
  const length = Buffer.alloc(4);
  length.writeUInt32BE(bytes.length);
  return Buffer.concat([length, bytes]);
}
