import { describe, expect, it } from 'vitest';
import { callTool } from '#app/tools/call-tool';
import { TOOLS } from '#app/tools/index';
import { diagnoseFiles, logOf, timeAt } from './diagnose-files.ts';

type Context = Awaited<ReturnType<typeof diagnoseFiles>>['context'];

async function call(name: string, args: object, context: Context) {
  const tool = TOOLS.find((known) => known.name === name);
  const outcome = await callTool(tool as never, args, context);
  if (!outcome.ok) throw new Error(outcome.message);
  return outcome.answer.data;
}

/** The number of records of each node, by a query of an analysis. */
async function nodesOf(files: Record<string, string>, args: object = {}, query: object = {}) {
  const { analysis_id, context } = await diagnoseFiles(files, args);
  const { groups } = await call('query_logs', { analysis_id, group_by: 'node', ...query }, context);
  return Object.fromEntries(groups.map(({ key, count }) => [key, count]));
}

const linesOf = (count: number, lineAt: (i: number) => string | false) =>
  Array.from({ length: count }, (_, i) => lineAt(i))
    .filter(Boolean)
    .map((line) => `${line}\n`)
    .join('');

/** The records of one file, as `query_logs` gives them. */
async function recordsOf(lines: string[], query: object = {}) {
  const { analysis_id, context } = await diagnoseFiles({ 'out.log': `${lines.join('\n')}\n` });
  const { records = [] } = await call('query_logs', { analysis_id, ...query }, context);
  return records.toSorted((a, b) => a.line - b.line);
}

describe('a label', () => {
  const error = `${timeAt(0)} ERROR cannot open db`;

  it.each([
    ['billing-1  | ', 'billing-1'],
    ['[pod/cart-7d9f8b6c5-x2k4p/app] ', 'cart-7d9f8b6c5-x2k4p'],
    ['0|api      | ', 'api-0'],
    ['[rank3]: ', 'rank-3'],
  ])('%s names the writer of a single line', async (label, node) => {
    expect(await nodesOf({ 'dump.log': `${label}${error}\n` })).toEqual({ [node]: 1 });
  });

  it('that several hosts use at once does not join them', async () => {
    const log = (word: string) => linesOf(5, (i) => `0|api      | ${timeAt(i)} INFO ${word}`);
    expect(await nodesOf({ 'east.log': log('up'), 'west.log': log('on') })).toEqual({ east: 5, west: 5 });
  });

  it('lets "around" keep to one node', async () => {
    const lines = ['api-1', 'db-1', 'api-1', 'db-1'].map((node) => `${node}  | ${error}`);
    const records = await recordsOf(lines, { around: { file: 'out.log', line: 3 }, nodes: ['api-1'] });
    expect(records.map(({ line }) => line)).toEqual([1, 3]);
  });

  it.each([
    ['PyTorch', (n: number) => `[rank${n}]: `],
    ['srun', (n: number) => `${n}: `],
  ])('of %s gives each rank its own trace', async (_, label) => {
    const texts = ['step 1', 'Traceback (most recent call last):', '  File "t.py", line 1', 'KeyError: 3'];
    const lines = texts.flatMap((text) => [label(0) + text, label(1) + text]);
    expect(await recordsOf(lines, { levels: ['error'] })).toMatchObject([
      { line: 3, node: 'rank-0', more_lines: 2 },
      { line: 4, node: 'rank-1', more_lines: 2 },
    ]);
  });

  it('is no number in a list', async () => {
    const lines = [error, 'Caused by:', '    0: IOError: closed', '    1: broken pipe'];
    expect(await recordsOf(lines)).toMatchObject([{ node: 'out', more_lines: 3 }]);
  });
});

describe('an exception under a label', () => {
  it.each([
    ['INFO Starting reader for port 9860', [1, 2]],
    ['DEBUG pool has 4 threads', [1, 2]],
    ['INFO call failed, will retry', [1]],
    ['ERROR giving up', [1]],
  ])('after "%s" gives records at %j', async (message, starts) => {
    const lines = [`${timeAt(0)} ${message}`, 'java.lang.NullPointerException', '\tat a.B.c(B.java:1)'];
    const records = await recordsOf(lines.map((line) => `db_1  | ${line}`));
    expect(records.map(({ line }) => line)).toEqual(starts);
  });
});

