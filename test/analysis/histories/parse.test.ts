import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseHistory } from '#analysis/histories/read/parse';
import { UserError } from '#common/user-error';
import { checkText, sequential } from './check-text.ts';

/** One write and one read of it, in each supported format. */
const FORMATS: [string, string][] = [
  [
    'EDN with one operation per line',
    `; a comment
{:process 0, :type :invoke, :f :write, :value 1, :time 10}
{:process 0, :type :ok, :f :write, :value 1, :time 20}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value 1}`,
  ],
  [
    'EDN, one vector of records with tags',
    `[#jepsen.history.Op{:index 0, :process 0, :type :invoke, :f :write, :value 1}
 #jepsen.history.Op{:index 1, :process 0, :type :ok, :f :write, :value 1}
 {:index 2 :process 1 :type :invoke :f :read} {:index 3 :process 1 :type :ok :f :read :value 1}]`,
  ],
  [
    'log lines mixed with other lines',
    `2026-11-02 10:00:00,000 INFO [jepsen worker 0] jepsen.util: 0	:invoke	:write	1
2026-11-02 10:00:00,001 INFO [main] nothing: of interest
INFO  jepsen.util - 0	:ok	:write	1
INFO  jepsen.util - :nemesis	:info	:start	nil
INFO  jepsen.util - 1	:invoke	:read	nil
INFO  jepsen.util - 1	:ok	:read	1`,
  ],
  [
    'JSON in one list',
    `[{"process":0,"type":"invoke","f":"write","value":1},{"process":0,"type":"ok","f":"write","value":1},
{"process":1,"type":"invoke","f":"read","value":null},{"process":1,"type":"ok","f":"read","value":1}]`,
  ],
  [
    'JSON lines with other field names',
    `{"client": "a", "event": "call", "op": "put", "args": 1}
{"client": "a", "event": "return", "op": "put", "args": 1}
{"client": "b", "event": "call", "op": "get"}
{"client": "b", "event": "return", "op": "get", "result": 1}`,
  ],
];

describe('a history', () => {
  it.each(FORMATS)('is read from %s', async (_name, text) => {
    expect(await checkText(text)).toMatchObject({ verdict: 'valid', operations: 2 });
    const stale = text.replace(/(read.*|get.*)\b1(\D*)$/, '$12$2');
    expect(await checkText(stale, { initial_value: 0 })).toMatchObject({ verdict: 'invalid' });
  });

  it('is sorted by time if per-client histories were concatenated', async () => {
    const row = (process: number, type: string, f: string, value: number | null, second: number) =>
      JSON.stringify({ process, type, f, value, time: `2026-11-02T10:00:0${second}Z` });
    const writer = [
      row(0, 'invoke', 'write', 1, 0),
      row(0, 'ok', 'write', 1, 1),
      row(0, 'invoke', 'write', 2, 6),
    ];
    const reader = [row(1, 'invoke', 'read', null, 2), row(1, 'ok', 'read', 1, 3)];
    const answer = await checkText([...writer, row(0, 'ok', 'write', 2, 7), ...reader].join('\n'));
    expect(answer).toMatchObject({
      verdict: 'valid',
      warnings: [expect.stringContaining('not in time order')],
    });
    const sorted = await checkText([...writer.slice(0, 2), ...reader].join('\n'));
    expect(sorted.warnings).toBeUndefined();
  });

  it.each([
    (f: string, value: string) => `{:process 0, :type :ok, :f :${f}, :value ${value}}\n`,
    (f: string, value: string) => `{"process":0,"type":"ok","f":"${f}","value":${value}}\n`,
  ])('keeps every digit of a long integer (%#)', async (record) => {
    const check = (read: string) =>
      checkText(record('write', '9007199254740993') + record('read', read), { initial_value: 0 });
    expect(await check('9007199254740993')).toMatchObject({ verdict: 'valid' });
    expect(await check('9007199254740992')).toMatchObject({ verdict: 'invalid' });
  });

  it('can be passed as records', async () => {
    const history = [
      { process: 0, type: 'ok', f: 'write', value: 1 },
      { process: 0, type: 'ok', f: 'read', value: 1 },
    ];
    expect(await checkText('', { history })).toMatchObject({ verdict: 'valid', operations: 2 });
  });

  it.each([
    ['', /contains no operations/],
    ['some words', /contains no operations/],
    ['{:process 0, :type :invoke', /Line 1 .*ends in the middle of a value/],
    ['{"process": 0, "type": "ok"}', /Line 1 has no valid 'f'/],
    ['\n{:process 0, :f :read, :value 1}', /Line 2 has no valid 'type'/],
    ['{:process 0, :type :ok, :f :read, :value ]}', /unmatched/],
    ['{:process 0, :type :ok, :f :read, :value}', /Line 1 .*an even number of forms/],
    [`${'['.repeat(3)}{:a ${'['.repeat(100_000)}`, /nested more than 200 deep/],
    ['{"process": 0, "type": "ok", "f": read}', /Line 1 is neither EDN nor JSON/],
    ['{:process 0, :type :ok, :f :read}\nstray', /Line 2 .*outside a record/],
    ['0 :invoke :cas [1 2', /ends in the middle of a value/],
    ['0 :invoke :dance 1', /No model fits.*dance/],
  ])('is rejected with the reason if invalid: %.40s', async (text, message) => {
    await expect(checkText(text)).rejects.toThrow(message);
  });
});

