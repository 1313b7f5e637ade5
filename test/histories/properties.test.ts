import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseHistory } from '../../src/histories/read/parse-history.ts';
import { UserError } from '../../src/logs/user-error.ts';
import { checkText } from './check-text.ts';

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
  const lines = history.map((one) => {
    if (syntax === 'log') return prefix + [one.process, one.type, one.f, one.value].map(edn).join(space);
    const members = keys.map((key) =>
      syntax === 'edn'
        ? `:${key}${space}${edn(one[key])}`
        : `"${capitals ? key.toUpperCase() : key}":${space}${JSON.stringify(one[key])}`,
    );
    return `{${members.join(`,${space}`)}}`;
  });
  return header + lines.join(lineEnd) + (header.startsWith('`') ? '\n```' : '');
}

describe('reading a history', { timeout: 60_000 }, () => {
  it('gives the same events in every form', () => {
    fc.assert(
      fc.property(events, form, (history, chosen) => {
        const read = parseHistory(write(history, chosen));
        expect(read.events).toMatchObject(history.map((one) => ({ ...one, process: String(one.process) })));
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
