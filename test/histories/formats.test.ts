import { describe, expect, it } from 'vitest';
import { checkText } from './check-text.ts';

/** One write and one read of it, in each supported format. */
const FORMATS: [string, string][] = [
  [
    'EDN, one operation a line',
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
    'lines of a log among others',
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
    'JSON lines with names of their own',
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
    expect(await checkText(stale, { initialValue: 0 })).toMatchObject({ verdict: 'invalid' });
  });

  it('of clients that wrote one after the other is put into the order of time', async () => {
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

  it('may come as records', async () => {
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
    [`${'['.repeat(3)}{:a ${'['.repeat(100_000)}`, /nested more than 200 deep/],
    ['0 :invoke :dance 1', /No model fits.*dance/],
  ])('that is none is refused with what was expected: %.40s', async (text, words) => {
    await expect(checkText(text)).rejects.toThrow(words);
  });
});