describe("EDN's symbolic numbers", () => {
  const parsed = (written: string) =>
    parseHistory(`{:process 0, :type :ok, :f :write, :value ${written}}`).events[0]?.value;

  it.each<[string, unknown]>([
    ['##NaN', Number.NaN],
    ['##Inf, :time 1', Infinity],
    ['[##-Inf,##Inf 1 (##NaN)]', [-Infinity, Infinity, 1, [Number.NaN]]],
    ['{##Inf #{##NaN}}', new Map([['Infinity', [Number.NaN]]])],
    ['[#_##NaN #_ ##Inf 1]', [1]],
    ['[\n##NaN;why\n]', [Number.NaN]],
    ['[\\" ##NaN \\; ##Inf]', ['"', Number.NaN, ';', Infinity]],
    ['[1 ; 5" of ##Inf\n ##NaN 9007199254740993]', [1, Number.NaN, '9007199254740993']],
    ['"a \\" ##NaN "', 'a " ##NaN '],
    ['[:##NaN a##Inf]', ['##NaN', 'a##Inf']],
  ])('are read only as whole values: %j', (written, value) => {
    expect(parsed(written)).toEqual(value);
  });

  it.each([
    ['##NaN', '##NaN', 'valid'],
    ['##Inf', '##Inf', 'valid'],
    ['##Inf', '##-Inf', 'invalid'],
    ['##NaN', '"NaN"', 'invalid'],
    ['1', '##NaN', 'invalid'],
  ])('make a write of %s and a read of %s %s', async (written, read, verdict) => {
    const register = sequential(`0 write ${written}`, `1 read ${read}`);
    expect(await checkText(register, { initial_value: 0 })).toMatchObject({ verdict });
    const list = sequential(`0 txn [[:append :x ${written}]]`, `1 txn [[:r :x [${read}]]]`);
    expect(await checkText(list)).toMatchObject({ verdict });
    const set = sequential(`0 add ${written}`, `1 read #{${read}}`);
    expect(await checkText(set, { model: 'set' })).toMatchObject({ verdict });
  });

  it('are never the total of a bank', async () => {
    const reads = sequential('0 read {0 ##NaN, 1 5}', '0 read {0 ##NaN, 1 5}', '0 read {0 5, 1 5}');
    expect(JSON.stringify(await checkText(reads, { model: 'bank' }))).toContain('NaN instead of 10');
  });

  it('are refused as the change of a counter', async () => {
    const text = sequential('0 add ##NaN', '1 read 1');
    await expect(checkText(text, { model: 'counter' })).rejects.toThrow(/Line 1: .* changes by NaN/);
  });
});

