import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { fitHistoryAnswer } from '../../src/histories/fit-history-answer.ts';
import { PATTERN_OF } from '../../src/histories/pattern-of.ts';
import { renderHistoryMarkdown } from '../../src/histories/render-history-markdown.ts';
import { checkText, oneByOne } from './check-text.ts';

/** Many keys with stale reads and long values. */
const MANY = Array.from({ length: 40 }, (_, key) => {
  const row = (process: number, type: string, f: string, value: string | null) =>
    JSON.stringify({ process, type, f, key: `key-${key}`, value });
  const [old, recent] = ['a', 'b'].map((letter) => letter.repeat(90));
  return [old, recent]
    .flatMap((value) => [row(0, 'invoke', 'write', value ?? ''), row(0, 'ok', 'write', value ?? '')])
    .concat(row(1, 'invoke', 'read', null), row(1, 'ok', 'read', old ?? ''))
    .join('\n');
}).join('\n');

describe('an answer', () => {
  it.each([2000, 4000, 16_000])('is at most %d bytes and says what is missing', async (maxBytes) => {
    const whole = await checkText(MANY);
    const answer = fitHistoryAnswer(whole, maxBytes, { path: 'history.jsonl' });
    expect(Buffer.byteLength(JSON.stringify(answer))).toBeLessThanOrEqual(maxBytes);
    expect(answer.anomalies?.length).toBeGreaterThan(0);
    const missing = (whole.anomalies?.length ?? 0) - (answer.anomalies?.length ?? 0);
    expect(answer.omissions?.find(({ what }) => what === 'anomalies')?.count ?? 0).toBe(missing);
  });

  it('is whole, and says the same as Markdown, where it fits', async () => {
    const whole = await checkText(oneByOne('0 write 1', '0 write 2', '1 read 1'));
    const answer = fitHistoryAnswer(whole, 16_000, {});
    expect(answer).toEqual(whole);
    const text = renderHistoryMarkdown(answer);
    for (const { operation } of answer.smallest_counterexample ?? []) expect(text).toContain(operation);
  });

  it('names patterns that the catalogue has', () => {
    const folders = readdirSync('patterns', { recursive: true, encoding: 'utf8' });
    const slugs = new Set(folders.map((name) => name.replace(/^.*\/|\.yaml$/g, '')));
    expect(Object.values(PATTERN_OF).filter((slug) => !slugs.has(slug))).toEqual([]);
  });

  describe('to a question that is too hard', () => {
    /** Concurrent writes and a read of a value that none of them wrote, so every order has to be tried. */
    const hard = [
      ...Array.from({ length: 40 }, (_, process) => `${process} :invoke :write ${process}`),
      '99 :invoke :read nil',
      '99 :ok :read -1',
      ...Array.from({ length: 40 }, (_, process) => `${process} :ok :write ${process}`),
      oneByOne('0 write -1'),
    ].join('\n');

    it.each([
      ['time', { timeoutMs: 200 }],
      ['memory', { maxMemoryMb: 1 }],
    ])('is unknown, with how far it came, where %s runs out', async (_what, limit) => {
      const answer = await checkText(hard, { initialValue: 0, ...limit });
      expect(answer.verdict).toBe('unknown');
      expect(answer.progress).toMatch(/a valid order was found for \d+ of 42 operations/);
    });

    it('does not come once the call is cancelled', async () => {
      const check = checkText(hard, { initialValue: 0 }, AbortSignal.timeout(100));
      await expect(check).rejects.toThrow(/aborted/);
    });
  });
});
