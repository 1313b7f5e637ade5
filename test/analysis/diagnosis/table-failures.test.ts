import { describe, expect, it } from 'vitest';
import { runCommand } from '../../app/run-command.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { lines, second } from '../../telemetry/series/read/read.ts';
import { diagnoseFiles } from './diagnose-files.ts';

const run = async (files, ...args) => (await runCommand(args, { cwd: temporaryFolder(files) })).stdout;
const analyze = (text, name = 'm.csv') => run({ [name]: text }, 'analyze', '.');
const iso = (i) => new Date(second(i) * 1000).toISOString();
const QUIET = /^No failure found/;

/** A row for each of the hosts `w0`, `w1`, … at each time. */
const table = (header, rowOf, { hosts = 3, times = 60 } = {}) =>
  `time,host,${header}\n${lines(hosts * times, (n) => {
    const [i, host] = [Math.floor(n / hosts), n % hosts];
    return `${iso(i)},w${host},${rowOf(i, host)}`;
  })}`;
const noisy = (level, i) => level * (1 + (i % 3) / 100);

describe('the text of an error in a table of series', () => {
  it.each([
    ['last_error', 'ENOSPC', 33, 3],
    ['last_error', 'quota', 33, 3],
    ['error', 'timeout', 11, 3],
    ['error', 'timeout', 11, 1],
    ['note', 'FATAL disk write failed', 700, 3],
    ['remark', 'ECONNRESET', 5, 3],
  ])('under %s, such as %s at time %d of %d hosts, opens the page', async (column, text, at, hosts) => {
    const rowOf = (i, host) => `${noisy(20, i)},${i === at && host === 0 ? text : ''}`;
    const page = await analyze(table(`latency_ms,${column}`, rowOf, { hosts, times: at + 40 }));
    expect(page).toMatch(new RegExp(`^w0: ${column} "${text}" at `));
    expect(page).toContain(`m.csv:${2 + at * hosts}\n`);
    expect(page).not.toContain('no values');
  });

  it('is counted, also in a column of numbers', async () => {
    const page = await analyze(
      table('latency_ms', (i, host) => (host === 1 && i % 20 === 9 ? 'timeout' : 20)),
    );
    expect(page).toContain('w1: latency_ms "timeout" 3 times from 10:01:30 to 10:08:10');
  });

  it('is not lost among the changes of a state', async () => {
    const modes = ['idle', 'busy', 'idle', 'busy', 'faulted', 'idle'];
    const page = await analyze(table('mode,flow', (i) => `${modes[Math.floor(i / 10)]},4`, { hosts: 1 }));
    expect(page).toContain('(in between faulted at 10:06:40)');
  });

  it.each([
    ['note', 'deployed'],
    ['last_error', 'none'],
    ['error', ''],
  ])('is not every text under %s, such as "%s"', async (column, text) => {
    expect(await analyze(table(`ms,${column}`, (i) => `20,${i === 9 ? text : ''}`))).toMatch(QUIET);
  });
});

describe('a row about metrics rules out an all-clear', () => {
  const turning = (from, to) => table('state,flow', (i, host) => `${host === 1 && i > 30 ? to : from},4`);

  it.each([
    ['running', 'faulted', /^w1: state running, then faulted/],
    ['Established', 'Idle', /^Undecided: .+ then Idle/],
    ['Established', 'Established', QUIET],
  ])('for a state from %s to %s', async (from, to, verdict) => {
    expect(await analyze(turning(from, to))).toMatch(verdict);
  });

  it('beside quiet logs', async () => {
    const files = { 'm.csv': turning('Full', 'Init'), 'a.log': lines(60, (i) => `${iso(i)} INFO served`) };
    expect(await run(files, 'analyze', '.')).toMatch(/^No incident .+ Unusual: w1: state Full, then Init/);
  });

  it('for a node that stops reporting', async () => {
    const page = await analyze(table('latency_ms', (i, host) => (host === 1 && i > 30 ? '' : 20)));
    expect(page).toContain('stopped reporting');
    expect(page).not.toMatch(QUIET);
  });
});

