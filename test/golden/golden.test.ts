import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import * as z from 'zod';
import { analyzeLogs } from '#index';

const folder = fileURLToPath(new URL('.', import.meta.url));
const expectation = z
  .strictObject({
    what: z.string(),
    healthy: z.boolean().optional(),
    /** The nodes that the fault was injected into. */
    culprits: z.array(z.string()).optional(),
    /** A part of the verdict, and parts of the rows that tell what happened. */
    verdict: z.string().optional(),
    rows: z.array(z.string()).optional(),
    /** The first finding, where the logs are enough to name the fault. */
    first: z
      .strictObject({
        pattern: z.array(z.string()),
        startNear: z.iso.datetime(),
        withinS: z.number().default(10),
      })
      .optional(),
  })
  .refine(({ verdict, rows }) => verdict ?? rows, 'a recording needs a verdict or a key row');

/** Recordings of real clusters, with a fault injected or none. */
describe('recorded incidents', () => {
  const cases = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  it.each(cases.map((entry) => entry.name))('%s', async (name) => {
    const expected = expectation.parse(JSON.parse(readFileSync(`${folder}${name}/expect.json`, 'utf8')));
    const paths = [`${folder}${name}/logs`];
    const { verdict, page } = await analyzeLogs({ paths, format: 'text' });
    if (expected.verdict) expect(verdict).toContain(expected.verdict);
    for (const row of expected.rows ?? []) expect(page).toContain(row);

    const { root, findings = [], suspects = [] } = await analyzeLogs({ paths, max_bytes: 40_000 });
    const alarms = findings.filter(({ severity }) => severity === 'critical' || severity === 'high');
    if (expected.healthy) expect([...alarms, ...suspects]).toEqual([]);
    else for (const { component } of suspects) expect(expected.culprits).toContain(component);
    const [first] = findings;
    if (expected.culprits && (first?.confirmed || expected.first))
      expect(first?.culprits?.toSorted()).toEqual(expected.culprits.toSorted());
    if (expected.first) {
      expect(expected.first.pattern).toContain(first?.pattern);
      const offMs = Math.abs(Date.parse(first?.start ?? '') - Date.parse(expected.first.startNear));
      expect(offMs).toBeLessThan(expected.first.withinS * 1_000);
    }
    for (const { file, line, text = '' } of findings.flatMap(({ evidence = [] }) => evidence))
      expect(readFileSync(`${root}/${file}`, 'utf8').split('\n')[line - 1]).toContain(text.replace(/…$/, ''));
  });
});