describe('an indented line', () => {
  it.each([
    ['\t[ERROR] disk quota reached', [2]],
    ['    [error] disk quota reached', [2]],
    ['\tERROR: disk quota reached', [2]],
    ['  ERROR disk quota reached', [2]],
    ['    ERROR = 40', []],
    ['\tERROR: false', []],
  ])('%j gives errors at %j', async (text, starts) => {
    const records = await recordsOf([`${timeAt(0)} INFO done`, text], { levels: ['error'] });
    expect(records.map(({ line }) => line)).toEqual(starts);
  });
});

describe('a name in brackets', () => {
  it('is a logger unless it is an id', async () => {
    const ids = ['kQzXbTrwPm', 'V1StGXR8_Z5jdHi6B', 'req-deadbeef', 'x7Kp2mQz', 'job_cafebabe'];
    const loggers = ['KafkaRaftClient', 'S3Client', 'K8sApiSvc', 'EC2IoTHub', 'OAuth2', 'nio-8080-exec-1'];
    const lines = [...ids, ...loggers].map((name, i) => `${timeAt(i)} ERROR [${name}] checkout failed`);
    const { analysis_id, context } = await diagnoseFiles({ 'a.log': `${lines.join('\n')}\n` });
    const sql = 'SELECT component FROM logs ORDER BY line';
    const { rows } = await call('query_sql', { analysis_id, sql }, context);
    expect(rows.flat()).toEqual([...ids.map(() => 'NULL'), ...loggers]);
  });
});

describe('equal files', () => {
  const log = (fraction: number) => linesOf(20, (i) => `${timeAt(i + fraction)} INFO config reloaded`);

  it.each([
    ['web-1.log', 'web-2.log', 0.25],
    ['n1/app.log', 'n2/app.log', 0.25],
    ['web-7d9f8b6c5d-x2k4p.log', 'web-7d9f8b6c5d-qwzrt.log', 0.25],
    ['east.log', 'west.log', 0],
    ['east.log', 'west.log', 0.25],
    ['east/app.log', 'west/app.log', 0.25],
    ['db-primary.log', 'db-standby.log', 0.25],
  ])('are replicas as %s and %s', async (one, other, fraction) => {
    expect(Object.values(await nodesOf({ [one]: log(fraction), [other]: log(fraction) }))).toEqual([20, 20]);
  });

  it.each([
    ['web.log', 'web (1).log', 0],
    ['web.log', 'web.log.1', 0],
    ['web.log', 'saved/web.log', 0],
    ['bundle-1/web.log', 'bundle-2/web.log', 0],
  ])('are copies as %s and %s', async (one, other, fraction) => {
    expect(Object.values(await nodesOf({ [one]: log(fraction), [other]: log(fraction) }))).toEqual([20]);
  });
});

describe('a file with some levels of another', () => {
  const FORMATS = {
    exact: (i: number, level: string) => `${timeAt(i + 0.25)} ${level} order ${i}`,
    seconds: (i: number, level: string) => `${timeAt(i).slice(0, 19)} ${level} order ${i}`,
    untimed: (i: number, level: string) => JSON.stringify({ level, message: `order ${i}` }),
    traced: (i: number, level: string) =>
      `${timeAt(i + 0.25)} ${level} order ${i}${level === 'ERROR' ? '\njava.io.IOException: full\n\tat a.B.c(B.java:1)' : ''}`,
  };
  const whole = (format) => linesOf(50, (i) => format(i, i % 10 === 5 ? 'ERROR' : 'INFO'));
  const errors = (format) => linesOf(50, (i) => i % 10 === 5 && format(i, 'ERROR'));

  it.each([
    ['combined.log', 'error.log', 'exact'],
    ['app.log', 'errors.log', 'seconds'],
    ['combined.log', 'error.log', 'untimed'],
    ['api.log', 'api.warn.log', 'traced'],
    ['api/all.log', 'api/error.log', 'seconds'],
  ])('counts once: %s, %s, %s', async (all, some, format) => {
    const nodes = await nodesOf({ [all]: whole(FORMATS[format]), [some]: errors(FORMATS[format]) });
    expect(Object.values(nodes)).toEqual([50]);
  });

  it('keeps the records that only it has, for the same node', async () => {
    const error = `${FORMATS.exact(-9, 'ERROR')}\n${errors(FORMATS.exact)}${FORMATS.exact(99, 'ERROR')}\n`;
    const { context } = await diagnoseFiles({ 'combined.log': whole(FORMATS.exact), 'error.log': error });
    const { records } = await call('query_logs', { paths: ['.'], levels: ['error'] }, context);
    expect(records.map(({ node }) => node)).toEqual(Array(7).fill('combined'));
    expect(records[0]).toMatchObject({ file: 'error.log', line: 1 });
    expect(records[0].more_lines).toBeUndefined();
    const sql = "SELECT count(*) FROM logs WHERE level = 'error'";
    expect((await call('query_sql', { paths: ['.'], sql }, context)).rows).toEqual([[7]]);
  });

  it('is no copy if it is of another replica, and keeps the records that only it has', async () => {
    const other = { 'web-1.log': whole(FORMATS.exact), 'web-2.error.log': errors(FORMATS.exact) };
    expect(await nodesOf(other)).toEqual({ 'web-1': 50, 'web-2.error': 5 });
    const own = `${errors(FORMATS.seconds)}${FORMATS.seconds(47, 'ERROR')}\n`;
    expect(await nodesOf({ 'app.log': whole(FORMATS.seconds), 'error.log': own })).toEqual({
      app: 51,
    });
  });
});

