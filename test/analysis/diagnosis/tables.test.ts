import { describe, expect, it } from 'vitest';
import { runCommand } from '../../app/run-command.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { lines, second } from '../../telemetry/series/read/read.ts';

async function run(files, ...args) {
  const { stdout, stderr } = await runCommand(args, { cwd: temporaryFolder(files) });
  expect(stderr).toBe('');
  return args.includes('--json') ? JSON.parse(stdout) : stdout;
}

const iso = (i) => new Date(second(i) * 1000).toISOString();
const table = (header, rowOf, count = 60) =>
  `time,${header}\n${lines(count, (i) => `${iso(i)},${rowOf(i)}`)}`;
/** The rows of the section about metrics. */
const metricRows = (page) =>
  page
    .split('\nMetrics\n')[1]
    ?.split(/\n(?=Read|Notes)/)[0]
    .split('\n') ?? [];

describe('a state', () => {
  const ports = (name, stateAt) =>
    `time,switch,port,link,rx_errors\n${lines(120, (n) => `${iso(n >> 1)},${name},p${n % 2},${n % 2 ? stateAt(n >> 1) : 'port-state-down'},0`)}`;
  const until = (at, value) => (i) => `port-state-${i < at ? 'up' : value}`;
  const FILES = { 'a.csv': ports('sw1', until(30, 'down')), 'b.csv': ports('sw2', until(31, 'admin-down')) };

  it('that changes is a row, and what was turned off comes first', async () => {
    const page = await run(FILES, 'analyze', '.');
    expect(page).toMatch(/^sw2 p1: link up, then admin-down at 10:05:10\./);
    expect(metricRows(page)).toEqual([
      'sw2 p1: link up, then admin-down at 10:05:10  b.csv:65',
      'sw1 p1: link up, then down at 10:05:00  a.csv:63',
    ]);
  });

  it('is listed by analyze_metrics if it changes in the time in question', async () => {
    const { states, suspects, summary } = await run(FILES, 'metrics', '.', '--since', iso(31), '--json');
    expect(states).toEqual([
      { subject: 'sw2 p1', change: `link up, then admin-down at ${iso(31)}`, file: 'b.csv', line: 65 },
    ]);
    expect([suspects[0].service, summary.series]).toEqual(['sw2', 4]);
  });

  it('is told beside the differences of two runs', async () => {
    const files = { 'bad/a.csv': FILES['a.csv'], 'good/a.csv': ports('sw1', until(60, '')) };
    expect((await run(files, 'diff', 'bad', '--baseline', 'good', '--json')).warnings).toEqual([
      `States are not compared. In the input: sw1 p1: link up, then down at ${iso(30)}.`,
    ]);
  });

  it('that is down throughout is no change', async () => {
    const page = await run({ 'a.csv': ports('sw1', until(60, '')) }, 'analyze', '.');
    expect(page).toMatch(/^No failure found in 2 metric series\.\nRead [^\n]+\n$/);
  });

  it.each([
    ['role', 'follower', 'leader', false],
    ['link', 'down', 'up', false],
    ['ready', 'true', 'false', true],
    ['status', 'Running', 'CrashLoopBackOff', true],
  ])('%s from %s to %s names a suspect: %s', async (name, from, to, isHarm) => {
    const files = { 'a.csv': table(`node,${name},term`, (i) => `n1,${i < 40 ? from : to},4`) };
    const page = await run(files, 'analyze', '.');
    expect(metricRows(page)).toEqual([`n1: ${name} ${from}, then ${to} at 10:06:40  a.csv:42`]);
    expect(page.includes('\nSuspects\n')).toBe(isHarm);
  });

  it('that flaps has its changes counted', async () => {
    const files = { 'a.csv': table('node,link,rx', (i) => `n1,${Math.floor(i / 10) % 2 ? 'down' : 'up'},4`) };
    expect(await run(files, 'analyze', '.')).toContain(
      'then down at 10:05:00, and 2 more changes, last to down at 10:08:20',
    );
  });
});

describe('the rows about metrics', () => {
  const late = (before, after) => (i) => (i < 40 ? before : after) * (1 + (i % 3) / 100);
  const columns = {
    last_change_time: (i) => 90 + 10 * i,
    queue_overflows: (i) => Number(i >= 40),
    'memory (%)': late(0.005, 0.075),
    rx_bytes_per_s: late(9e6, 1e5),
    latency_ms: late(20, 400),
  };
  const rowOf = (i) => `n1,${Object.values(columns).map((valueAt) => valueAt(i))}`;

  it('tell latency and traffic, and neither an uptime, a single count nor a tiny share', async () => {
    const rows = metricRows(
      await run({ 'm.csv': table(`node,${Object.keys(columns)}`, rowOf) }, 'analyze', '.'),
    );
    expect(rows.map((row) => row.split(' ', 3).join(' '))).toEqual([
      'n1: latency_ms rose',
      'n1: rx_bytes_per_s fell',
    ]);
  });

  it.each([
    ['is throttled too', late(1, 45), false],
    ['is only slow', late(1, 1), true],
  ])('tell whether a throttled node explains one that %s', async (_, throttled, isExplained) => {
    const [latency, high] = [late(20, 240), late(1, 45)];
    const names = ['a', 'b'].flatMap((node) => [`${node}:latency_ms`, `${node}:cpu_throttled_percent`]);
    const files = { 'm.csv': table(`${names}`, (i) => `${[latency(i), high(i), latency(i), throttled(i)]}`) };
    expect((await run(files, 'analyze', '.')).includes('affects')).toBe(isExplained);
  });

  it('tell a success rate that dips again and again, with how often', async () => {
    const files = {
      'm.csv': table('service,success_rate', (i) => `ads,${i >= 30 && i % 3 === 2 ? 60 : 100}`),
    };
    expect(await run(files, 'analyze', '.')).toMatch(
      /^On ads, success_rate dipped from 100 to 60 \(-40%\) in 10 of 28 points/,
    );
  });

  it('tell the traffic of a busy port, whatever total an idle one stands at', async () => {
    const rowAt = (i, port) => `${iso(i)},sw1,p${port},${port ? 9e14 : 1e6 * Math.min(i, 40)}`;
    const files = { 'm.csv': `time,switch,port,bytes_sent\n${lines(120, (n) => rowAt(n >> 1, n % 2))}` };
    expect(metricRows(await run(files, 'analyze', '.'))).toEqual([
      expect.stringMatching(/^sw1: bytes_sent \(p0\) fell from .+ to 0/),
    ]);
  });

  it('tell a lag that keeps the pace of the clock', async () => {
    const files = { 'm.csv': table('node,seconds_behind', (i) => `n1,${90 + 10 * i}`) };
    expect((await run(files, 'metrics', '.', '--json')).anomalies).toMatchObject([{ change: 'trend' }]);
  });
});

