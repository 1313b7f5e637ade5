import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import * as z from 'zod';
import { loadCatalogue } from '../../src/patterns/load-catalogue.ts';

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

describe('recordings at the end of a day of calm', () => {
  const folder = mkdtempSync(join(tmpdir(), 'dsdebug-eval-test-'));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it('tell a pause as they do by themselves, and a rolling restart stays quiet', () => {
    for (const name of ['zookeeper-process-pause', 'etcd-healthy-rolling-restart'])
      expect(run('lengthen.mjs', folder, join(ROOT, 'test/golden'), '--only', name).status).toBe(0);
    expect(run('misses.mjs', folder).stdout).toMatch(/^\nfaults: 1\n.*healthy runs: 1\n/s);
  });
});

describe('recordings under other names and addresses', () => {
  const folder = mkdtempSync(join(tmpdir(), 'dsdebug-eval-test-'));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  const totalsOf = (recordings: string) => /^faults:.*/ms.exec(run('misses.mjs', recordings).stdout)?.[0];

  it.each(['ipv6', 'scattered', 'words'])('are diagnosed as they were: %s', { timeout: 300_000 }, (way) => {
    const golden = join(ROOT, 'test/golden');
    expect(run('rename.mjs', way, join(folder, way), golden).status).toBe(0);
    expect(totalsOf(join(folder, way)) ?? 'none').toBe(totalsOf(golden));
  });
});

describe('recordings in colours, in envelopes, in one file', () => {
  const folder = mkdtempSync(join(tmpdir(), 'dsdebug-eval-test-'));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  const missesOf = (way: string): string => {
    expect(run('wrap.mjs', way, join(folder, way), join(ROOT, 'test/golden')).status).toBe(0);
    return run('misses.mjs', join(folder, way)).stdout;
  };
  let plain = '';
  beforeAll(() => {
    plain = missesOf('plain');
  }, 300_000);

  it.each(['docker', 'journal', 'compose', 'kubectl', 'fluent-bit'])(
    'are diagnosed as they were: %s',
    { timeout: 300_000 },
    (way) => {
      expect(plain).toMatch(/faults: [1-9]/);
      expect(missesOf(way)).toBe(plain);
    },
  );
});

describe('recordings as logs are collected outside a lab', () => {
  const folder = mkdtempSync(join(tmpdir(), 'dsdebug-eval-test-'));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it.each([
    ['rotated', 'collect-badly.mjs'],
    ['lossy', 'collect-badly.mjs'],
    ['since', 'excerpt.mjs'],
  ])('differ, and the healthy ones raise no alarm: %s', { timeout: 300_000 }, (way, script) => {
    const [golden, out] = [join(ROOT, 'test/golden'), join(folder, way)];
    expect(run(script, way, out, golden).status).toBe(0);
    const logsOf = (root: string): string => {
      const logs = join(root, 'etcd-healthy-rolling-restart/logs');
      return readdirSync(logs)
        .map((file) => readFileSync(join(logs, file), 'utf8'))
        .join('');
    };
    expect(logsOf(out).length).toBeLessThan(logsOf(golden).length);
    expect(run('misses.mjs', out).stdout).toMatch(/healthy runs: [1-9]\d*\nwith an alarm: 0\n/);
  });
});

describe('recordings without the log of one node', () => {
  const folder = mkdtempSync(join(tmpdir(), 'dsdebug-eval-test-'));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it.each([
    ['culprit', 'zookeeper-process-pause'],
    ['member', 'etcd-healthy-rolling-restart'],
  ])('lack that of a %s, and can be judged', { timeout: 300_000 }, (way, name) => {
    const [golden, out] = [join(ROOT, 'test/golden'), join(folder, way)];
    expect(run('leave-a-log-out.mjs', way, out, golden).status).toBe(0);
    const countIn = (root: string): number =>
      readdirSync(join(root, name, 'logs'), { recursive: true }).length;
    expect(countIn(out)).toBeLessThan(countIn(golden));
    expect(run('misses.mjs', out).stdout).toMatch(/^faults: [1-9]/m);
  });
});

describe('recordings in which each start is that of a new pod', () => {
  const folder = mkdtempSync(join(tmpdir(), 'dsdebug-eval-test-'));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it('are told as they were', { timeout: 300_000 }, () => {
    expect(run('collect-badly.mjs', 'pods', folder, join(ROOT, 'test/golden')).status).toBe(0);
    expect(readdirSync(join(folder, 'redis-crash-loop/logs')).join()).toContain('-x2bbc.log');
    const { stdout } = run('misses.mjs', folder);
    expect(stdout).toMatch(/faults: [1-9].*healthy runs: [1-9]/s);
    expect(stdout).not.toMatch(/WRONG|CULPRIT|ALARM|accepted/);
  });
});

describe('recordings beside those of other systems', () => {
  const folder = mkdtempSync(join(tmpdir(), 'dsdebug-eval-test-'));
  const kept = join(folder, 'kept');
  const MADE_UP = /ALARM|split-brain|leader-election-churn/;
  beforeAll(() => {
    mkdirSync(kept);
    // Recordings of four systems, none of which gets such a finding on its own.
    execFileSync('tar', ['-xzf', join(ROOT, 'test/recordings/fixtures/combine.tar.gz'), '-C', kept]);
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it.each(['among', 'twin'])('make no split brain, churn or alarm of it: %s', { timeout: 300_000 }, (way) => {
    const out = join(folder, way);
    expect(run('combine.mjs', way, out, kept).status).toBe(0);
    const { stdout } = run('misses.mjs', out);
    expect(stdout).toMatch(/faults: [1-9]/);
    expect(stdout).not.toMatch(MADE_UP);
  });

  it('make none of it on the same machines either', { timeout: 300_000 }, () => {
    const out = join(folder, 'shared');
    expect(run('share-machines.mjs', 'one-fails', out, kept).status).toBe(0);
    const { stdout } = run('misses.mjs', out);
    expect(stdout).toMatch(/faults: [1-9]/);
    expect(stdout).not.toMatch(MADE_UP);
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
