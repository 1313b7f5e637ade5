import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { RunContext } from '../../../src/common/run-context.ts';
import { DEFAULT_MAX_FILES } from '../../../src/logs/find-files.ts';
import { analyzeLogs } from '../../../src/old-diagnosis/analyze-logs.ts';
import { fitSize } from '../../../src/old-diagnosis/answer/size/fit-size.ts';
import type { Analysis } from '../../../src/old-diagnosis/answer/types.ts';
import { DETECTORS } from '../../../src/old-diagnosis/causes/detectors/registry.ts';
import { TimeBudget, withTimeForNodes } from '../../../src/old-diagnosis/read/time-budget.ts';
import { MAX_STREAMS } from '../../../src/old-diagnosis/records/pass/stream-scan.ts';
import { checkFileLimit } from '../../../src/old-diagnosis/records/read-logs.ts';
import { temporaryFolder } from '../../input/files/temporary-folder.ts';
import { REQUEST } from '../../synthetic/diagnose-logs.ts';
import { CRASH } from '../../synthetic/incidents.ts';
import { every, service } from '../../synthetic/write-log.ts';

const BUDGET_MS = 100_000;
const HEALTHY = {
  'api.log': service('api')(every(1, 0, 60, 'info "request done" "n":#')),
  'web.log': service('web')(every(1, 0, 60, 'info "page shown" "n":#')),
};

afterEach(() => vi.restoreAllMocks());

/** Stops the clock at 0; returns a function that sets it. */
function stopClock(): (nowMs: number) => void {
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  return (nowMs) => void now.mockReturnValue(nowMs);
}

async function analyze(logs: Record<string, string>, context: Partial<RunContext> = {}): Promise<Analysis> {
  const run = { baseFolder: temporaryFolder(logs), ...context };
  return (await analyzeLogs({ ...REQUEST, paths: ['.'] }, run)).analysis;
}

/** Calls `after` whenever the first detector has run. */
function afterFirstDetector(after: () => void): void {
  const [first] = DETECTORS;
  if (first === undefined) throw new Error('no detectors');
  // The detector is replaced, not changed: another test in this process may have frozen it.
  DETECTORS[0] = {
    ...first,
    detect(timeline) {
      after();
      return first.detect(timeline);
    },
  };
  onTestFinished(() => {
    DETECTORS[0] = first;
  });
}

describe('the time budget', () => {
  it('ends the reading before the diagnosis, and both before the call', () => {
    stopClock();
    const budget = new TimeBudget({ baseFolder: '.', deadlineMs: BUDGET_MS });
    expect(budget.contextOf('reading').deadlineMs).toBe(75_000);
    expect(budget.contextOf('diagnosis').deadlineMs).toBe(93_000);
  });

  it('ends the reading sooner for many small files', () => {
    stopClock();
    const deadlineOf = (count: number, bytes: number) =>
      withTimeForNodes({ baseFolder: '.', deadlineMs: 100 }, new Array(count).fill({ bytes })).deadlineMs;
    expect([deadlineOf(5, 100), deadlineOf(5_000, 1e6), deadlineOf(5_000, 100)]).toEqual([100, 100, 40]);
  });

  it('leaves some time for a diagnosis that starts late', () => {
    const setClock = stopClock();
    const budget = new TimeBudget({ baseFolder: '.', deadlineMs: BUDGET_MS });
    setClock(2 * BUDGET_MS);
    expect(budget.allowsStep()).toBe(true);
    setClock(3 * BUDGET_MS);
    expect(budget.allowsStep()).toBe(false);
  });

  it('gives the share that was read, and no all-clear', async () => {
    const setClock = stopClock();
    const analysis = await analyze(HEALTHY, { deadlineMs: BUDGET_MS, onProgress: () => setClock(80_000) });
    const verdict = analysis.verdict;
    expect(verdict).toMatch(/^Partial result: the time budget ended after \d\d?% of the input was read/);
    expect(verdict).not.toContain('No failure');
  });

  it('skips the remaining detectors, says so, and limits what it claims', async () => {
    expect((await analyze(CRASH)).findings[0]?.confidence).toBeGreaterThan(0.6);
    const setClock = stopClock();
    afterFirstDetector(() => setClock(BUDGET_MS));
    const analysis = await analyze(CRASH, { deadlineMs: BUDGET_MS });
    expect(analysis.verdict).toMatch(/^Partial result: .* 100% .*confidence 0\.60/);
    expect(analysis.findings[0]).toMatchObject({ pattern: 'node-crash', confidence: 0.6 });
    expect(new Set(analysis.ruled_out?.map(({ status }) => status))).toEqual(new Set(['open']));
    expect(analysis.omissions?.[0]?.what).toMatch(/\d+ of \d+ detectors \(.*tasks\)/);
  });

  it('suggests the complete original call to continue, even in the smallest answer', async () => {
    const analysis = await analyze(CRASH);
    analysis.omissions = [{ what: 'the rest', see: { tool: 'analyze_logs', arguments: {} } }];
    const [call, output] = [{ paths: ['.'], nodes: ['a'] }, { detail: 'full' }];
    for (const maxBytes of [2_000, 40_000]) {
      const { omissions } = fitSize(analysis, { detail: 'full', maxBytes, call, output });
      expect(omissions?.[0]?.see).toEqual({ tool: 'analyze_logs', arguments: { ...call, ...output } });
    }
  });
});

describe('a canceled analysis', () => {
  it('stops between two detectors', async () => {
    const abort = new AbortController();
    afterFirstDetector(() => abort.abort(new Error('enough')));
    await expect(analyze(CRASH, { signal: abort.signal })).rejects.toThrow('enough');
  });
});

describe('more files than the limit', () => {
  const check = (logs: number, leftOut: number) => () =>
    checkFileLimit({ root: '/logs', files: new Array(logs), leftOut, isLate: false });

  it('are refused, unless most are not logs', () => {
    expect(check(DEFAULT_MAX_FILES, 0)).not.toThrow();
    expect(check(DEFAULT_MAX_FILES, 1)).toThrow(/too many files: at least 20,001 .* at most 20,000/);
    expect(check(100, 1)).not.toThrow();
  });
});

describe('a log with too many nodes', () => {
  it('gives a partial result that names the limit', async () => {
    const lines = Array.from({ length: MAX_STREAMS + 5 }, (_, i) =>
      JSON.stringify({ time: '2026-11-02T10:00:00Z', level: 'info', host: `web-${i}`, msg: 'ready' }),
    );
    const analysis = await analyze({ 'all.log': `${lines.join('\n')}\n` });
    expect(analysis.verdict).toMatch(/^Partial result: a log has more than 2,000 nodes/);
  });
});