it('gives the whole period of logs, spans and series as read', async () => {
  const span = {
    traceId: 'a1',
    id: 'b1',
    name: 'get',
    timestamp: second(90) * 1e6,
    duration: 5,
    localEndpoint: { serviceName: 'api' },
  };
  const files = {
    'api.log': lines(3, (i) => `${iso(10 + i)} INFO request done`),
    'm.csv': table('cpu', () => 5),
    'spans.json': JSON.stringify([span]),
  };
  expect(await run(files, 'analyze', '.')).toContain(', 2026-11-02 10:00:00 to 10:15:00 UTC: ');
  expect((await run(files, 'analyze', '.', '--json')).summary).toMatchObject({ start: iso(0), end: iso(90) });
});

describe('a table without times', () => {
  const HEADER = 'job,arch,latency_ms,failed_count\n';
  const jobs = (ms, arch) => lines(20, (i) => `job${i},${i % 2 ? arch : 'x86'},${ms + i},0`);
  const results = (ms, arch) => `${HEADER}${jobs(ms, arch)}${HEADER}${jobs(ms, arch)}Total,,99999,0\n`;
  const FILES = { 'bad/results.csv': results(800, 'arm'), 'good/results.csv': results(20, 'x86') };

  it('has no record for its headers or its total, and is understood', async () => {
    const { total, stats } = await run(FILES, 'query', 'bad', '--stats', 'latency_ms', '--json');
    expect([total, stats.max]).toEqual([40, 819]);
    expect(await run(FILES, 'analyze', 'bad')).not.toMatch(/not understood|Partial|job,arch|Errors/);
  });

  it('is queried by its columns', async () => {
    const sql = "select count(*), max(attrs->>'latency_ms') from logs where attrs->>'arch' = 'arm'";
    expect((await run(FILES, 'sql', 'bad', '--sql', sql, '--json')).rows).toEqual([[20, 819]]);
  });

  it('is compared by each of its columns', async () => {
    const { differences } = await run(FILES, 'diff', 'bad', '--baseline', 'good', '--json');
    expect(differences).toMatchObject([
      { what: expect.stringContaining('arch=arm'), bad: '20 of 40', good: '0 of 40' },
      { what: expect.stringContaining('"latency_ms"'), bad: '810 ms', good: '30 ms' },
    ]);
  });

  it('takes no row of words for its header', async () => {
    const rows = 'Variable_name\tValue\nmode\tfast\nreport_password\tYy8hunterXy7\nversion\t8.0.36\n';
    const answer = await run({ 'a.tsv': rows }, 'query', '.', '--format', 'lines', '--json');
    expect(answer.total).toBe(3);
    expect(JSON.stringify(answer)).not.toMatch(/hunter/i);
  });

  it('hides neither the output of a program around it nor the cells beyond its header', async () => {
    const files = {
      'run.log': 'ERROR no config\nname\tcount\tsize\na\t1\t2\nb\t3\t4\nc\t5\t6\nd\t7\t8\tsurplus\n',
    };
    expect(await run(files, 'query', '.', '--text', 'config')).toContain('no config');
    expect(await run(files, 'query', '.', '--text', 'surplus')).toContain('surplus');
  });

  it('keeps a row that is named like a statistic', async () => {
    expect((await run({ 'a.csv': 'name,ms\nmean,4\nmax,9\n' }, 'query', '.', '--json')).total).toBe(2);
  });
});

describe('the rows of a log in a table', () => {
  it.each(['result', 'status', 'order_id'])('are not folded if they differ in %s', async (column) => {
    const rows = table(`level,message,${column}`, (i) => `info,login,${i === 7 ? 'denied' : 'granted'}`, 20);
    const answer = await run({ 'a.csv': `${rows}Average,,,\n` }, 'query', '.', '--format', 'lines', '--json');
    expect([answer.total, answer.lines]).toEqual([
      20,
      [
        expect.stringContaining(`login ${column}=granted (x19`),
        expect.stringContaining(`login ${column}=denied`),
      ],
    ]);
  });
});
