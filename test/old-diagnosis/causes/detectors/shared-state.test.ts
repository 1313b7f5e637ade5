import { describe, expect, it } from 'vitest';
import { sharedState as detector } from '../../../../src/old-diagnosis/causes/detectors/shared-state.ts';
import { hex, json, type Line, logsOf, range } from '../../../synthetic/coordination-logs.ts';
import { diagnoseLogs, type Logs } from '../../../synthetic/diagnose-logs.ts';
import { describeDetector } from './describe-detector.ts';

type Report = (replica: number, version: number, hash: string) => [log: string, text: string];

const SITES = ['', 'oslo', 'lima', 'pune'];
const CLOCKED: Record<string, Report> = {
  'nested JSON': (r, v, hash) => [
    `store${r}`,
    json({
      msg: 'gossip round',
      doc: { id: 'd1', digest: hash },
      vv: r === 2 ? { b: v + 1, a: v } : { a: v, b: v + 1, c: 0 },
    }),
  ],
  'JSON with an array in one file': (r, v, hash) => [
    'all',
    json({ msg: 'merged', site: SITES[r], seen: [v, v + 1, 2], fingerprint: hash }),
  ],
  'braces in Python logging': (r, v, hash) => [
    'all',
    `$PY [${SITES[r]}] INFO crdt.store: merged, clock {a:${v}, b:${v + 1}} checksum ${hash}`,
  ],
  'a list in prose': (r, v, hash) => [
    'all',
    `$ISO INFO replica-${r} is at [${v},${v + 1},3] with state hash ${hash}`,
  ],
  'pairs in logfmt': (r, v, hash) => [
    `n${r}`,
    `ts=$ISO level=info msg=synced vclock=a=${v},b=${v + 1} root=${hash} took=${r}ms`,
  ],
  'a Python dict and values': (r, v, hash) => [
    `n${r}`,
    `$PY INFO key=title value='${hash}' version_vector={'a': ${v}, 'b': 2}`,
  ],
};
const VERSIONED: Record<string, Report> = {
  JSON: (r, v, hash) => [`db${r}`, json({ msg: 'state', version: v, stateHash: hash, keys: v + r })],
  'prose of a monitor': (r, v, hash) => [
    'monitor',
    `$ISO INFO node ${SITES[r]} reports revision ${v}, crc ${hash}`,
  ],
  'the wordings of a leader and its followers': (r, v, hash) => [
    `raft${r}`,
    `$ISO INFO ${r === 3 ? 'committed as leader:' : 'entry applied'} index=${v} digest=${hash}`,
  ],
  'interleaved objects of an unknown kind': (r, v, hash) => [
    `db${r}`,
    `$ISO INFO flushed ledger=${SITES[1 + (v % 3)]} v${Math.ceil(v / 3)} sha256:${hash}`,
  ],
};

/** Three replicas report 30 versions, one a second. */
function replicas(report: Report, hashOf: (replica: number, version: number) => string, lag = 0): Logs {
  return logsOf(
    range(30).flatMap((v) =>
      range(3).map((r): Line => [v + r / 10 + (r === 3 ? lag : 0), ...report(r, v, hashOf(r, v))]),
    ),
  );
}
const thirdDiverges = (r: number, v: number): string => hex(v, r === 3 && v >= 20 ? 1 : 0);

type Update = (object: number, value: number) => string;
const PROGRESS: Record<string, Update> = {
  JSON: (n, value) => json({ msg: 'status', run: `r-${n}`, pct_complete: value, worker: `w${n % 3}` }),
  fractions: (n, value) => json({ event: 'tick', goal: `g${n}`, progress: value / 100 }),
  logfmt: (n, value) =>
    `ts=$ISO level=info msg="export running" export=e${n} rows_done=${value * 10} total=1000`,
  downloads: (n, value) => `$PY INFO downloading /data/part-${n}.bin: ${value}% (${value * 41} kB)`,
  steps: (n, value) => `$ISO INFO agent-${n % 3} job ${n} step ${value / 10}/10`,
  prose: (n, value) => `$ISO INFO progress of task ${n} is now ${value}`,
  versions: (n, value) => `$ISO INFO saved document doc-${n} at version ${value / 10}`,
};
const RISING = [20, 40, 60, 80, 100];

/** Twenty objects that overlap in time. The ninth and the twelfth take `values`, in which a text is a line. */
function objects(update: Update, values: (number | ((n: number) => string))[]): Logs {
  return logsOf(
    range(20).flatMap((n) =>
      (n === 9 || n === 12 ? values : RISING).map(
        (value, i): Line => [
          2 * n + i * 1.1,
          'tracker',
          typeof value === 'number' ? update(n, value) : value(n),
        ],
      ),
    ),
  );
}
const series = (text: (n: number) => string): Logs =>
  logsOf(range(60).map((n) => [n, 'app', `$ISO INFO ${text(n)}`]));