describe('a name in several runs', () => {
  const life = (from: number, prefix = '', starts = true) =>
    linesOf(
      40,
      (i) =>
        `${prefix}${timeAt(from + i)} INFO ${i === 0 && starts ? 'Starting server version 1.2.3' : `served request ${i}`}`,
    );
  const compose = (from: number, dbStarts = true) =>
    [life(from, 'api_1  | '), life(from, 'db_1   | ', dbStarts)]
      .flatMap((log) => log.split('\n').filter(Boolean))
      .sort((a, b) => a.slice(9, 33).localeCompare(b.slice(9, 33)))
      .join('\n');
  const folders = (...names: string[]) =>
    Object.fromEntries(
      names.flatMap((name, i) => ['api', 'db'].map((node) => [`${name}/${node}.log`, life(100 * i)])),
    );

  it.each([
    ['files of suites', { 'login.log': compose(0), 'search.log': compose(100), 'pay.log': compose(200) }],
    ['files of parallel suites', { 'login.log': compose(0), 'search.log': compose(20.5) }],
    ['folders of runs', folders('run-1', 'run-2')],
    ['folders of suites', folders('login', 'search', 'pay')],
    [
      'files of suites in which one node logs no start',
      { 'login.log': compose(0), 'pay.log': compose(100, false) },
    ],
    [
      'folders of suites in which one node logs no start',
      { ...folders('login', 'pay'), 'pay/db.log': life(100, '', false) },
    ],
  ])('has not restarted in %s', async (_, files) => {
    const { page } = await diagnoseFiles(files);
    expect(page).toMatch(/^No failure found/);
    expect(page).not.toMatch(/new start|logged nothing|end early/);
    expect(Object.keys(await nodesOf(files)).map((name) => name.replace('_1', ''))).toEqual(['api', 'db']);
  });

  it('has failed in each run that ends with its exit', async () => {
    const files = folders('run-1', 'run-2');
    for (const run of [1, 2])
      files[`run-${run}/api.log`] += `${timeAt(100 * run - 60)} ERROR Process completed with exit code 1.\n`;
    expect(
      (await diagnoseFiles(files)).page.match(/^api logged .* nothing after that.*:\d+$/gm),
    ).toHaveLength(2);
  });

  it.each([
    [
      'while another log goes on',
      { 'first.log': compose(0), 'second.log': compose(50, false), 'client.log': life(20, '', false) },
    ],
    ['within a run', { 'login.log': compose(0), 'pay.log': `${compose(100)}\n${compose(150, false)}` }],
  ])('has restarted %s', async (_, files) => {
    expect((await diagnoseFiles(files)).page.match(/^api_1 logged a new start at .*:\d+$/gm)).toHaveLength(1);
  });
});

it('takes the first start after the output of an entrypoint script for no restart', async () => {
  const script = linesOf(5, (i) => `${timeAt(i).slice(0, 19).replace('T', ' ')} (2 MB/s) - 'key${i}' saved`);
  const started = (second: number) =>
    `${timeAt(second).slice(0, 23).replace('T', ' ').replace('.', ',')} INFO [main] app.Main: `;
  const server = linesOf(
    40,
    (i) =>
      started(30 + i) +
      (['Starting server version 1.2.3', 'Server is ready to accept connections'][i] ?? `served ${i}`),
  );
  expect((await diagnoseFiles({ 'api.log': script + server })).page).not.toContain('new start');
  const earlier = linesOf(5, (i) => `${started(i)}served ${i}`);
  expect((await diagnoseFiles({ 'api.log': earlier + server })).page).toContain('new start');
});

