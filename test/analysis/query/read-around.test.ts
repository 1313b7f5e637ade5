import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { startServer, textOf } from '../../app/start-server.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { EXPORTS, upTo } from './exports.ts';
import { runQuery } from './run-query.ts';

const span = (i) => ({
  traceId: 'ab'.repeat(16),
  id: `${i}`.padStart(16, 'c'),
  name: 'get',
  timestamp: 1746574200000000,
  duration: 5,
  localEndpoint: { serviceName: 'shop' },
});

const FILES = {
  'huge.log': `2025-05-06T10:00:00Z ERROR dump\n${upTo(3_000)
    .map((i) => `    slot ${i}\n`)
    .join('')}`,
  'pretty.json': EXPORTS['pretty.json'](upTo(40)),
  'loki.json': EXPORTS['loki-pretty.json'](upTo(40)),
  'table.csv': EXPORTS['table.csv'](upTo(40)),
  'headings.log': EXPORTS['headings.log'](upTo(40)),
  'pods.txt':
    'NAME    READY   STATUS             RESTARTS   AGE\nweb-0   0/1     CrashLoopBackOff   7          1h\n',
  'spans.json': JSON.stringify(upTo(9).map(span), null, 2),
  'node.prom': '# HELP up Whether it is up\n# TYPE up gauge\nup{job="shop"} 1\n',
  'etc/shop.yaml': 'pool:\n  size: 3\n',
};

describe('"around"', () => {
  it.each(Object.entries(FILES))('shows any line of %s as it is written', async (file, content) => {
    const server = await startServer(
      temporaryFolder({ [file]: content, 'app.log': EXPORTS['plain.log']([1, 2]) }),
    );
    const { analysis_id } = (await server.call('analyze_logs', { paths: ['.'] })).structuredContent;
    const all = content
      .trimEnd()
      .split('\n')
      .map((text, i) => ({ line: i + 1, text }));
    for (const from of [{ analysis_id }, { paths: ['.'] }, { paths: [file] }])
      for (const line of [1, all.length >> 1, all.length]) {
        const { records } = (
          await server.call('query_logs', { ...from, format: 'records', around: { file, line } })
        ).structuredContent;
        expect(records).toMatchObject(all.filter((row) => Math.abs(row.line - line) <= 10));
      }
  });

  async function around(file, content, line, wanted = file) {
    const server = await startServer(temporaryFolder({ [`logs/${file}`]: content, 'other.txt': 'text\n' }));
    return textOf(
      await server.call('query_logs', {
        paths: ['logs'],
        around: { file: wanted, line, before: 0, after: 0 },
      }),
    );
  }

  it.each([
    ['users.csv', 'time,message,password\n2025-05-06T10:00:00Z,created,walrus\n', 2],
    ['pod.yaml', 'env:\n  - name: DB_PASSWORD\n    value: walrus\n', 3],
  ])('masks a secret in %s that another line names', async (file, content, line) => {
    const text = await around(file, content, line);
    expect(text).toContain('[REDACTED]');
    expect(text).not.toContain('walrus');
  });

  it('says why it shows nothing', async () => {
    expect(await around('a.log', 'one\n\nthree\n', 2)).toContain('These lines are blank');
    expect(await around('a.log', 'one\n\nthree\n', 4)).toContain('ends before line 4');
    expect(await around('a.log', 'one\n', 1, '../other.txt')).toContain('matches no file');
    const cut = gzipSync(FILES['huge.log']).subarray(0, 3_000);
    expect(await around('a.log.gz', cut, 2_999)).toMatch(
      /^Partial: a\.log\.gz could be read only up to line/,
    );
  });
});

describe('a file of several writers', () => {
  const lines = [
    '$ docker compose logs',
    'db     | exiting now',
    'web-1  | 2025-05-06 10:00:00,000 ERROR boom',
    ...upTo(20).map((i) => `web-2  | 2025-05-06 10:00:01,000 INFO served ${i}`),
    'web-1  | a.FooException: x',
    'web-2  | 2025-05-06 10:00:02,000 INFO served 0',
    'web-1  | \tat a.B.c(B.java:1)',
    'web-1  | 2025-05-06 10:00:03,000 INFO next',
  ];
  const query = (args, text = lines.join('\n')) =>
    runQuery({ paths: ['.'], ...args }, { baseFolder: temporaryFolder({ 'all.log': text }) });
  const around = { file: 'all.log', line: 24, before: 1, after: 1 };

  it('shows and counts only the lines of "nodes" in "around"', async () => {
    expect((await query({ around, nodes: ['web-1'] })).records.map(({ line }) => line)).toEqual([3, 24, 26]);
    await expect(query({ around, nodes: ['cache'] })).rejects.toThrow(/no line of cache.*web-1/);
  });

  it('gives a single line to its label', async () => {
    expect((await query({ text: 'exiting' })).records.map(({ node }) => node)).toEqual(['db']);
  });

  it('does not give the unlabeled lines to a rare label', async () => {
    const text = `${'2025-05-06 10:00:00,000 INFO testing\n'.repeat(9)}${lines[2]}\n`;
    expect((await query({ nodes: ['web-1'] }, text)).total).toBe(1);
  });
});
