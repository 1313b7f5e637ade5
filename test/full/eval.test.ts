import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { labelledIncidents } from '../../eval/scripts/labelled-incidents.mjs';
import { missReports } from '../../eval/scripts/miss-report.mjs';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));

function run(script: string, ...args: string[]) {
  const child = spawnSync(process.execPath, [join(ROOT, 'eval/scripts', script), ...args], {
    encoding: 'utf8',
  });
  return { status: child.status, stdout: child.stdout, stderr: child.stderr };
}

describe('transformed recordings', () => {
  const folder = mkdtempSync(join(tmpdir(), 'dsdebug-eval-test-'));
  const golden = join(ROOT, 'test/golden');
  // Recordings of four systems, none of which has a split brain or election churn on its own.
  const platform = join(folder, 'platform');
  const RENAMED = ['ipv6', 'scattered', 'words'];
  const WRAPPED = ['docker', 'journal', 'compose', 'kubectl', 'fluent-bit'];
  const COMBINED = ['among', 'twin', 'one-fails'];
  const TRANSFORMS = [
    ...RENAMED.map((mode) => ['rename.mjs', mode, golden]),
    ...['plain', ...WRAPPED].map((mode) => ['wrap.mjs', mode, golden]),
    ...['rotated', 'lossy', 'pods'].map((mode) => ['degrade.mjs', mode, golden]),
    ['excerpt.mjs', 'since', golden],
    ...['culprit', 'member'].map((mode) => ['leave-a-log-out.mjs', mode, golden]),
    ...['among', 'twin'].map((mode) => ['combine.mjs', mode, platform]),
    ['share-machines.mjs', 'one-fails', platform],
  ];
  const reports = {};
  const totals = (mode) => /^faults:.*/ms.exec(reports[mode])?.[0];
  const listLogs = (root, name) => readdirSync(join(root, name, 'logs'), { recursive: true });

  beforeAll(async () => {
    mkdirSync(platform);
    execFileSync('tar', ['-xzf', join(ROOT, 'eval/recordings/fixtures/combine.tar.gz'), '-C', platform]);
    for (const [script, mode, source] of TRANSFORMS)
      expect(run(script, mode, join(folder, mode), source).status, mode).toBe(0);
    for (const name of ['zookeeper-process-pause', 'etcd-healthy-rolling-restart'])
      expect(run('lengthen.mjs', join(folder, 'long'), golden, '--only', name).status).toBe(0);
    const modes = ['original', 'long', ...TRANSFORMS.map(([, mode]) => mode)];
    const loadIncidents = (mode) => labelledIncidents([mode === 'original' ? golden : join(folder, mode)]);
    // Each combined recording holds whole systems, and the same ones recur, so a sample is enough.
    const sampled = (incidents) => incidents.filter((_, i) => i % Math.ceil(incidents.length / 12) === 0);
    const texts = await missReports(
      modes.map((mode) => (COMBINED.includes(mode) ? sampled(loadIncidents(mode)) : loadIncidents(mode))),
    );
    for (const [i, mode] of modes.entries()) reports[mode] = texts[i];
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it('keep their diagnosis after a day of quiet logs', () => {
    expect(reports.long).not.toMatch(/WRONG|CULPRIT|ONSET|ALARM|NOISE/);
    expect(reports.long).toMatch(/^first finding names the fault: 1\n.*healthy runs: 1\n/ms);
  });

  it.each(RENAMED)('keep their diagnosis under other names and addresses: %s', (mode) => {
    expect(totals(mode) ?? 'none').toBe(totals('original'));
  });

  it.each(WRAPPED)('keep their diagnosis inside an envelope: %s', (mode) => {
    expect(reports.plain).toMatch(/faults: [1-9]/);
    expect(reports[mode]).toBe(reports.plain);
  });

  it.each(['rotated', 'lossy', 'since'])('raise no false alarm when lines are missing: %s', (mode) => {
    const name = 'etcd-healthy-rolling-restart';
    const sizeIn = (root) =>
      listLogs(root, name).reduce(
        (sum, file) => sum + readFileSync(join(root, name, 'logs', file)).length,
        0,
      );
    expect(sizeIn(join(folder, mode))).toBeLessThan(sizeIn(golden));
    expect(reports[mode]).toMatch(/healthy runs: [1-9]\d*\nwith an alarm: 0\n/);
  });

  it.each([
    ['culprit', 'zookeeper-process-pause'],
    ['member', 'etcd-healthy-rolling-restart'],
  ])('can be scored without the log of a %s', (mode, name) => {
    expect(listLogs(join(folder, mode), name).length).toBeLessThan(listLogs(golden, name).length);
    expect(reports[mode]).toMatch(/^faults: [1-9]/m);
  });

  it('keep their diagnosis when each start is a new pod', () => {
    expect(listLogs(join(folder, 'pods'), 'redis-crash-loop').join()).toContain('-x2bbc.log');
    expect(reports.pods).toMatch(/faults: [1-9].*healthy runs: [1-9]/s);
    const mistakes = (report) => report.match(/^\S+: (?:WRONG|CULPRIT|ALARM|accepted) .*/gm) ?? [];
    expect(mistakes(reports.original)).toEqual(expect.arrayContaining(mistakes(reports.pods)));
  });

  it.each(COMBINED)('get no invented finding beside other systems: %s', (mode) => {
    expect(reports[mode]).toMatch(/faults: [1-9]/);
    expect(reports[mode]).not.toMatch(/split-brain|leader-election-churn/);
    // One of the healthy neighbors restarts without logging a shutdown, and is said to lose its quorum on its own too.
    expect(reports[mode]).not.toMatch(mode === 'among' ? /ALARM (?!quorum-loss)/ : /ALARM/);
  });
});

describe('the program that recorded the reproduced sessions', () => {
  it.each([
    ['quadratic', [], ['4,24', '8,80']],
    ['linear when fixed', ['--fixed'], ['4,16', '8,32']],
  ])('sends a number of messages that is %s', (_, flags, expected) => {
    const folder = temporaryFolder();
    execFileSync(process.execPath, [
      join(ROOT, 'eval/lab/agents/run.mjs'),
      'consensus-timeouts-at-scale',
      folder,
      '--sizes',
      '4,8',
      ...flags,
    ]);
    const [, ...rows] = readFileSync(join(folder, 'metrics.csv'), 'utf8').trim().split('\n');
    expect([...new Set(rows.map((row) => row.slice(0, row.lastIndexOf(','))))]).toEqual(expected);
  });
});
