import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { analyzeMetrics } from '#index';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { runCommand } from '../run-command.ts';
import { startServer, textOf } from '../start-server.ts';

const minute = (i) => new Date(Date.parse('2026-11-02T10:00:00Z') + i * 60_000).toISOString();
const table = (header, count, cells) =>
  [header, ...Array.from({ length: count }, (_, i) => [minute(i), ...cells(i)].join(','))].join('\n');
const NODES = Array.from({ length: 150 }, (_, i) => i);
const HOSTILE = '<img src=x>|[a](b) password=hunter2hunter2';

function histogram() {
  const lines = Array.from({ length: 10 }, (_, i) =>
    [
      ['0.1', 100 * Math.min(i, 5)],
      ['1', 100 * i],
      ['+Inf', 100 * i],
    ].map(
      ([bound, count]) => `rpc_seconds_bucket{job="api",le="${bound}"} ${count} ${Date.parse(minute(i))}`,
    ),
  );
  return `# TYPE rpc_seconds histogram\n${lines.flat().join('\n')}\n`;
}

const FILES = {
  'slow.csv': table('time,api:latency_ms,db:cpu', 10, (i) => [i < 6 ? 10 + (i % 2) : 900, 40 + (i % 3)]),
  'healthy.csv': table('time,api:latency_ms,db:cpu', 10, (i) => [10 + (i % 2), 40 + (i % 3)]),
  'scale.csv': `agents,messages\n${[5, 10, 20, 40, 80].map((n) => `${n},${n * (n - 1)}`).join('\n')}`,
  'fleet.csv': table(`time,${NODES.map((n) => `node${n}:cpu`)}`, 20, (i) =>
    NODES.map((n) => (i < 15 ? 5 : 50 + n / 10)),
  ),
  'hostile.csv': table(`time,${HOSTILE}`, 10, (i) => [i < 6 ? 10 : 900]),
  'rpc.prom': histogram(),
};

function folderWithMetrics() {
  const folder = temporaryFolder();
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text);
  return folder;
}

async function serve() {
  const folder = folderWithMetrics();
  const server = await startServer(folder);
  // Listing the tools makes the client validate each answer against the output schema.
  const { tools } = await server.client.listTools();
  return { folder, tools, call: (args) => server.call('analyze_metrics', args) };
}

describe('analyze_metrics', () => {
  it('finds a change, stays quiet on a healthy run, and checks rules and scaling', async () => {
    const { call, tools } = await serve();
    expect(JSON.stringify(tools.find(({ name }) => name === 'analyze_metrics')).length).toBeLessThanOrEqual(
      4200,
    );

    const slow = await call({ paths: ['slow.csv'], thresholds: ['p99(latency_ms)<250'] });
    expect(slow.structuredContent).toMatchObject({
      anomalies: [
        { series: 'api:latency_ms', node: 'api', change: 'step', start: minute(6), before: 10, during: 900 },
      ],
      suspects: [{ service: 'api' }],
      thresholds: [{ holds: false, first_breach: minute(6) }],
    });
    expect(textOf(slow)).toContain('series: api:latency_ms; node: api; change: step');

    const healthy = await call({ paths: ['healthy.csv'], since: minute(6) });
    expect(healthy.structuredContent.verdict).toMatch(/^No anomaly in 2 series/);
    expect(Object.keys(healthy.structuredContent)).toEqual(['verdict', 'root', 'summary', 'series']);

    const scale = await call({ paths: ['scale.csv'], scale_by: 'agents' });
    expect(scale.structuredContent.scaling).toMatchObject([{ series: 'messages', best_fit: 'O(n^2)' }]);

    const rpc = await call({ paths: ['rpc.prom'], thresholds: ['p99(rpc_seconds{job="api"})<250ms'] });
    expect(rpc.structuredContent.thresholds).toMatchObject([{ holds: false, first_breach: minute(6) }]);
  });

  it('fits max_bytes, and names a call that shows more', async () => {
    const { call } = await serve();
    const { structuredContent: small } = await call({ paths: ['fleet.csv'], limit: 500, max_bytes: 2500 });
    expect(Buffer.byteLength(JSON.stringify(small))).toBeLessThanOrEqual(2500);
    expect(small.omissions[0].what).toContain(`${150 - small.anomalies.length} of 150 anomalies`);
    const { structuredContent: large } = await call(small.omissions[0].see.arguments);
    expect(large.anomalies.length).toBeGreaterThan(100);
    expect(Buffer.byteLength(JSON.stringify(large))).toBeLessThanOrEqual(40_000);
  });

  it('writes reports with all rows, in which names are only text', async () => {
    const { call, folder } = await serve();
    const report = async (input, output_path) =>
      readFileSync((await call({ paths: [input], output_path })).structuredContent.report_path, 'utf8');
    expect((await report('fleet.csv', 'fleet.md')).match(/\| step \|/g)).toHaveLength(150);
    const [html, markdown] = [await report('hostile.csv', 'out.html'), await report('hostile.csv', 'out.md')];
    expect(html).toContain('&lt;img');
    expect(markdown).toContain('\\<img');
    expect(html + markdown).not.toMatch(/(?<!\\)<img|hunter2/);

    writeFileSync(join(folder, 'notes.md'), 'mine');
    expect(textOf(await call({ paths: ['slow.csv'], output_path: 'notes.md' }))).toMatch(
      /was not overwritten/,
    );
  });

  it('explains unusable arguments', async () => {
    const { call } = await serve();
    for (const [args, message] of [
      [{ paths: ['missing.csv'] }, /No such file/],
      [{ since: 'soon' }, /"since" is not a valid time/],
      [{ since: '2030-01-01' }, /the data runs from/],
      [{ thresholds: ['p99 latency'] }, /expected a rule such as/],
      [{ scale_by: 'size' }, /no series, column or label/],
      [{ output_path: 'report.pdf' }, /must end in .md or .html/],
      [{ threshold: ['cpu<1'] }, /thresholds/],
    ]) {
      const result = await call({ paths: ['slow.csv'], ...args });
      expect(result.isError).toBe(true);
      expect(textOf(result)).toMatch(message);
    }
  });
});

describe('dsdebug metrics', () => {
  const run = (...args) => runCommand(['metrics', ...args], { cwd: folderWithMetrics() });
  const rules = ['--threshold', 'cpu<90', '--threshold', 'p99(latency_ms)<250'];

  it.each([
    [['slow.csv', ...rules], 0],
    [['slow.csv', ...rules, '--fail-on-breach'], 1],
    [['healthy.csv', ...rules, '--fail-on-breach'], 0],
    [['slow.csv', '--fail-on-breach'], 2],
    [[], 2],
  ])('%j exits with status %i', async (args, status) => {
    expect((await run(...args)).status).toBe(status);
  });

  it('compares selected series with a baseline, and names commands as the next step', async () => {
    const args = ['slow.csv', '--baseline', 'healthy.csv', '--series', 'api:*'];
    expect(JSON.parse((await run(...args, '--json')).stdout)).toMatchObject({
      summary: { series: 1, baseline: 'the baseline files' },
      anomalies: [{ series: 'api:latency_ms' }],
    });
    expect((await run(...args)).stdout).toContain('confirm it with logs or traces');
  });
});

it('is a function of the library', async () => {
  const answer = await analyzeMetrics(
    { paths: ['scale.csv'], scale_by: 'agents' },
    { baseFolder: folderWithMetrics() },
  );
  expect(answer.scaling).toMatchObject([{ best_fit: 'O(n^2)' }]);
});
