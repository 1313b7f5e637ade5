import { describe, expect, it } from 'vitest';
import type { RunContext } from '../../src/common/run-context.ts';
import { UserError } from '../../src/common/user-error.ts';
import type { AnalyzeRequest } from '../../src/diagnosis/arguments.ts';
import { analyzeLogs } from '../../src/old-diagnosis/analyze-logs.ts';
import type { Analysis } from '../../src/old-diagnosis/answer/types.ts';
import { cite } from '../../src/old-diagnosis/causes/detectors/detector.ts';
import type { Observation } from '../../src/old-diagnosis/records/observations/observation.ts';
import { temporaryFolder } from '../input/files/temporary-folder.ts';
import { REQUEST, timelineOf } from '../synthetic/diagnose-logs.ts';
import { CRASH, FULL_DISK, PAUSE } from '../synthetic/incidents.ts';
import { every, service } from '../synthetic/write-log.ts';

const crash = CRASH;
const healthy = {
  'api.log': service('api')(every(1, 0, 60, 'info "request done" "n":#')),
  'web.log': service('web')(every(1, 0, 60, 'info "page shown" "n":#')),
};

async function analyze(
  logs: Record<string, string>,
  request: Partial<AnalyzeRequest> = {},
  context: Partial<RunContext> = {},
): Promise<Analysis> {
  const folder = temporaryFolder(logs);
  const { analysis } = await analyzeLogs(
    { ...REQUEST, paths: ['.'], ...request },
    { baseFolder: folder, ...context },
  );
  return analysis;
}

describe('an analysis', () => {
  it('reports the root cause and lists the events in time order', async () => {
    const analysis = await analyze(crash);
    expect(analysis.findings[0]).toMatchObject({
      pattern: 'node-crash',
      culprits: ['redis1'],
      role: 'root-cause',
    });
    const times = (analysis.timeline ?? []).map((entry) => entry.time);
    expect(times).toEqual([...times].sort());
    expect(analysis.timeline?.some((entry) => entry.finding === 'F1')).toBe(true);
    expect(analysis.timeline?.every((entry) => entry.event !== '' && entry.node !== '')).toBe(true);
  });

  it('counts files, lines and nodes', async () => {
    const { summary, root } = await analyze(healthy);
    expect(summary).toMatchObject({ files: 2, lines: 120, events: 120, unparsed_lines: 0 });
    expect(summary.nodes.map(({ node, files, lines, errors }) => ({ node, files, lines, errors }))).toEqual([
      { node: 'api', files: ['api.log'], lines: 60, errors: 0 },
      { node: 'web', files: ['web.log'], lines: 60, errors: 0 },
    ]);
    expect(summary.start).toBe('2026-11-20T10:00:00.000Z');
    expect(summary.end).toBe('2026-11-20T10:00:59.000Z');
    expect(root).not.toBe('');
  });

  it.each([
    ['alone', {}],
    ['beside logs with times', healthy],
  ])('reports no time for records without timestamps: %s', async (_, others) => {
    const full = 'starting worker\nWARN write failed: No space left on device\nWARN no leader, quorum lost\n';
    const { findings, timeline, warnings } = await analyze({ ...others, 'worker.log': full });
    const found = findings.find((finding) => finding.pattern === 'disk-full');
    expect(found).toMatchObject({ culprits: ['worker'], evidence: [{ file: 'worker.log', line: 2 }] });
    expect(JSON.stringify(found)).not.toMatch(/"(?:start|time|since)":|\d\d:\d\d/);
    expect((timeline ?? []).filter((entry) => entry.node === 'worker')).toEqual([]);
    expect(warnings).toContainEqual(expect.stringMatching(/^worker\.log: no record has a timestamp/));
  });

  it('orders an untimed record by its position, but cites it without a time', () => {
    const lines = service('api')(every(1, 0, 60, 'info "request done" "n":#')).split('\n');
    lines.splice(30, 0, 'WARN write failed: No space left on device');
    const [observation, ...others] = timelineOf({ 'api.log': lines.join('\n') }).observations.find([
      'no-space',
    ]);
    expect(others).toEqual([]);
    expect(observation).toMatchObject({
      line: 31,
      untimed: true,
      timeMs: Date.parse('2026-11-20T10:00:29Z'),
    });
    expect(cite(observation as Observation, 1).timeMs).toBeUndefined();
  });

  it('finds nothing severe in healthy logs', async () => {
    const { findings, timeline } = await analyze(healthy);
    expect(
      findings.filter((finding) => finding.severity === 'critical' || finding.severity === 'high'),
    ).toEqual([]);
    expect(timeline ?? []).toEqual([]);
  });

  it('is limited to the requested time', async () => {
    const { summary, findings } = await analyze(crash, { untilMs: Date.parse('2026-11-20T10:00:30.000Z') });
    expect(summary.end?.slice(0, 19) ?? '').toMatch(/^2026-11-20T10:00:[012]/);
    expect(findings.filter((finding) => finding.severity === 'critical')).toEqual([]);
  });

  it('lists rare templates and those absent from the baseline', async () => {
    const odd = `${healthy['api.log']}${service('api')('60 info "licence file changed hands" "by":"ann"')}`;
    const baseline = temporaryFolder(healthy);
    const { templates } = await analyze({ ...healthy, 'api.log': odd }, { baseline_paths: [baseline] });
    expect(templates.rare?.map((row) => row.first)).toContainEqual(
      expect.objectContaining({ file: 'api.log', line: 61 }),
    );
    expect(templates.new_since_baseline?.map((row) => row.nodes)).toEqual([['api']]);
    expect((await analyze(healthy)).templates.new_since_baseline).toBeUndefined();
  });

  it('says how many findings were left out, and how to see them', async () => {
    const all = await analyze(crash, { max_findings: 50 });
    const one = await analyze(crash, { max_findings: 1 });
    expect(one.findings).toHaveLength(1);
    if (all.findings.length > 1)
      expect(one.omissions?.[0]).toMatchObject({
        count: all.findings.length - 1,
        see: { tool: 'analyze_logs' },
      });
    else expect(one.omissions).toBeUndefined();
  });

  it('reads rotated files as one log of one node', async () => {
    const lines = (healthy['api.log'] ?? '').split('\n');
    const logs = { 'api.log.1': `${lines.slice(0, 30).join('\n')}\n`, 'api.log': lines.slice(30).join('\n') };
    const { summary } = await analyze(logs);
    expect(summary.nodes.map(({ node, lines: count }) => [node, count])).toEqual([['api', 60]]);
  });

  it('stores its id and files for later calls', async () => {
    const folder = temporaryFolder(healthy);
    const { stored, analysis } = await analyzeLogs({ ...REQUEST, paths: ['.'] }, { baseFolder: folder });
    expect(stored.id).toBe(analysis.analysis_id);
    expect(stored.files.map((file) => file.name)).toEqual(['api.log', 'web.log']);
  });
});

