import { gzipSync } from 'node:zlib';
import { iso } from '#common/iso';

const START_MS = Date.UTC(2025, 4, 6, 23, 30);
const timeOf = (i) => iso(START_MS + i * 1_000);
const nanos = (i) => `${START_MS + i * 1_000}000000`;
const text = (i) => `parcel #${i} packed`;
const plain = (i) => `${timeOf(i)} INFO ${text(i)}`;
const lines = (items) => `${items.join('\n')}\n`;
const streams = (ids) => [0, 1, 2].map((stream) => ids.filter((i) => i % 3 === stream));

const batch = (ids) => ({
  resourceLogs: streams(ids).map((own, stream) => ({
    resource: { attributes: [{ key: 'service.name', value: { stringValue: `shop-${stream}` } }] },
    scopeLogs: [{ logRecords: own.map((i) => ({ timeUnixNano: nanos(i), body: { stringValue: text(i) } })) }],
  })),
});

const loki = (ids) => ({
  status: 'success',
  data: {
    resultType: 'streams',
    result: streams(ids).map((own, stream) => ({
      stream: { pod: `shop-${stream}` },
      values: own.toReversed().map((i) => [nanos(i), text(i)]),
    })),
  },
});

const otlp = (ids) =>
  lines(ids.filter((i) => i % 30 === 0).map((i) => JSON.stringify(batch(ids.slice(i, i + 30)))));
const withTies = (ids) => lines(ids.toReversed().map((i) => `${timeOf(i >> 2)} INFO ${text(i)}`));

/** Ways to save records that are numbered in the order of their times, by file name. */
export const EXPORTS = {
  'plain.log': (ids) => lines(ids.map(plain)),
  'traces.log': (ids) =>
    lines(ids.map((i) => `${timeOf(i)} WARN ${text(i)}\njava.io.IOException: late\n\tat a.B.c(B.java:1)`)),
  'dateless.log': (ids) => lines(ids.map((i) => `${timeOf(i).slice(11, 23)} INFO ${text(i)}`)),
  'newest-first.log': withTies,
  'newest-first.log.gz': (ids) => gzipSync(withTies(ids)),
  'headings.log': (ids) =>
    lines(streams(ids).flatMap((own, stream) => [`==> shop-${stream}.log <==`, ...own.map(plain)])),
  'table.csv': (ids) =>
    lines(['time,level,message', ...ids.toReversed().map((i) => `${timeOf(i)},INFO,"${text(i)}\nwell"`)]),
  'pretty.json': (ids) =>
    lines(ids.toReversed().map((i) => JSON.stringify({ time: timeOf(i), message: text(i) }, null, 2))),
  'loki.json': (ids) => JSON.stringify(loki(ids)),
  'loki-pretty.json': (ids) => JSON.stringify(loki(ids), null, 2),
  'otlp.jsonl.gz': (ids) => gzipSync(otlp(ids)),
};

export const upTo = (count) => Array.from({ length: count }, (_, i) => i);

/** The number of the record in a row or a line of an answer. */
export const numberOf = (row) => Number(/#(\d+)/.exec(row.text ?? row)[1]);
