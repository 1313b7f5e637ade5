import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it, vi } from 'vitest';
import { type AnalyzeLogsArguments, analyzeLogs } from '../../src/index.ts';
import { temporaryFolder } from '../e2e/start-server.ts';

const { freezing, frozen } = await vi.hoisted(async () => {
  const { deepFreeze } = await import('../synthetic/deep-freeze.ts');
  const frozen = new Set<string>();
  /** A module in which one function freezes its result, so that any later edit throws. */
  const freezing =
    (name: string, partOf = (result) => result) =>
    async (load) => {
      const original = await load();
      const freeze = (result) => {
        frozen.add(name);
        deepFreeze(partOf(result));
        return result;
      };
      const wrapped = (...args) => {
        const result = original[name](...args);
        return result instanceof Promise ? result.then(freeze) : freeze(result);
      };
      return { ...original, [name]: wrapped };
    };
  return { freezing, frozen };
});

vi.mock('../../src/diagnosis/ranking/rank.ts', freezing('rank'));
vi.mock('../../src/diagnosis/ranking/conclusions.ts', freezing('conclude'));
vi.mock('../../src/diagnosis/explain/findings.ts', freezing('buildFindings'));
// The store keeps a copy of the analysis, from which answers and reports are made.
vi.mock(
  '../../src/diagnosis/reuse/analyze-once.ts',
  freezing('analyzeOnce', ({ analysis }) => analysis),
);

const session = (name: string) => fileURLToPath(new URL(`../../sessions/${name}/logs`, import.meta.url));

describe('nothing edits the ranking or a finding', () => {
  it.each<[string, string, AnalyzeLogsArguments]>([
    ['etcd-disk-full', 'html', { detail: 'full', max_bytes: 40_000 }],
    ['redis-crash-loop', 'md', { max_bytes: 2_000 }],
    ['etcd-leader-cut-off', 'md', { check: ['consensus'], max_findings: 1 }],
  ])('in an analysis of %s with a report in %s and %j', async (name, ending, args) => {
    frozen.clear();
    const report_path = join(temporaryFolder(), `report.${ending}`);
    const { findings = [] } = await analyzeLogs({ paths: [session(name)], report_path, ...args });
    expect([...frozen]).toEqual(['rank', 'conclude', 'buildFindings', 'analyzeOnce']);
    expect(findings).not.toEqual([]);
    expect(readFileSync(report_path, 'utf8')).toContain(findings[0].pattern);
  });
});
