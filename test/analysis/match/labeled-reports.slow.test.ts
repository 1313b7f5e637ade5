import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { matchPatterns } from '#analysis/match/match-patterns';
import { createMatcher } from '#analysis/match/matcher';
import { readCatalog } from '#catalog/patterns/read-catalog';

const report = z.strictObject({
  id: z.string(),
  /** The public thread that the report paraphrases, with other numbers and names. */
  source: z.url(),
  symptoms: z.string(),
  log: z.string().optional(),
  /** The correct patterns; empty if the report describes no failure. */
  truth: z.array(z.string()),
});
const REPORTS = readFileSync(new URL('labeled-reports.jsonl', import.meta.url), 'utf8')
  .split('\n')
  .filter((line) => line !== '')
  .map((line) => report.parse(JSON.parse(line)));
const catalog = readCatalog(fileURLToPath(new URL('../../../patterns', import.meta.url)));
const matcher = createMatcher(catalog);

const failures = REPORTS.filter(({ truth }) => truth.length > 0);
const ordinary = REPORTS.filter(({ truth }) => truth.length === 0);
const answerTo = ({ symptoms, log = '' }: z.infer<typeof report>) =>
  matchPatterns(matcher, { symptoms, logs: log, limit: 5, max_bytes: 16_000 });

/** Rank of the first correct pattern, from 1; infinite if none is listed. */
function rankOf(each: z.infer<typeof report>): number {
  const named = (answerTo(each).matches ?? []).map(({ pattern }) => pattern);
  const index = named.findIndex((pattern) => each.truth.includes(pattern));
  return index < 0 ? Number.POSITIVE_INFINITY : index + 1;
}

/** Assertions compare ids, so that a failure names the reports. */
const idsOf = (reports: readonly { id: string }[]): string[] => reports.map(({ id }) => id);

describe('labeled reports', () => {
  it('name patterns that the catalog has, and no report twice', () => {
    const unknown = REPORTS.flatMap(({ truth }) => truth).filter((slug) => !catalog.patterns.has(slug));
    expect(unknown).toEqual([]);
    expect(new Set(idsOf(REPORTS)).size).toBe(REPORTS.length);
    expect(failures.length).toBeGreaterThanOrEqual(60);
    expect(ordinary.length).toBeGreaterThanOrEqual(40);
  });

  it('rank a correct pattern first in 85% of cases, and in the top three in 95%', () => {
    const notFirst = failures.filter((each) => rankOf(each) > 1);
    const notThird = failures.filter((each) => rankOf(each) > 3);
    expect(idsOf(notFirst).length, idsOf(notFirst).join(' ')).toBeLessThanOrEqual(failures.length * 0.15);
    expect(idsOf(notThird).length, idsOf(notThird).join(' ')).toBeLessThanOrEqual(failures.length * 0.05);
  });

  it('have no match in 90% of cases that describe no failure', () => {
    const loud = ordinary.filter((each) => {
      const { verdict, matches = [] } = answerTo(each);
      return verdict !== 'none' || matches.some(({ score }) => score > 0.5);
    });
    expect(loud.length, idsOf(loud).join(' ')).toBeLessThanOrEqual(ordinary.length * 0.1);
  });

  it('almost always get a match if they describe a failure', () => {
    const silent = failures.filter((each) => answerTo(each).verdict === 'none');
    expect(silent.length, idsOf(silent).join(' ')).toBeLessThanOrEqual(failures.length * 0.1);
  });
});
