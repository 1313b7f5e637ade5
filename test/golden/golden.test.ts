import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import * as z from 'zod';
import { analyzeLogs } from '../../src/old-diagnosis/analyze-logs.ts';

const folder = fileURLToPath(new URL('.', import.meta.url));
const expectation = z.strictObject({
  what: z.string(),
  quiet: z.boolean().optional(),
  first: z
    .strictObject({
      pattern: z.array(z.string()),
      culprits: z.array(z.string()).optional(),
      startNear: z.iso.datetime(),
      withinS: z.number().default(10),
    })
    .optional(),
});

/** Recordings of real clusters, with a fault injected or none. */
describe('recorded incidents', () => {
  const cases = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  it.each(cases.map((entry) => entry.name))('%s', async (name) => {
    const expected = expectation.parse(JSON.parse(readFileSync(`${folder}${name}/expect.json`, 'utf8')));
    const request = {
      paths: [`${folder}${name}/logs`],
      max_findings: 10,
    };
    const { analysis } = await analyzeLogs(request, { baseFolder: folder });
    const alarms = analysis.findings.filter(
      (finding) => finding.severity === 'critical' || finding.severity === 'high',
    );
    if (expected.quiet) expect(alarms.map((finding) => finding.title)).toEqual([]);
    const [first] = analysis.findings;
    if (expected.first) {
      expect(expected.first.pattern).toContain(first?.pattern);
      if (expected.first.culprits)
        expect(first?.culprits.toSorted()).toEqual(expected.first.culprits.toSorted());
      const offMs = Math.abs(Date.parse(first?.start ?? '') - Date.parse(expected.first.startNear));
      expect(offMs).toBeLessThan(expected.first.withinS * 1_000);
    }
    for (const finding of analysis.findings) {
      for (const quote of finding.evidence) {
        const line = readFileSync(`${analysis.root}/${quote.file}`, 'utf8').split('\n')[quote.line - 1] ?? '';
        expect(line).toContain(quote.text.replace(/…$/, ''));
      }
    }
  });
});
