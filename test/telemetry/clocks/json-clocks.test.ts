import { describe, expect, it } from 'vitest';
import { answerOf } from '../../analysis/traces/fixtures.ts';
import { jsonLines, logRecords } from '../spans/readers/sample-exports.ts';

type Clock = Record<string, number>;

const EVENTS: [string, Clock][] = [
  ['a', { a: 1, b: 0 }],
  ['b', { a: 1, b: 1 }],
];
const ONE_MESSAGE = { hosts: 2, events: 2, messages: 1 };

const logOf = (record: (node: string, clock: Clock) => object, events = EVENTS): string =>
  jsonLines(events.map(([node, clock]) => record(node, clock)));

describe('a JSON log with vector clocks', () => {
  it.each<[string, (node: string, clock: Clock) => object]>([
    ['host and clock', (host, clock) => ({ host, clock, event: 'x' })],
    ['agentId and vectorClock', (agentId, vectorClock) => ({ agentId, vectorClock, message: 'x' })],
    ['node_id and vc', (node_id, vc) => ({ from: 'a', node_id, vc })],
    ['any name for the node', (who, vclock) => ({ peer: 'a', who, vclock })],
    ['a clock in a string', (node, clock) => ({ node, vector_clock: JSON.stringify(clock) })],
    ['counters as text', (node, { a, b }) => ({ node, vc: { a: `${a}`, b: `${b}` } })],
    ['nested fields', (replica, VectorClock) => ({ host: 'laptop', fields: { replica, VectorClock } })],
  ])('needs no parser: %s', async (_name, record) => {
    const { causality, warnings } = await answerOf({ 'x.log': logOf(record) });
    expect(causality).toMatchObject(ONE_MESSAGE);
    expect(warnings).toBeUndefined();
  });

  it('takes the node from the file name when no field has it', async () => {
    const files = Object.fromEntries(
      EVENTS.map(([node, vc]) => [`${node}.log`, jsonLines([{ from: 'a', vc }])]),
    );
    expect((await answerOf(files)).causality).toMatchObject(ONE_MESSAGE);
  });

  it('keeps its traces, however few and late the clocks are', async () => {
    const others = jsonLines(Array(300).fill(logRecords()).flat());
    const { causality, traces } = await answerOf({ 'x.log': others + logOf((node, vc) => ({ node, vc })) });
    expect(causality).toMatchObject(ONE_MESSAGE);
    expect(traces).toMatchObject([{ spans: 3 }]);
  });

  it.each([{ clock: { sec: 1, nsec: 2 } }, { clock: 17 }, { vc: { name: 'x' } }, { counts: { gateway: 1 } }])(
    'is not detected in %j',
    async (extra) => {
      const { causality, warnings } = await answerOf({
        'x.log': jsonLines(logRecords({ host: 'h', ...extra })),
      });
      expect([causality, warnings]).toEqual([undefined, undefined]);
    },
  );

  it('gets a warning when the clock has another shape', async () => {
    const { warnings } = await answerOf({ 'x.log': jsonLines(logRecords({ vectorClock: [1, 0] })) });
    expect(warnings?.join()).toContain("'vectorClock' was not read as a vector clock");
  });

  it('reports a single repeated clock as a duplicate', async () => {
    const { causality } = await answerOf({
      'x.log': logOf((node, vc) => ({ node, vc }), [...EVENTS, ...EVENTS.slice(1)]),
    });
    expect(causality).toMatchObject({ violations: [{ type: 'duplicate-event' }] });
  });
});

describe('a JSON log with version vectors', () => {
  const merges: [string, Clock][] = [
    ['a', { a: 1, b: 0 }],
    ['b', { a: 1, b: 0 }],
    ['b', { a: 1, b: 1 }],
    ['a', { a: 1, b: 1 }],
    ['a', { a: 1, b: 1 }],
  ];

  it('counts updates as events and finds no fault in merges', async () => {
    const { causality, warnings } = await answerOf({ 'x.log': logOf((node, vc) => ({ node, vc }), merges) });
    expect(causality).toMatchObject(ONE_MESSAGE);
    expect(causality).not.toHaveProperty('violations');
    expect(warnings?.join()).toContain('3 of 5 records');
  });

  it.each([1, 2])('reports a merge that is forgotten at counter %d', async (a) => {
    const log = logOf((node, vc) => ({ node, vc }), [...merges, ['a', { a, b: 0 }]]);
    expect((await answerOf({ 'x.log': log })).causality).toMatchObject({
      violations: [{ type: 'clock-backwards' }],
    });
  });
});

describe('clocks with escaped quotes', () => {
  const escaped = (clock: Clock): string => JSON.stringify(JSON.stringify(clock));
  const variables = Array.from({ length: 20 }, (_, i) => `/\\ x${i} = 0\n`).join('');
  const tlc = EVENTS.map(
    ([host, clock], i) =>
      `State ${i + 1}: <Step line 1>\n/\\ Host = "${host}"\n/\\ Clock = ${escaped(clock)}\n${variables}\n`,
  ).join('');

  it('are read from a TLC trace with many variables', async () => {
    expect((await answerOf({ 'x.out': tlc })).causality).toMatchObject(ONE_MESSAGE);
  });

  it.each(['"(?<clock>.*)"', '(?<clock>.*)'])('are read by a parser with %s', async (clock) => {
    const parser = String.raw`<(?<event>\w+).*\n.*Host = "(?<host>.*)"\n.*Clock = ${clock}`;
    expect((await answerOf({ 'x.out': tlc }, { parser })).causality).toMatchObject(ONE_MESSAGE);
  });

  it('are read on one line with their host, also in UTF-16', async () => {
    const text = EVENTS.map(([host, clock]) => `[${host}] ${escaped(clock).slice(1, -1)} step\r\n`).join('');
    const { causality } = await answerOf({ 'x.log': Buffer.from(`\ufeff${text}`, 'utf16le') });
    expect(causality).toMatchObject(ONE_MESSAGE);
  });
});
