import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import * as z from 'zod';
import { labelledIncidents } from '../../eval/scripts/labelled-incidents.mjs';
import { missReports } from '../../eval/scripts/miss-report.mjs';
import { loadCatalog } from '../../src/catalog/patterns/load-catalog.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const TRUTH = z.strictObject({
  system: z.string().min(1),
  pattern: z.string(),
  also: z.array(z.string()),
  culprits: z.array(z.string()),
  culprits_accepted: z.array(z.string()).optional(),
  start: z.iso.datetime().nullable(),
  end: z.iso.datetime().nullable(),
});

function run(script: string, ...args: string[]) {
  const child = spawnSync(process.execPath, [join(ROOT, 'eval/scripts', script), ...args], {
    encoding: 'utf8',
  });
  return { status: child.status, stdout: child.stdout, stderr: child.stderr };
}

describe('labels of the project’s recordings', () => {
  const labeled = ['sessions', 'test/golden'].flatMap((folder) =>
    readdirSync(join(ROOT, folder))
      .map((name) => `${folder}/${name}/truth.json`)
      .filter((path) => existsSync(join(ROOT, path))),
  );

  it('cover five systems and a healthy run', () => {
    const truths = labeled.map((path) => TRUTH.parse(JSON.parse(readFileSync(join(ROOT, path), 'utf8'))));
    expect(new Set(truths.map(({ system }) => system)).size).toBeGreaterThanOrEqual(5);
    expect(truths.some(({ pattern }) => pattern === 'none')).toBe(true);
  });

  it.each(labeled)('%s names a pattern, nodes and a time', (path) => {
    const truth = TRUTH.parse(JSON.parse(readFileSync(join(ROOT, path), 'utf8')));
    if (truth.pattern === 'none') {
      expect([truth.culprits, truth.start]).toEqual([[], null]);
      return;
    }
    const { patterns } = loadCatalog();
    expect([truth.pattern, ...truth.also].filter((slug) => !patterns.has(slug))).toEqual([]);
    expect(truth.culprits.length).toBeGreaterThan(0);
    expect(Date.parse(truth.end ?? '')).toBeGreaterThan(Date.parse(truth.start ?? ''));
  });
});

describe('transformed recordings', () => {
  const folder = mkdtempSync(join(tmpdir(), 'dsdebug-eval-test-'));
  const golden = join(ROOT, 'test/golden');
  // Recordings of four systems, none of which has a split brain, election churn or a false alarm on its own.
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

  // No timeout: the result must not depend on the speed of the machine.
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
  }, 0);
  afterAll(() => rmSync(folder, { recursive: true, force: true }), 0);

  it('keep their diagnosis after a day of quiet logs', () => {
    expect(reports.long).toMatch(/^\nfaults: 1\n.*healthy runs: 1\n/s);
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
    expect(reports[mode]).not.toMatch(/ALARM|split-brain|leader-election-churn/);
  });
});

describe('the calibration script', () => {
  const folder = mkdtempSync(join(tmpdir(), 'dsdebug-eval-test-'));
  beforeAll(() => {
    for (const name of ['redis-crash-loop', 'etcd-healthy-rolling-restart']) {
      mkdirSync(join(folder, name));
      cpSync(join(ROOT, 'test/golden', name), join(folder, name), { recursive: true });
    }
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it('prints the reliability table, and writes no fit from too little data', () => {
    const before = readFileSync(join(ROOT, 'patterns/calibration.yaml'), 'utf8');
    const { status, stdout, stderr } = run('calibration.mjs', folder, '--write');
    expect([status, stderr]).toEqual([0, '']);
    expect(stdout).toMatch(/^2 incidents of \d systems?, \d+ findings$/m);
    expect(stdout).toContain('| confidence | findings | mean | right | 95 % | right, culprit too |');
    expect(readFileSync(join(ROOT, 'patterns/calibration.yaml'), 'utf8')).toBe(before);
  });

  it('rejects a folder without labeled incidents', () => {
    const { status, stderr } = run('calibration.mjs', join(ROOT, 'patterns'));
    expect(status).toBe(2);
    expect(stderr).toContain('no labeled incident');
  });
});
