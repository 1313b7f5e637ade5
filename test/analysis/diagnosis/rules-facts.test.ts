import { describe, expect, it } from 'vitest';
import { diagnoseFiles, logOf } from './diagnose-files.ts';

type Files = Record<string, string>;

const log = (linesAt: Parameters<typeof logOf>[1]) =>
  logOf(100, (s) => [linesAt(s), s % 3 === 0 && 'tick'].flat().map((line) => line && `INFO ${line}`));
const inFault = (second: number) => second >= 50 && second < 65;
const findingsOf = async (files: Files) => (await diagnoseFiles(files)).findings ?? [];

/** By pattern, the logs of a run with the fault and without it. */
const RUNS: Record<string, (isFaulty: boolean) => Files> = {
  'message-loss': (isFaulty) => ({
    'shop.log': log((s) => `placed order=${s}`),
    'mail.log': log((s) => s > 0 && !(isFaulty && inFault(s)) && `receipt mailed order=${s - 1}`),
  }),
  'message-duplication': (isFaulty) => ({
    'billing.log': log((s) => [
      `received order=${s}`,
      `charged card order=${s}`,
      isFaulty && inFault(s) && `charged card order=${s - 2}`,
    ]),
  }),
  'task-double-claim': (isFaulty) => ({
    'worker-1.log': log((s) => [`claimed task=t-${s}`, s > 4 && `completed task=t-${s - 5}`]),
    'worker-2.log': log((s) => [
      `claimed task=t-${isFaulty && s === 50 ? 49 : 1000 + s}`,
      s > 4 && `completed task=t-${isFaulty && s === 55 ? 49 : 995 + s}`,
    ]),
  }),
  'state-divergence': (isFaulty) =>
    Object.fromEntries(
      [1, 2, 3].map((n) => [
        `db-${n}.log`,
        log((s) => `applied version=${s} hash=${isFaulty && n === 3 && s > 50 ? 'ff' : 'ab'}12cd${100 + s}`),
      ]),
    ),
  'byzantine-silent-failure': (isFaulty) => {
    const vote = (s: number) => s > 0 && `vote cast on ticket T-${s - 1}`;
    return {
      'chair.log': log((s) => `opened ticket T-${s}`),
      'voter-1.log': log(vote),
      'voter-2.log': log((s) => vote(s) || 'ready'),
      'voter-3.log': log((s) => !(isFaulty && s > 60) && (vote(s) || 'here')),
    };
  },
  'orphaned-task': (isFaulty) => ({
    'worker.log': log((s) => [`claimed task=t-${s}`, !(isFaulty && inFault(s)) && `completed task=t-${s}`]),
  }),
  'latency-spike': (isFaulty) => ({
    'api.log': log((s) =>
      [1, 2].map((n) => `GET /items status=200 duration_ms=${(isFaulty && inFault(s) ? 2_000 : 20) + n}`),
    ),
  }),
  'retry-storm': (isFaulty) => ({
    'api.log': logOf(100, (s) => [
      'INFO request served',
      ...Array(inFault(s) ? (isFaulty ? 20 : 1) : 0).fill('WARN call failed, retrying'),
    ]),
  }),
  'memory-leak': (isFaulty) => ({
    'agent.log': log((s) => `usage heapUsedMB=${20 + 3 * (isFaulty ? s : s % 20)} listeners=${5 + s}`),
  }),
};

describe.each(Object.entries(RUNS))('%s', (pattern, filesOf) => {
  it('is named', async () => {
    expect((await findingsOf(filesOf(true)))[0]).toMatchObject({ pattern, role: 'root-cause' });
  });

  it('is not named in a run without it', async () => {
    expect(await findingsOf(filesOf(false))).toEqual([]);
  });
});

describe('memory that grows', () => {
  it('is told with its first and last value', async () => {
    const { verdict } = await diagnoseFiles({ 'agent.log': log((s) => `usage heapUsedMB=${20 + s}`) });
    expect(verdict).toContain('heapUsedMB of agent grew steadily from 20 to 119, from 08:00:00 to 08:01:39');
  });

  it.each([
    ['collections leave more each time', (s: number) => `usage heapUsedMB=${20 + 3 * s + 8 * (s % 10)}`],
    ['it is measured after a collection', (s: number) => `usage after GC heapUsedMB=${20 + 3 * s}`],
    [
      'a count of objects grows with it',
      (s: number) => `usage heapUsedMB=${20 + 3 * s} cacheEntries=${9 * s}`,
    ],
    [
      'it runs out',
      (s: number) =>
        s < 99 ? `usage heapUsedMB=${20 + 3 * s}` : 'java.lang.OutOfMemoryError: Java heap space',
    ],
  ])('is a leak if %s', async (_, lineAt) => {
    expect(await findingsOf({ 'agent.log': log(lineAt) })).toContainEqual(
      expect.objectContaining({ pattern: 'memory-leak' }),
    );
  });

  it('is a leak if a count of objects grows in the metrics of its node', async () => {
    const patternsWith = async (column: string) => {
      const metrics = `time,node,${column}\n${logOf(100, (s) => `,agent,${10 + 5 * s}`).replaceAll(' ', '')}`;
      const files = { 'agent.log': log((s) => `usage heapUsedMB=${20 + 3 * s}`), 'metrics.csv': metrics };
      return (await findingsOf(files)).map(({ pattern }) => pattern);
    };
    expect(await patternsWith('goroutines')).toContain('memory-leak');
    expect(await patternsWith('heap_mb')).not.toContain('memory-leak');
  });

  it.each([
    ['without a collection', (s: number) => `usage heapUsedMB=${20 + 3 * s}`],
    ['with some noise', (s: number) => `usage heapUsedMB=${200 + 4 * s + ((s * 7) % 11)}`],
    ['beside totals', (s: number) => `usage heapUsedMB=${20 + 3 * s} uptime=${s} connections_total=${9 * s}`],
    ['beside a steady count', (s: number) => `usage heapUsedMB=${20 + 3 * s} threads=${20 + (s % 3)}`],
    ['by a few kilobytes', (s: number) => `usage heapUsedBytes=${1_700 * (s + 1)}`],
    ['until it is warm', (s: number) => `usage heapUsedMB=${20 + 5 * Math.min(s, 40)}`],
    ['and is free', (s: number) => `usage freeMemoryMB=${20 + 5 * s}`],
  ])('%s is no leak', async (_, lineAt) => {
    expect(await findingsOf({ 'agent.log': log(lineAt) })).toEqual([]);
  });
});
