import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { UserError } from '#common/user-error';
import { SpanSplitter } from '#telemetry/spans/readers/span-splitter';
import { answerOf } from '../../../analysis/traces/fixtures.ts';
import { jaeger, jsonLines, logRecords, otlp, otlpLog, tempo, zipkin } from './sample-exports.ts';

const SEED = 20_261_103;
const TIMEOUT_MS = 60_000;

const choices = fc.array(fc.nat(1000), { minLength: 1, maxLength: 30 });
const SPACES = ['', '', ' ', '  ', '\t', '\n', '\r\n', '\n  '];

/** Writes JSON with the white space and the key order that a list of numbers selects. */
function write(document: unknown, picks: readonly number[], spaces = SPACES): string {
  let used = 0;
  const pick = (): number => picks[used++ % picks.length] ?? 0;
  const pad = (text: string): string =>
    `${spaces[pick() % spaces.length]}${text}${spaces[pick() % spaces.length]}`;
  const text = (value: unknown): string => {
    if (Array.isArray(value)) return `[${value.map((one) => pad(text(one))).join(',') || pad('')}]`;
    if (typeof value !== 'object' || value === null) return JSON.stringify(value);
    const members = Object.entries(value)
      .filter(([, member]) => member !== undefined)
      .map(([key, member]) => ({ rank: pick(), text: `${pad(JSON.stringify(key))}:${pad(text(member))}` }))
      .sort((a, b) => a.rank - b.rank);
    return `{${members.map((member) => member.text).join(',')}}`;
  };
  return text(document);
}

const encoding = fc.constantFrom<(text: string) => Buffer>(
  (text) => Buffer.from(text),
  (text) => Buffer.from(`\ufeff${text}`),
  (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
);
const tagValue = fc.oneof(fc.string(), fc.constantFrom([], {}, '"spans":[', '\\', '\n{', 7, null));
const tagsNamed = (...names: string[]) => fc.dictionary(fc.constantFrom(...names), tagValue);
const STRUCTURAL = ['data', 'spans', 'batches', 'hits', 'processes', 'localEndpoint', 'resourceSpans'];

async function resultOf(body: unknown): Promise<unknown> {
  const { summary, traces, causality, warnings } = await answerOf({ 'a.json': body });
  return { summary, traces, causality, warnings };
}

describe('changes of white space, key order and encoding', { timeout: TIMEOUT_MS }, () => {
  it.each(Object.entries({ otlp, jaeger, zipkin, tempo }))('leave %s the same', async (_name, sample) => {
    const clean = await resultOf(sample());
    const tags = tagsNamed(...STRUCTURAL, 'message', 'msg', 'level', 'traceId', 'status');
    await fc.assert(
      fc.asyncProperty(tags, choices, encoding, async (extra, picks, encode) => {
        expect(await resultOf(encode(write(sample(extra), picks)))).toEqual(clean);
      }),
      { seed: SEED, numRuns: 40 },
    );
  });

  it('leave a log with trace ids and clocks the same', async () => {
    const records = (extra = {}) => logRecords(extra).map((one) => ({ ...one, vc: { [one.service]: 1 } }));
    const clean = await resultOf(jsonLines(records()));
    const tags = tagsNamed('data', 'spans', 'batches', 'hits', 'processes');
    await fc.assert(
      fc.asyncProperty(tags, choices, encoding, async (extra, picks, encode) => {
        const lines = records(extra).map((record) => write(record, picks, ['', ' ', '  ', '\t']));
        expect(await resultOf(encode(lines.join('\r\n')))).toEqual(clean);
      }),
      { seed: SEED, numRuns: 40 },
    );
  });
});

const SAMPLES = [
  ...[otlp(), jaeger(), zipkin(), { trace: tempo(), status: 'PARTIAL' }].map((one) => JSON.stringify(one)),
  JSON.stringify(jaeger(), null, 1).replace(/^ +/gm, ''),
  jsonLines([otlpLog('c0ffee00'), otlp(), ...zipkin(), ...logRecords({ vc: { orders: 1 } })]),
  'a {"a":1}\nstart\nb {"a":1, "b":1}\ngot it\na {"a":2, "b":1}\nend\n',
];
const fragment = fc.oneof(
  fc.constantFrom(...'{}[]",:\\\n\0-', '\n{', '"spans":[', 'null', '1e999', '9'.repeat(12), '\ufeff'),
  fc.string({ unit: 'binary', maxLength: 4 }),
);
const damaged = fc
  .tuple(fc.constantFrom(...SAMPLES), fc.array(fc.tuple(fc.nat(), fc.nat(30), fragment), { maxLength: 6 }))
  .map(([sample, edits]) =>
    edits.reduce((text, [place, length, added]) => {
      const at = place % (text.length + 1);
      return text.slice(0, at) + added + text.slice(at + length);
    }, sample),
  );
/** A sample that is still JSON, with other values in some members. */
const mistyped = fc
  .tuple(
    fc.constantFrom<unknown>(otlp(), jaeger(), zipkin(), logRecords({ vc: { orders: 1 } })),
    fc.array(
      fc.tuple(
        fc.nat(60),
        fc.oneof(fc.jsonValue({ maxDepth: 1 }), fc.constantFrom(1e300, -1e18, 'constructor')),
      ),
    ),
  )
  .map(([sample, changes]) => {
    const byPlace = new Map(changes);
    let place = 0;
    return JSON.stringify(sample, (_key, value) => (byPlace.has(place++) ? byPlace.get(place - 1) : value));
  });

async function readOrRefuse(body: string | Uint8Array): Promise<void> {
  await answerOf({ 'a.json': body }, { analyze_flow: true, visualize: 'tree' }).catch((error: unknown) => {
    if (!(error instanceof UserError)) throw error;
  });
}

describe('any input', { timeout: TIMEOUT_MS }, () => {
  it('is read or refused with a UserError', async () => {
    await fc.assert(fc.asyncProperty(fc.oneof(damaged, mistyped, fc.uint8Array()), readOrRefuse), {
      seed: SEED,
      numRuns: 200,
    });
  });

  it.each(['[', '{"a":\n', '{"spans":[{"a":\n', '{"a":[{"spans":[]},', '[{},', '{"hits":{"hits":[', ' '])(
    'ends when %j is repeated many times',
    (piece) => readOrRefuse(piece.repeat(20_000)),
  );

  it('is split the same way regardless of chunk boundaries', async () => {
    const split = (bytes: Buffer, bare: boolean, sizes: readonly number[]): unknown[] => {
      const found: unknown[] = [];
      const receiver = {
        element: (value: unknown) => void found.push(value),
        open: () => 0,
        close: (_mark: number, envelope: unknown, hadSpans: boolean) => void found.push([envelope, hadSpans]),
      };
      const splitter = new SpanSplitter(receiver, bare);
      for (let at = 0, i = 0; at < bytes.length; i++) {
        const end = at + 1 + (sizes[i % sizes.length] ?? 0);
        splitter.push(bytes.subarray(at, end));
        at = end;
      }
      splitter.end();
      return [found, splitter.broken, splitter.truncated];
    };
    await fc.assert(
      fc.property(damaged, fc.boolean(), fc.array(fc.nat(40)), (text, bare, sizes) => {
        const bytes = Buffer.from(text);
        expect(split(bytes, bare, sizes)).toEqual(split(bytes, bare, [bytes.length]));
      }),
      { seed: SEED, numRuns: 500 },
    );
  });
});
