import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import type { AnalyzeRequest } from '../../src/diagnosis/arguments.ts';
import { explainRanking, rankLogs } from '../../src/old-diagnosis/analyze-logs.ts';
import { keep } from '../../src/old-diagnosis/analyze-once.ts';
import { fitPage, renderPage } from '../../src/old-diagnosis/answer/page/page.ts';
import { writeReport } from '../../src/old-diagnosis/answer/report/write-report.ts';
import { fitSize } from '../../src/old-diagnosis/answer/size/fit-size.ts';
import { TimeBudget } from '../../src/old-diagnosis/read/time-budget.ts';
import { temporaryFolder } from '../input/files/temporary-folder.ts';
import { deepFreeze } from '../synthetic/deep-freeze.ts';
import { REQUEST } from '../synthetic/diagnose-logs.ts';

const session = (name: string) => fileURLToPath(new URL(`../../sessions/${name}/logs`, import.meta.url));

describe('a frozen ranking and frozen findings', () => {
  it.each<[string, Partial<AnalyzeRequest>]>([
    ['etcd-disk-full', {}],
    ['etcd-leader-cut-off', { check: ['consensus'], max_findings: 2 }],
  ])('are explained, fitted and reported: %s with %j', async (name, more) => {
    const call = { paths: [session(name)] };
    const context = { baseFolder: temporaryFolder() };
    const budget = new TimeBudget(context);
    const ranked = await rankLogs({ ...REQUEST, ...call, ...more }, budget);
    deepFreeze(ranked.ranking);
    const kept = keep(await explainRanking(ranked, budget), call);
    const [first] = deepFreeze(kept.analysis).findings;
    expect(() => Object.assign(first.evidence[0], { line: 0 })).toThrow(TypeError);

    for (const detail of ['concise', 'full'] as const) {
      for (const maxBytes of [2_000, 40_000]) {
        const answer = fitSize(kept.analysis, { detail, maxBytes, call });
        expect(answer.findings[0]).toMatchObject({
          id: 'F1',
          role: first.role,
          confidence: first.confidence,
        });
        expect(renderPage(fitPage(kept.analysis, { detail, maxBytes, call }))).toContain(first.pattern);
      }
    }
    for (const ending of ['md', 'html']) {
      const path = join(context.baseFolder, `report.${ending}`);
      await writeReport(path, kept, context);
      expect(readFileSync(path, 'utf8')).toContain(first.pattern);
    }
  });
});