describe('what is bad from its first sample', () => {
  /** @param ratesOf the requests of a node in each interval, by their status */
  const scrape = (ratesOf) =>
    lines(240, (n) =>
      Object.entries<number>(ratesOf(n % 4))
        .map(
          ([code, rate]) =>
            `requests_total{job="gate",instance="g${n % 4}",code="${code}"} ${rate * (1 + (n >> 2))} ${second(n >> 2) * 1000}`,
        )
        .join('\n'),
    );

  it.each([
    [{ 500: 100 }, /^On g2, 100% of requests_total are errors/],
    [{ 200: 80, 503: 20 }, /^On g2, 20% of requests_total are errors/],
    [{ 200: 100, 404: 20 }, QUIET],
    [{ 200: 100, 500: 1 }, QUIET],
  ])('is a node with the statuses %o among peers that omit their zeros', async (rates, verdict) => {
    const text = scrape((node) => (node === 2 ? rates : { 200: 100 }));
    expect(await analyze(text, 'm.prom')).toMatch(verdict);
  });

  it.each([
    ['status', ['up', 'down', 'up'], /^w1: status down from its first value at 10:00:00, against up on 2/],
    ['state', ['failed', 'failed', 'failed'], /^w0: state failed from its first value/],
    ['swap', ['disabled', 'disabled', 'disabled'], QUIET],
    ['team', ['blue', 'red', 'blue'], QUIET],
  ])('is a %s of %o', async (column, values, verdict) => {
    expect(await analyze(table(`${column},flow`, (_, host) => `${values[host]},4`))).toMatch(verdict);
  });

  it('is a port that is down on one node alone, but not the spare port of each', async () => {
    const ports = (isDown) =>
      `time,host,port,state,rx\n${lines(360, (n) => `${iso(Math.floor(n / 6))},w${n % 3},p${n % 2},${isDown(n % 3, n % 2) ? 'down' : 'up'},4`)}`;
    expect(await analyze(ports((host, port) => host === 1 && port === 1))).toMatch(/^w1 p1: state down/);
    expect(await analyze(ports((host, port) => host % 2 === port))).toMatch(QUIET);
  });

  it.each([
    ['success_rate', '0', /^On w0, success_rate is 0 throughout; 2 other series fail too/],
    ['error_percent', '97', /^On w0, error_percent is 97 throughout/],
    ['success_rate', '0.999', QUIET],
    ['cache_hit_ratio', '0.2', QUIET],
    ['success_rate,requests_per_second', '0,0', QUIET],
  ])('is a %s of %s on every node', async (header, cells, verdict) => {
    expect(await analyze(table(header, () => cells))).toMatch(verdict);
  });

  it.each([
    ['error_rate', 0.55, 0, /differs from its peers: median error_rate: w[12] /],
    ['latency_ms', 90, 30, QUIET],
    ['error_rate', 0.002, 0, QUIET],
  ])('is a %s of %d on two of five nodes, against %d', async (column, odd, usual, verdict) => {
    const rowOf = (i, host) => noisy(host === 1 || host === 2 ? odd : usual, i);
    expect(await analyze(table(column, rowOf, { hosts: 5 }))).toMatch(verdict);
  });

  it.each([
    [0, /^No error stands out, but w1 differs from its peers: median requests_per_second: w1 0/],
    [20, /w1 differs from its peers/],
    [400, QUIET],
  ])('is a peer that serves %d requests where the others serve 500', async (rate, verdict) => {
    const rowOf = (i, host) => noisy(host === 1 ? rate : 500, i);
    expect(await analyze(table('requests_per_second', rowOf, { hosts: 5 }))).toMatch(verdict);
  });
});