describe('a failed analysis', () => {
  it('rejects files without records', async () => {
    await expect(analyze({ 'empty.log': '' })).rejects.toThrow(UserError);
  });
  it('rejects an empty time range', async () => {
    await expect(analyze(healthy, { sinceMs: Date.parse('2030-01-01T00:00:00Z') })).rejects.toThrow(
      /since|until/,
    );
  });
  it('reports a time budget that ended before the first record', async () => {
    await expect(analyze(healthy, {}, { deadlineMs: 0 })).rejects.toThrow(/time budget/);
  });
});

describe('a rotated log', () => {
  it.each(Object.entries({ CRASH, PAUSE, FULL_DISK }))(
    'gives the same findings as a single file: %s',
    async (_, logs) => {
      const pieces = Object.fromEntries(
        Object.entries(logs).flatMap(([name, text]) => {
          const at = text.indexOf('\n', text.length / 4) + 1;
          return [
            [`${name}.1`, text.slice(0, at)],
            [name, text.slice(at)],
          ];
        }),
      );
      const [unrotated] = (await analyze(logs)).findings;
      const [first] = (await analyze(pieces)).findings;
      expect(first).toMatchObject({
        pattern: unrotated?.pattern,
        culprits: unrotated?.culprits,
        start: unrotated?.start,
      });
      for (const { file, line, text } of first?.evidence ?? [])
        expect(pieces[file]?.split('\n')[line - 1]).toContain(text.replace(/…$/, ''));
    },
  );
});

it('gives no all-clear if a busy log ends long before the others', async () => {
  const presses = (name: string, toS: number): string => service(name)(every(0.2, 0, toS, 'info "pressed"'));
  const analysis = await analyze({ 'mill1.log': presses('mill1', 200), 'mill2.log': presses('mill2', 60) });
  expect(analysis.verdict).toMatch(/mill2 stopped logging/);
  expect(analysis.verdict).not.toMatch(/No failure|root cause/i);
});
