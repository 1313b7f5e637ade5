import { describe, expect, it } from 'vitest';
import { json, logsOf, range } from '../../synthetic/coordination-logs.ts';
import { analyzeFiles } from '../analyze-files.ts';

/** More records than are parsed without a search. */
const COUNT = 30_001;
const LATE = 21_007;
const PARTIAL = 'can be missed or miscounted';

async function analyze(linesOf, count = COUNT) {
  const { findings, warnings = [] } = await analyzeFiles(logsOf(range(count).flatMap(linesOf)));
  return { findings, patterns: findings.map(({ pattern }) => pattern), warnings: String(warnings) };
}

describe('many tasks', () => {
  const work = (n, worker, delay = 0) => [
    [n / 20 + delay, `worker-${worker % 4}`, `$ISO INFO claimed task T-${n}`],
    [n / 20 + delay + 0.5, `worker-${worker % 4}`, `$ISO INFO completed task T-${n}`],
  ];
  const doubled = (isDouble) => (n) => [...work(n, n), ...(isDouble(n) ? work(n, n + 1, 0.05) : [])];

  it('have every double claim counted, however far apart', async () => {
    const { findings, warnings } = await analyze(doubled((n) => n % 2_500 === 1_700));
    expect(findings).toMatchObject([{ pattern: 'task-double-claim' }]);
    expect(findings[0].summary).toContain(`12 of ${COUNT}`);
    expect(warnings).not.toContain(PARTIAL);
  });

  it('say that the count is not exact if too many are claimed twice', async () => {
    const { patterns, warnings } = await analyze(doubled((n) => n > LATE));
    expect(patterns).toContain('task-double-claim');
    expect(warnings).toContain(PARTIAL);
  });

  it('raise no alarm if all are done once', async () => {
    expect(await analyze(doubled(() => false))).toMatchObject({ findings: [], warnings: '' });
  });
});

describe('many versions', () => {
  const [KEYS, REPLICAS] = [200, 3];
  const versionOf = (n) => 5 + Math.floor(n / KEYS);
  const write = (n, node, version = versionOf(n), value = n) => [
    n / 20,
    `node-${node % REPLICAS}`,
    `$ISO INFO wrote key=acct-${n % KEYS} version=${version} value=${value}`,
  ];

  it('show one version that two nodes wrote', async () => {
    const { patterns, warnings } = await analyze((n) => [
      write(n, n),
      ...(n === LATE ? [write(n, n + 1, versionOf(n), 7)] : []),
    ]);
    expect(patterns).toEqual(['lost-update']);
    expect(warnings).not.toContain(PARTIAL);
  });

  it('show one object whose version falls', async () => {
    const fall = (n) => (n >= LATE && n % KEYS === LATE % KEYS ? 40 : 0);
    const { patterns } = await analyze((n) => [write(n, 0, versionOf(n) - fall(n))]);
    expect(patterns).toEqual(['progress-regression']);
  });

  it('show a spell of stale reads, with the count of all reads in it', async () => {
    const isStale = (n) => n >= LATE && n < LATE + 600 && n % 2 === 1;
    const read = (n) => {
      const earlier = n - 1 - ((n * n) % 97);
      const version = versionOf(earlier) - (isStale(n) ? 3 : 0);
      return [n / 20, 'cache', `$ISO INFO read key=acct-${earlier % KEYS} version=${version}`];
    };
    const { findings } = await analyze((n) => [write(n, 0), ...(n > KEYS ? [read(n)] : [])]);
    expect(findings.map(({ pattern }) => pattern)).toEqual(['stale-read']);
    expect(findings[0].summary).toContain('300 of 599');
  });

  const applied = (isOff) => (n) =>
    range(REPLICAS).map((replica) => [
      n / 10 + replica * 0.4,
      `replica-${replica}`,
      json({
        msg: 'applied',
        version: n + 2,
        state_hash: `a${(n * 7919 + Number(isOff(n, replica))).toString(16)}ff`,
      }),
    ]);

  it('show a replica that differs at a few of them', async () => {
    const { findings } = await analyze(
      applied((n, replica) => replica === 2 && n >= 9_000 && n < 9_020),
      10_001,
    );
    expect(findings).toMatchObject([{ pattern: 'state-divergence', culprits: ['replica-2'] }]);
    expect(findings[0].summary).toContain('at 20 versions');
  });

  it.each([
    ['writers in turn', (n) => [write(n, n)], COUNT],
    ['replicas that lag and agree', applied(() => false), 10_001],
  ])('raise no alarm for %s', async (_, linesOf, count) => {
    expect(await analyze(linesOf, count)).toMatchObject({ findings: [], warnings: '' });
  });
});