it('tells latency and traffic beside a failure, and counts the other changes', async () => {
  const moves = [
    ['success_ratio', 0.97, 0.88],
    ['p99_latency_ms', 100, 215],
    ['requests_per_second', 790, 202],
    ['cpu_steal_percent', 0.005, 0.075],
  ] as const;
  const text = lines(240, (n) => {
    const [[name, before, after], i] = [moves[n % 4], n >> 2];
    return `${name}{job="gate",instance="g${n % 4}"} ${noisy(i < 40 ? before : after / 1.1, i)} ${second(i) * 1000}`;
  });
  const page = await analyze(text, 'm.prom');
  expect(page).toMatch(/\ng1: p99_latency_ms rose .+\ng2: requests_per_second fell /);
  expect(page).toContain('Left out: 1 series that changed');
});

it.each([
  ['', ''],
  ['host,', 'c1,'],
])('cites the file in which a change begins, and names a suspect once (%s)', async (column, cell) => {
  const part = (k) =>
    `time,${column}latency_ms\n${lines(30, (i) => `${iso(30 * k + i)},${cell}${noisy(k === 2 ? 200 : 20, i)}`)}`;
  const page = await run(
    { 'c_001.csv': part(0), 'c_002.csv': part(1), 'c_003.csv': part(2) },
    'analyze',
    '.',
  );
  expect(page).toMatch(/latency_ms rose .+ {2}c_003\.csv:1\n/);
  expect(page).not.toMatch(/c_001\.csv:1|c1: c1/);
});

it.each([
  ['h', 'one of h0 to h5 logs'],
  ['cache-', 'cache logs'],
])('calls the hosts %s0 to 5 of a difference by a name that exists', async (stem, actor) => {
  const rowOf = (n) => `${stem}${n % 6},${n % 6 === 2 ? 'hdd' : 'ssd'},${(n % 6 === 2 ? 900 : 20) + n}`;
  const files = { 'b.csv': `host,disk,latency_ms\n${lines(60, rowOf)}` };
  expect(await run(files, 'diff', '.', '--where', 'latency_ms>500')).toContain(`First: ${actor} a line`);
});

describe('records that have neither a level nor a message', () => {
  const timeOf = (i) => new Date(Date.UTC(2026, 10, 2) + i * 1_000 + ((i * i) % 700)).toISOString();
  const rows = (row) => Array.from({ length: 200 }, (_, i) => `${row(i)}\n`).join('');
  const writers = {
    'ops.csv': (error) =>
      `time,op,latency_ms,error\n${rows((i) => `${timeOf(i)},${i % 3 ? 'get' : 'put'},${i % 9},${error(i)}`)}`,
    'ops.jsonl': (error) => rows((i) => JSON.stringify({ time: timeOf(i), op: 'get', err: error(i) })),
  };

  it.each(Object.entries(writers))('show the text of an error in %s', async (name, write) => {
    const { page } = await diagnoseFiles({ [name]: write((i) => (i === 120 ? 'timeout' : '')) });
    expect(page).toMatch(/timeout.* {2}ops\.\w+:12[12]\n/);
  });

  it.each(Object.entries(writers))('have no error where %s says that there is none', async (name, write) => {
    expect((await diagnoseFiles({ [name]: write(() => 'none') })).page).not.toContain('Errors and warnings');
  });
});

it('states two slow nodes among five series', async () => {
  const row = (i) =>
    `${1_790_000_000 + Math.floor(i / 5) * 10},w${i % 5},${(i % 5 < 2 ? 3_000 : 30) + (i % 7)}\n`;
  const { page, verdict } = await diagnoseFiles({
    'm.csv': `time,host,latency_ms\n${Array.from({ length: 200 }, (_, i) => row(i)).join('')}`,
  });
  expect(page).toMatch(/median latency_ms: w[01] 3\d+ ms, w[01] 3\d+ ms; 3 others/);
  expect(verdict).not.toMatch(/^No failure/);
});
