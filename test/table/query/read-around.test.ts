import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { startServer, textOf } from '../../app/start-server.ts';
import { temporaryFolder } from '../../input/files/temporary-folder.ts';
import { EXPORTS, upTo } from './exports.ts';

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
