import { describe, expect, it } from 'vitest';
import { runCommand } from '../../app/run-command.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { diagnoseFiles, timeAt } from './diagnose-files.ts';
import { CRASH, cutOff, during, node, noRoute, refused, START } from './findings-logs.ts';

const DISK_FULL = 'ERROR write /data/7.seg: no space left on device';
const CRASH_OF_FULL_DISK = {
  ...CRASH,
  'db3.log': node({ ...during(95, 99, DISK_FULL), 120: START }, [100, 120]),
};

/** db3 is cut off, and ten minutes later db2 crashes. */
const TWO_INCIDENTS = {
  'db1.log': node({ ...during(100, 130, noRoute('db3')), ...during(700, 719, refused('db2')) }, [0, 0], 900),
  'db2.log': node({ ...during(100, 130, noRoute('db3')), 720: START }, [700, 720], 900),
  'db3.log': node(during(100, 130, [noRoute('db1'), noRoute('db2')]), [0, 0], 900),
};

describe('the root cause', () => {
  it('is named with its evidence, advice and alternatives', async () => {
    const files = cutOff();
    const { verdict, findings = [], episodes, ruled_out } = await diagnoseFiles(files);
    expect(verdict).toContain(
      'Root cause: db3 was cut off: db1, db2 reported db3 (no route) 62 times from 08:01:40 to 08:02:10 (network-partition).',
    );
    expect(findings[0]).toMatchObject({
      id: 'F1',
      confirmed: true,
      role: 'root-cause',
      start: timeAt(100),
      end: timeAt(130),
    });
    expect(findings[0]?.evidence).toHaveLength(3);
    for (const { file, line, text } of findings[0]?.evidence ?? [])
      expect(files[file]?.split('\n')[line - 1]).toContain(text);
    expect(findings[0]?.recommendations?.[0]).toContain('db3 at 08:01:40');
    expect(ruled_out?.[0]).toMatchObject({ pattern: 'node-crash', status: 'ruled out' });
    expect(episodes?.[0]?.finding).toBe('F1');
  });

  it('is the deepest fault, and the crash follows from it', async () => {
    const { verdict, findings, page } = await diagnoseFiles(CRASH_OF_FULL_DISK);
    expect(verdict).toMatch(/^Root cause: db3 .* \(disk-full\)/);
    expect(findings?.[1]).toMatchObject({ pattern: 'node-crash', role: 'consequence', caused_by: ['F1'] });
    expect(page).toContain('\nFits: disk-full (db3), then node-crash.\n');
  });

  it('is not the full disk of another node, nor then named', async () => {
    const { verdict, findings = [] } = await diagnoseFiles({
      ...CRASH,
      'db4.log': node(during(95, 99, DISK_FULL)),
    });
    expect(findings.find(({ pattern }) => pattern === 'node-crash')?.role).toBe('root-cause');
    expect(verdict).not.toMatch(/root cause/i);
  });

  it.each([
    ['only one log shows the fault', { 'db3.log': node(during(95, 120, DISK_FULL)) }],
    ['other errors came first', { ...CRASH, 'api.log': node(during(60, 110, 'ERROR tariff has no zone')) }],
    [
      'most errors are about something else',
      { ...CRASH, 'api.log': node(during(105, 250, 'ERROR tariff has no zone')) },
    ],
    [
      'only a quoted line has the words',
      { 'api.log': node(during(100, 130, 'ERROR servlet threw with root cause')) },
    ],
  ])('is not named if %s', async (_, files) => {
    const { verdict, findings = [] } = await diagnoseFiles(files);
    expect(verdict).not.toMatch(/root cause/i);
    expect(findings.length).toBeGreaterThan(0);
    expect(findings.some(({ confirmed }) => confirmed)).toBe(false);
  });

  it('is one of its own for each incident, and only those of the asked time are listed', async () => {
    const rootsOf = async (args: object) =>
      (await diagnoseFiles(TWO_INCIDENTS, args)).findings?.flatMap(({ role, pattern }) =>
        role === 'root-cause' ? pattern : [],
      );
    expect((await rootsOf({}))?.toSorted()).toEqual(['network-partition', 'node-crash']);
    expect(await rootsOf({ since: timeAt(500) })).toEqual(['node-crash']);
  });
});

describe('the list of findings', () => {
  it('follows check, while the verdict still names the cause', async () => {
    const { verdict, findings } = await diagnoseFiles(CRASH_OF_FULL_DISK, { check: ['node'] });
    expect(findings?.map(({ pattern }) => pattern)).toEqual(['node-crash']);
    expect(verdict).toContain('(disk-full)');
  });

  it('follows nodes, and refuses an unknown one', async () => {
    const files = { ...CRASH, 'web.log': node() };
    expect((await diagnoseFiles(files, { nodes: ['db3'] })).findings).toHaveLength(1);
    expect((await diagnoseFiles(files, { nodes: ['web'] })).findings ?? []).toEqual([]);
    await expect(diagnoseFiles(files, { nodes: ['wbe'] })).rejects.toThrow(/wbe.*web/);
  });

  it('says how many max_findings left out', async () => {
    const { findings, omissions } = await diagnoseFiles(CRASH_OF_FULL_DISK, { max_findings: 1 });
    expect(findings).toHaveLength(1);
    expect(omissions).toContainEqual({
      what: 'findings',
      count: 1,
      see: expect.objectContaining({ tool: 'analyze_logs' }),
    });
  });

  it('is on the page with its advice only in full detail', async () => {
    const advice = /^F2 node-crash \(high, confidence 0.9, follows from F1\).*- To do: /ms;
    expect((await diagnoseFiles(CRASH_OF_FULL_DISK, { detail: 'full' })).page).toMatch(advice);
    expect((await diagnoseFiles(CRASH_OF_FULL_DISK)).page).not.toContain('To do');
  });
});

describe('--fail-on', () => {
  const statusOf = async (files: Record<string, string>, ...args: string[]) =>
    (await runCommand(['analyze', temporaryFolder(files), ...args])).status;

  it('goes by severity, and by findings that are not listed too', async () => {
    expect(await statusOf(CRASH, '--fail-on', 'high', '--check', 'consensus')).toBe(1);
    expect(await statusOf(CRASH, '--fail-on', 'critical')).toBe(0);
    expect(await statusOf({ 'db1.log': node() }, '--fail-on', 'info')).toBe(0);
  });

  it('fails at any severity while a fault is not gone', async () => {
    expect(await statusOf(CRASH, '--before', temporaryFolder(CRASH), '--fail-on', 'critical')).toBe(1);
  });
});
