import { describe, expect, it } from 'vitest';
import { UserError } from '../../../../src/common/user-error.ts';
import { analyzeLogs } from '../../../../src/old-diagnosis/analyze-logs.ts';
import type { Analysis } from '../../../../src/old-diagnosis/answer/types.ts';
import { temporaryFolder } from '../../../input/files/temporary-folder.ts';
import { REQUEST } from '../../../synthetic/diagnose-logs.ts';
import { CRASH } from '../../../synthetic/incidents.ts';
import { atSecond, every, service } from '../../../synthetic/write-log.ts';

type Logs = Record<string, string>;

async function compare(logs: Logs, baseline: Logs, more = {}): Promise<Analysis> {
  const { analysis } = await analyzeLogs(
    { ...REQUEST, ...more, paths: ['.'], baseline_paths: [temporaryFolder(baseline)] },
    { baseFolder: temporaryFolder(logs) },
  );
  return analysis;
}

/** Two healthy services that run for `seconds`. `more` are further lines of api. */
function working(seconds: number, ...more: string[]): Logs {
  return {
    'api.log': service('api')(
      every(1, 0, seconds, 'info "request done" "n":#'),
      every(2, 0, seconds, 'info "cache refreshed" "n":#'),
      every(2, 1, seconds, 'info "session closed" "n":#'),
      every(3, 0, seconds, 'info "queue drained" "n":#'),
      every(3, 1, seconds, 'info "metrics sent" "n":#'),
      ...more,
    ),
    'web.log': service('web')(every(1, 0, seconds, 'info "page shown" "n":#')),
  };
}

/** One record a second with a duration that varies around `ms`. */
function timed(seconds: number, ms: number): string {
  return Array.from(
    { length: seconds },
    (_, i) => `${i}.5 info "query finished" "durationMs":${ms + ((i * 7) % 11)}`,
  ).join('\n');
}

describe('against a baseline', () => {
  it('finds no difference to an equal run', async () => {
    const { baseline, templates } = await compare(working(60), working(60));
    expect(baseline).toMatchObject({ summary: 'no statistically significant difference', scale: 1 });
    expect(templates.new_since_baseline).toBeUndefined();
  });

  it('counts only the requested interval', async () => {
    const logs = working(120, every(1, 10, 20, 'warn "disk is busy"'));
    const whole = await compare(logs, working(60));
    expect(whole.templates.new_since_baseline).toMatchObject([{ level: 'warn', nodes: ['api'] }]);
    const later = await compare(logs, working(60), { sinceMs: atSecond(60) });
    expect(later.templates.new_since_baseline).toBeUndefined();
    expect(later.baseline?.scale).toBeCloseTo(1, 1);
  });

  it('finds no difference to a run three times as long', async () => {
    const { baseline } = await compare(working(60), working(180));
    expect(baseline?.summary).toBe('no statistically significant difference');
    expect(baseline?.scale).toBeCloseTo(1 / 3, 1);
  });

  it('reports a missing template with its location in the baseline', async () => {
    const heartbeat = every(1, 0, 60, 'info "heartbeat sent to standby" "n":#');
    const { baseline } = await compare(working(60), working(60, heartbeat));
    expect(baseline?.gone).toMatchObject([
      {
        template: expect.stringContaining('heartbeat sent'),
        count: 0,
        expected: 60,
        first: { file: 'api.log' },
      },
    ]);
  });

  it('ignores a rare template that is missing', async () => {
    const once = '30 info "configuration loaded" "n":1';
    const { baseline } = await compare(working(60), working(60, once));
    expect(baseline?.gone).toBeUndefined();
  });

  it('reports templates that are more or less frequent', async () => {
    const often = every(0.5, 0, 60, 'info "retrying upload" "n":#');
    const seldom = every(10, 0, 60, 'info "retrying upload" "n":#');
    const more = await compare(working(60, often), working(60, seldom));
    expect(more.baseline?.surging).toMatchObject([
      { template: expect.stringContaining('retrying upload'), count: 120, expected: 6, nodes: ['api'] },
    ]);
    const less = await compare(working(60, seldom), working(60, often));
    expect(less.baseline?.fading).toMatchObject([{ count: 6, expected: 120 }]);
    expect(less.baseline?.surging).toBeUndefined();
  });

  it('lists new errors before new lines that are only frequent', async () => {
    const { templates } = await compare(
      working(
        60,
        every(1, 0, 60, 'info "trying the new path" "n":#'),
        '40 error "ledger out of balance" "n":1',
      ),
      working(60),
    );
    expect(templates.new_since_baseline?.map(({ template }) => template.split('"')[0])).toEqual([
      expect.stringContaining('ledger out of balance'),
      expect.stringContaining('trying the new path'),
    ]);
  });

  it('reports longer durations with their node and line', async () => {
    const { baseline } = await compare(working(60, timed(60, 90)), working(60, timed(60, 20)));
    expect(baseline?.latencies).toHaveLength(1);
    expect(baseline?.latencies?.[0]).toMatchObject({ field: 'durationMs', nodes: ['api'], longer_share: 1 });
    expect(baseline?.latencies?.[0]?.first.file).toBe('api.log');
    expect(baseline?.latencies?.[0]?.z).toBeGreaterThan(5);
  });

  it('ignores small differences in durations', async () => {
    const { baseline } = await compare(working(60, timed(60, 20)), working(60, timed(60, 21)));
    expect(baseline?.latencies).toBeUndefined();
  });

  it('treats a failure as background only if the baseline has it too', async () => {
    const crash = CRASH;
    const usual = await compare(crash, crash);
    expect(usual.findings.filter(({ role }) => role === 'root-cause')).toEqual([]);
    expect(usual.findings[0]).toMatchObject({ pattern: 'node-crash', role: 'background', severity: 'info' });
    const fresh = await compare(crash, working(60));
    expect(fresh.findings[0]).toMatchObject({ pattern: 'node-crash', role: 'root-cause' });
  });

  it('reports the comparison as omitted if the time budget ends first', async () => {
    let read = false;
    const { analysis } = await analyzeLogs(
      { ...REQUEST, paths: ['.'], baseline_paths: [temporaryFolder(working(60))] },
      {
        baseFolder: temporaryFolder(working(60)),
        onProgress: (done, total) => {
          read ||= done >= total;
        },
        get deadlineMs() {
          return read ? 0 : Number.POSITIVE_INFINITY;
        },
      },
    );
    expect(analysis.summary.events).toBeGreaterThan(0);
    expect(analysis.baseline).toBeUndefined();
    expect(analysis.omissions).toContainEqual(
      expect.objectContaining({ what: expect.stringContaining('baseline comparison') }),
    );
  });

  it('rejects a baseline without records', async () => {
    const blank = compare(working(60), { 'api.log': '\n\n' });
    await expect(blank).rejects.toThrow(UserError);
    await expect(blank).rejects.toThrow(/baseline_paths/);
  });
});