describeDetector(detector, {
  fires: [
    ...Object.entries(CLOCKED).map(([name, report]) => ({
      name,
      pattern: 'crdt-merge-conflict',
      startS: 20,
      logs: replicas(report, thirdDiverges),
    })),
    ...Object.entries(VERSIONED).map(([name, report]) => ({
      name,
      pattern: 'state-divergence',
      startS: 20,
      logs: replicas(report, thirdDiverges),
    })),
    {
      name: 'the minority is at fault',
      pattern: 'state-divergence',
      culprits: ['db3'],
      startS: 20,
      logs: replicas(VERSIONED.JSON, thirdDiverges),
    },
    {
      name: 'state hashes never agree at equal clocks',
      pattern: 'crdt-merge-conflict',
      startS: 1,
      logs: replicas(CLOCKED['pairs in logfmt'], hex),
    },
    ...Object.entries(PROGRESS).map(([name, update]) => ({
      name,
      pattern: 'progress-regression',
      startS: 21,
      logs: objects(update, [20, 60, 80, 40, 100]),
    })),
    {
      name: 'a late update after the end',
      pattern: 'progress-regression',
      startS: 22,
      logs: objects(PROGRESS.JSON, [20, 60, 80, 100, 40]),
    },
    {
      name: 'progress falls and climbs again',
      pattern: 'progress-regression',
      startS: 22,
      logs: objects(PROGRESS.prose, [20, 40, 80, 40, 60, 80, 100]),
    },
    {
      name: 'the progress of the only job',
      pattern: 'progress-regression',
      startS: 20,
      logs: series((n) => `migration progress: ${n % 20 ? n : n - 9}%`),
    },
  ],
  quiet: [
    ...Object.entries({ ...CLOCKED, ...VERSIONED }).map(([name, report]) => ({
      name: `a replica lags, in ${name}`,
      healthy: true,
      logs: replicas(report, (_, v) => hex(v), 4),
    })),
    { name: 'each node hashes its own data', logs: replicas(VERSIONED.JSON, hex) },
    {
      name: 'checksums of local files',
      logs: replicas((r, v, hash) => [`n${r}`, json({ msg: 'flush', vc: [v, 1], wal_checksum: hash })], hex),
    },
    {
      name: 'shards have their own versions',
      logs: replicas(
        (r, v, hash) => [
          `n${r}`,
          json({ msg: 'sync', shard: r === 3 ? 2 : 1, version: v, state_hash: hash }),
        ],
        (r, v) => hex(v, r === 3 ? 1 : 0),
      ),
    },
    {
      name: 'concurrent clocks have different hashes',
      logs: replicas(
        (r, v, hash) => [`n${r}`, `$ISO INFO clock={a:${v}, b:${v < 20 ? 1 : r}} state_hash=${hash}`],
        thirdDiverges,
      ),
    },
    {
      name: 'unrelated counts at equal versions',
      logs: replicas(
        (r, v) => [`n${r}`, json({ msg: 'served', version: v, count: (v * v * r + r) % 5 })],
        hex,
      ),
    },
    ...Object.entries(PROGRESS).flatMap(([name, update]) => [
      { name: `objects overlap, in ${name}`, healthy: true, logs: objects(update, RISING) },
      { name: `work starts over, in ${name}`, logs: objects(update, [20, 40, 60, ...RISING]) },
    ]),
    {
      name: 'a retry resumes from a checkpoint',
      logs: objects(PROGRESS.prose, [20, 60, 80, (n) => `$ISO INFO retrying task ${n}`, 40, 100]),
    },
    {
      name: 'a rollback',
      logs: objects(PROGRESS.versions, [20, 60, 80, (n) => `$ISO INFO rolling back doc-${n}`, 40, 100]),
    },
    {
      name: 'a late update is ignored',
      logs: objects(PROGRESS.prose, [20, 60, 80, (n) => `$ISO INFO ignored progress of task ${n}: 40%`, 100]),
    },
    {
      name: 'a share that varies',
      logs: series((n) => `checkpoint complete: wrote 9 buffers (${1 + ((n * 7) % 11)}.5%)`),
    },
    {
      name: 'parallel parts end in any order',
      logs: series((n) => `uploaded chunk ${n % 10 === 0 ? n - 3 : n % 10 > 6 ? n + 1 : n}/60`),
    },
    { name: 'a gauge', logs: series((n) => `job 7 running, cpu ${20 + (n % 9) * 7 + (n % 4)}%`) },
    {
      name: 'phases count separately',
      logs: series((n) => `job 7 ${n < 30 ? 'reading' : 'sorting'} progress ${n < 30 ? n * 3 : n}%`),
    },
    {
      name: 'workers report their own shares',
      logs: series((n) => `job 7 progress ${n + (n % 3) * 10}% on worker-${n % 3}`),
    },
    {
      name: 'more work is discovered',
      logs: series(
        (n) => `crawl progress=${Math.round((100 * n) / (n < 30 ? 50 : 90))}% total=${n < 30 ? 50 : 90}`,
      ),
    },
    {
      name: 'replicas in one log store the same versions',
      logs: series((n) => `replica-${n % 3} stored doc-1 version ${9 + Math.floor(n / 3) - 2 * (n % 3)}`),
    },
  ],
});

describe('vector clocks', () => {
  it.each([
    ['JSON', (a: number, b: number) => json({ msg: 'merged', vectorClock: { left: a, right: b } })],
    ['JSON under any name', (a: number, b: number) => json({ msg: 'merged', seen: { n1: a, n2: b } })],
    ['braces', (a: number, b: number) => `$ISO INFO merged, clock {left:${a}, right:${b}}`],
    ['a list', (a: number, b: number) => `$ISO INFO merged vv=[${a},${b}]`],
    ['pairs', (a: number, b: number) => `$ISO INFO merged vc=left=${a},right=${b}`],
  ])('are not read as updates of a value, in %s', (_, line) => {
    const lines = range(80).map((n): Line => [n, 'replica', line(n > 30 && n % 10 === 0 ? n - 1 : n, n + 1)]);
    expect(diagnoseLogs(logsOf(lines)).map(({ pattern }) => pattern)).not.toContain('lost-update');
  });
});
