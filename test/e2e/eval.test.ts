import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import * as z from 'zod';
import { loadCatalogue } from '../../src/patterns/load-catalogue.ts';
import { labelledIncidents } from '../eval/labelled-incidents.mjs';
import { missReports } from '../eval/miss-report.mjs';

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
  const child = spawnSync(process.execPath, [join(ROOT, 'test/eval', script), ...args], { encoding: 'utf8' });
  return { status: child.status, stdout: child.stdout, stderr: child.stderr };
}

describe('labels of the project’s recordings', () => {
  const labelled = ['sessions', 'test/golden'].flatMap((folder) =>
    readdirSync(join(ROOT, folder))
      .map((name) => `${folder}/${name}/truth.json`)
      .filter((path) => existsSync(join(ROOT, path))),
  );

  it('are there for five systems and for a healthy run', () => {
    const truths = labelled.map((path) => TRUTH.parse(JSON.parse(readFileSync(join(ROOT, path), 'utf8'))));
    expect(new Set(truths.map(({ system }) => system)).size).toBeGreaterThanOrEqual(5);
    expect(truths.some(({ pattern }) => pattern === 'none')).toBe(true);
  });

  it.each(labelled)('%s names a pattern, nodes and a time', (path) => {
    const truth = TRUTH.parse(JSON.parse(readFileSync(join(ROOT, path), 'utf8')));
    if (truth.pattern === 'none') {
      expect([truth.culprits, truth.start]).toEqual([[], null]);
      return;
    }
    const { patterns } = loadCatalogue();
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
    ...RENAMED.map((way) => ['rename.mjs', way, golden]),
    ...['plain', ...WRAPPED].map((way) => ['wrap.mjs', way, golden]),
    ...['rotated', 'lossy', 'pods'].map((way) => ['collect-badly.mjs', way, golden]),
    ['excerpt.mjs', 'since', golden],
    ...['culprit', 'member'].map((way) => ['leave-a-log-out.mjs', way, golden]),
    ...['among', 'twin'].map((way) => ['combine.mjs', way, platform]),
    ['share-machines.mjs', 'one-fails', platform],
  ];
  const reports = {};
  const totalsOf = (way) => /^faults:.*/ms.exec(reports[way])?.[0];
  const logsOf = (root, name) => readdirSync(join(root, name, 'logs'), { recursive: true });

  // No timeout: the result must not depend on the speed of the machine.
  beforeAll(async () => {
    mkdirSync(platform);
    execFileSync('tar', ['-xzf', join(ROOT, 'test/recordings/fixtures/combine.tar.gz'), '-C', platform]);
    for (const [script, way, source] of TRANSFORMS)
      expect(run(script, way, join(folder, way), source).status, way).toBe(0);
    for (const name of ['zookeeper-process-pause', 'etcd-healthy-rolling-restart'])
      expect(run('lengthen.mjs', join(folder, 'long'), golden, '--only', name).status).toBe(0);
    const ways = ['original', 'long', ...TRANSFORMS.map(([, way]) => way)];
    const incidentsOf = (way) => labelledIncidents([way === 'original' ? golden : join(folder, way)]);
    // Each combined recording holds whole systems, and the same ones recur, so a sample is enough.
    const sampled = (incidents) => incidents.filter((_, i) => i % Math.ceil(incidents.length / 12) === 0);
    const texts = await missReports(
      ways.map((way) => (COMBINED.includes(way) ? sampled(incidentsOf(way)) : incidentsOf(way))),
    );
    for (const [i, way] of ways.entries()) reports[way] = texts[i];
  }, 0);
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it('keep their diagnosis after a day of quiet logs', () => {
    expect(reports.long).toMatch(/^\nfaults: 1\n.*healthy runs: 1\n/s);
  });

  it.each(RENAMED)('keep their diagnosis under other names and addresses: %s', (way) => {
    expect(totalsOf(way) ?? 'none').toBe(totalsOf('original'));
  });

  it.each(WRAPPED)('keep their diagnosis inside an envelope: %s', (way) => {
    expect(reports.plain).toMatch(/faults: [1-9]/);
    expect(reports[way]).toBe(reports.plain);
  });

  it.each(['rotated', 'lossy', 'since'])('raise no false alarm when lines are missing: %s', (way) => {
    const name = 'etcd-healthy-rolling-restart';
    const sizeIn = (root) =>
      logsOf(root, name).reduce((sum, file) => sum + readFileSync(join(root, name, 'logs', file)).length, 0);
    expect(sizeIn(join(folder, way))).toBeLessThan(sizeIn(golden));
    expect(reports[way]).toMatch(/healthy runs: [1-9]\d*\nwith an alarm: 0\n/);
  });

  it.each([
    ['culprit', 'zookeeper-process-pause'],
    ['member', 'etcd-healthy-rolling-restart'],
  ])('can be scored without the log of a %s', (way, name) => {
    expect(logsOf(join(folder, way), name).length).toBeLessThan(logsOf(golden, name).length);
    expect(reports[way]).toMatch(/^faults: [1-9]/m);
  });

  it('keep their diagnosis when each start is a new pod', () => {
    expect(logsOf(join(folder, 'pods'), 'redis-crash-loop').join()).toContain('-x2bbc.log');
    expect(reports.pods).toMatch(/faults: [1-9].*healthy runs: [1-9]/s);
    expect(reports.pods).not.toMatch(/WRONG|CULPRIT|ALARM|accepted/);
  });

  it.each(COMBINED)('get no invented finding beside other systems: %s', (way) => {
    expect(reports[way]).toMatch(/faults: [1-9]/);
    expect(reports[way]).not.toMatch(/ALARM|split-brain|leader-election-churn/);
  });
});

describe('the scripts that judge findings', () => {
  const folder = mkdtempSync(join(tmpdir(), 'dsdebug-eval-test-'));
  beforeAll(() => {
    for (const name of ['redis-crash-loop', 'etcd-healthy-rolling-restart']) {
      mkdirSync(join(folder, name));
      cpSync(join(ROOT, 'test/golden', name), join(folder, name), { recursive: true });
    }
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it('print the reliability of the confidences, and do not fit on so little', () => {
    const before = readFileSync(join(ROOT, 'patterns/calibration.yaml'), 'utf8');
    const { status, stdout, stderr } = run('calibration.mjs', folder, '--write');
    expect([status, stderr]).toEqual([0, '']);
    expect(stdout).toMatch(/^2 incidents of \d systems?, \d+ findings$/m);
    expect(stdout).toContain('| confidence | findings | mean | right | 95 % | right, culprit too |');
    expect(readFileSync(join(ROOT, 'patterns/calibration.yaml'), 'utf8')).toBe(before);
  });

  it('say so where a folder holds no labelled incident', () => {
    const { status, stderr } = run('calibration.mjs', join(ROOT, 'patterns'));
    expect(status).toBe(2);
    expect(stderr).toContain('no labelled incident');
  });
});