it('gives no all-clear for a restart during which a caller dies', async () => {
  const db = [
    [0, 'Starting server version 1.2.3'],
    [20, 'received SIGTERM, shutting down'],
    [23, 'Starting server version 1.2.3'],
    [24, 'Server is ready to accept connections'],
  ].map(([second, text]) => `${timeAt(Number(second))} INFO ${text}\n`);
  const job = (last: string) => logOf(23, (second) => (second < 22 ? 'INFO step done' : last));
  const verdictWith = async (last: string) =>
    (await diagnoseFiles({ 'db.log': db.join(''), 'job.log': job(last) })).verdict;
  expect(await verdictWith('ERROR Process completed with exit code 1.')).not.toMatch(/^No /);
  const refused = `ERROR FATAL: the database system is shutting down\n${timeAt(22.5)} ERROR Process completed with exit code 1.`;
  expect(await verdictWith(refused)).not.toMatch(/^No /);
  expect(await verdictWith('ERROR cannot reach db: connection refused')).toMatch(/^No /);
});

describe('an address or a member id in a quote', () => {
  const failing = (first: string, error: string) =>
    logOf(200, (second) => (second === 0 ? first : second > 180 ? `ERROR ${error}` : 'INFO served'));
  const healthy = (first: string) => logOf(200, (second) => (second === 0 ? first : 'INFO served'));

  it.each([
    ['10.0.0.2', 'INFO hello', 'INFO Listening on 10.0.0.2:7000'],
    ['10.0.0.2', 'INFO using store.example.com/10.0.0.2:7000', 'INFO hello'],
    ['fe700c0c32dc3b77', 'INFO hello', 'INFO starting member fe700c0c32dc3b77 in cluster aac2752a141c3276'],
    ['fe700c0c32dc3b77', 'INFO added member fe700c0c32dc3b77 [http://store:2380]', 'INFO hello'],
  ])('gets its name: %s, %s, %s', async (alias, ofApi, ofStore) => {
    const files = { 'api.log': failing(ofApi, `bad checksum from ${alias}`), 'store.log': healthy(ofStore) };
    expect((await diagnoseFiles(files)).page).toContain(`from ${alias} (${alias} is store)`);
  });

  it('gets none if nothing ties it to a node', async () => {
    const files = {
      'api.log': failing('INFO using cache/10.0.0.2:7000', 'bad checksum from 10.0.0.2'),
      'store.log': healthy('INFO hello'),
    };
    expect((await diagnoseFiles(files)).page).not.toContain('10.0.0.2 is');
  });
});

describe('node_from', () => {
  const raft = {
    'test.log': `Test: agreement\n${linesOf(30, (i) => `${timeAt(i)} INFO S${i % 3} sent ${i} to S9`)}`,
  };

  it('names nodes by their lines, also in later queries', async () => {
    expect(await nodesOf(raft, { node_from: '(S\\d)' })).toEqual({ S0: 10, S1: 10, S2: 10, test: 1 });
    expect(await nodesOf(raft, {}, { node_from: 'INFO (S[01])' })).toEqual({ S0: 10, S1: 10, test: 11 });
  });

  it('names nodes by their paths', async () => {
    const files = {
      'x_a_1.log': logOf(2, () => 'INFO one'),
      'x_a_2.log': logOf(3, () => 'INFO two'),
      'x_b_1.log': logOf(4, () => 'INFO three'),
    };
    expect(await nodesOf(files, { node_from: 'x_(\\w)_' })).toEqual({ a: 5, b: 4 });
  });

  it('is kept with a saved analysis, and by SQL', async () => {
    const { analysis_id, context } = await diagnoseFiles(raft, { node_from: '(S\\d)' });
    const later = { ...context, analyses: { ...context.analyses, get: () => undefined } };
    const sql = "SELECT count(*) FROM logs WHERE node = 'S1'";
    expect((await call('query_sql', { analysis_id, sql }, later)).rows).toEqual([[10]]);
  });

  it('sees masked text', async () => {
    const files = { 'a.log': logOf(3, () => 'INFO login password=hunter2secret') };
    expect(await nodesOf(files, { node_from: 'password=(hunter\\w*)' })).toEqual({ a: 3 });
  });

  it('warns if it matches nothing, and rejects what cannot name a node', async () => {
    expect((await diagnoseFiles(raft, { node_from: 'rank=(\\d)' })).page).toContain(
      'matches no line and no path',
    );
    await expect(diagnoseFiles(raft, { node_from: 'S\\d' })).rejects.toThrow('has no group');
    await expect(diagnoseFiles(raft, { node_from: '(S' })).rejects.toThrow('not a valid RE2');
  });
});
