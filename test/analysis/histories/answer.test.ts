import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { ANOMALY_PATTERNS, fitHistoryAnswer } from '#analysis/histories/answer';
import { textOf } from '../../common/text-of.ts';
import { checkText, sequential } from './check-text.ts';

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

describe('a history answer', () => {
  it.each([2000, 4000, 16_000])('is at most %d bytes and reports omissions', async (maxBytes) => {
    const full = await checkText(MANY);
    const answer = fitHistoryAnswer(full, maxBytes, { path: 'history.jsonl' });
    expect(Buffer.byteLength(JSON.stringify(answer))).toBeLessThanOrEqual(maxBytes);
    expect(answer.anomalies?.length).toBeGreaterThan(0);
    const missing = (full.anomalies?.length ?? 0) - (answer.anomalies?.length ?? 0);
    expect(answer.omissions?.find(({ what }) => what === 'anomalies')?.count ?? 0).toBe(missing);
  });

  it('is complete if it fits, and its Markdown has the same operations', async () => {
    const full = await checkText(sequential('0 write 1', '0 write 2', '1 read 1'));
    const answer = fitHistoryAnswer(full, 16_000, {});
    expect(answer).toEqual(full);
    const text = textOf(answer);
    for (const { operation } of answer.smallest_counterexample ?? []) expect(text).toContain(operation);
  });

  it('refers only to patterns in the catalog', () => {
    const folders = readdirSync('patterns', { recursive: true, encoding: 'utf8' });
    const slugs = new Set(folders.map((name) => name.replace(/^.*\/|\.yaml$/g, '')));
    expect(Object.values(ANOMALY_PATTERNS).filter((slug) => !slugs.has(slug))).toEqual([]);
  });

  describe('for an intractable history', () => {
    /** Concurrent writes and a read of a value that none of them wrote, so every order has to be tried. */
    const hard = [
      ...Array.from({ length: 40 }, (_, process) => `${process} :invoke :write ${process}`),
      '99 :invoke :read nil',
      '99 :ok :read -1',
      ...Array.from({ length: 40 }, (_, process) => `${process} :ok :write ${process}`),
      sequential('0 write -1'),
    ].join('\n');

    it.each([
      ['time', { timeout_ms: 200 }],
      ['memory', { max_memory_mb: 1 }],
    ])('is unknown and reports progress when %s runs out', async (_what, limit) => {
      const answer = await checkText(hard, { initial_value: 0, ...limit });
      expect(answer.verdict).toBe('unknown');
      expect(answer.progress).toMatch(/a valid order was found for \d+ of 42 operations/);
    });

    it('rejects when the call is canceled', async () => {
      const check = checkText(hard, { initial_value: 0 }, AbortSignal.timeout(100));
      await expect(check).rejects.toThrow(/aborted/);
    });
  });
});