const SEED = 20_261_103;

const event = fc.record({
  process: fc.nat(3),
  type: fc.constantFrom('invoke', 'ok', 'fail', 'info'),
  f: fc.constantFrom('read', 'write'),
  value: fc.option(fc.nat(5)),
});
type Event = typeof event extends fc.Arbitrary<infer T> ? T : never;
const events = fc.array(event, { minLength: 1, maxLength: 8 });

const form = fc.record({
  syntax: fc.constantFrom('edn', 'json', 'log'),
  keys: fc.shuffledSubarray<keyof Event>(['process', 'type', 'f', 'value'], { minLength: 4 }),
  capitals: fc.boolean(),
  space: fc.constantFrom(' ', '  ', '\t'),
  lineEnd: fc.constantFrom('\n', '\r\n', '\r', ' \n\n'),
  prefix: fc.constantFrom('', 'INFO  jepsen.util - ', '[2026-11-02 10:00:00] INFO '),
  header: fc.constantFrom('', '\ufeff', '# run 7\n', '// run 7\n', '; run 7\n', '```json\n'),
});
type Form = typeof form extends fc.Arbitrary<infer T> ? T : never;

function write(
  history: readonly Event[],
  { syntax, keys, capitals, space, lineEnd, prefix, header }: Form,
): string {
  const edn = (value: unknown): string => (typeof value === 'string' ? `:${value}` : String(value ?? 'nil'));
  const lines = history.map((record) => {
    if (syntax === 'log')
      return prefix + [record.process, record.type, record.f, record.value].map(edn).join(space);
    const members = keys.map((key) =>
      syntax === 'edn'
        ? `:${key}${space}${edn(record[key])}`
        : `"${capitals ? key.toUpperCase() : key}":${space}${JSON.stringify(record[key])}`,
    );
    return `{${members.join(`,${space}`)}}`;
  });
  return header + lines.join(lineEnd) + (header.startsWith('`') ? '\n```' : '');
}

describe('reading a history', () => {
  it('gives the same events in every form', async () => {
    await fc.assert(
      fc.property(events, form, (history, chosen) => {
        const read = parseHistory(write(history, chosen));
        expect(read.events).toMatchObject(
          history.map((record) => ({ ...record, process: String(record.process) })),
        );
        expect(read.warnings).toEqual([]);
      }),
      { seed: SEED, numRuns: 300 },
    );
  });

  it('gives a verdict or a UserError for damaged text', async () => {
    const fragment = fc.oneof(
      fc.constantFrom(...'{}[]()#";:\\\n', '#{', '[[:r 1 nil]]'),
      fc.string({ maxLength: 3 }),
    );
    const edits = fc.array(fc.tuple(fc.nat(), fc.nat(4), fragment), { maxLength: 3 });
    await fc.assert(
      fc.asyncProperty(events, form, edits, async (history, chosen, changes) => {
        let text = write(history, chosen);
        for (const [place, length, added] of changes) {
          const at = place % (text.length + 1);
          text = text.slice(0, at) + added + text.slice(at + length);
        }
        await checkText(text).catch((error: unknown) => {
          if (!(error instanceof UserError)) throw error;
        });
      }),
      { seed: SEED, numRuns: 300 },
    );
  });

  it('keeps line numbers below comments', () => {
    expect(parseHistory('# a\n\n{:process 0, :type :ok, :f :read}').events).toMatchObject([{ line: 3 }]);
  });

  it('warns when only some events have a process', () => {
    const anonymous = '{"type":"ok","f":"read"}\n';
    expect(parseHistory(anonymous.repeat(2)).warnings).toEqual([]);
    expect(parseHistory(`{"process":0,"type":"invoke","f":"read"}\n${anonymous}`).warnings).toEqual([
      expect.stringContaining('1 of 2 events has no process (first: line 2)'),
    ]);
  });
});
