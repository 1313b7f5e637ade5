import { describe, expect, it } from 'vitest';
import { analyzeLogs } from '../../../src/old-diagnosis/analyze-logs.ts';
import type { Analysis } from '../../../src/old-diagnosis/answer/types.ts';
import { temporaryFolder } from '../../input/files/temporary-folder.ts';
import { generate, type ScenarioName, START_MS } from '../../requests/telemetry/generate.ts';
import { REQUEST } from '../../synthetic/diagnose-logs.ts';
import { analyzeFiles } from '../analyze-files.ts';

function linesOf(name: ScenarioName) {
  const { files, truth } = generate(name, { seed: 1, format: 'lines' });
  const own = Object.entries(files).filter(([file]) => file.startsWith('gateway'));
  return { logs: Object.fromEntries(own), truth };
}

const rowsOf = ({ changes }: Analysis) =>
  changes.map(({ row }) => row).filter(({ field }) => / requests|^requests/.test(field ?? ''));

describe('request lines', () => {
  it('give one row that quotes a line, names its writers and says for whom', async () => {
    const { logs, truth } = linesOf('two-attributes');
    const analysis = await analyzeFiles(logs);
    const [row, ...others] = rowsOf(analysis);
    expect(others).toEqual([]);
    expect(row?.nodes.toSorted()).toEqual(
      Object.keys(logs)
        .map((file) => file.replace('.jsonl', ''))
        .sort(),
    );
    expect(logs[row?.file ?? '']?.split('\n')[(row?.line ?? 0) - 1]).toContain('"status":500');
    for (const [name, [value]] of Object.entries(truth.where ?? {}))
      expect(row?.only_where?.at(-1)).toContain(`${name}=${value}`);
    expect(analysis.changes.filter(({ row }) => row.text.includes('status=500'))).toHaveLength(1);
  });

  it('are drawn with their split', async () => {
    const baseFolder = temporaryFolder(linesOf('slow-segment').logs);
    const { charts } = await analyzeLogs({ ...REQUEST, paths: ['.'] }, { baseFolder });
    expect(charts.figures).toMatchObject([
      { chart: { problem: 'slow' }, split: [{ condition: 'app.plan=reseller' }] },
    ]);
  });

  it('show a slow segment', async () => {
    const [row] = rowsOf(await analyzeFiles(linesOf('slow-segment').logs));
    expect(row?.field).toContain('slow requests');
    expect(row?.only_where?.[0]).toContain('app.plan=');
  });

  it('show a route that is no longer requested', async () => {
    const { logs, truth } = linesOf('entry-stops');
    expect(rowsOf(await analyzeFiles(logs)).filter(({ change }) => change === 'stopped')).toMatchObject([
      { change: 'stopped', text: expect.stringContaining(truth.entry ?? '') },
    ]);
  });

  it('give one row for a server that fails on several routes for different times', async () => {
    const lines = Array.from({ length: 3_000 }, (_, n) => {
      const [path, upstream] = [n % 2 ? '/cart' : '/books', `web-${n % 3}`];
      const fails = upstream === 'web-1' && n >= 2_000 && n < (path === '/cart' ? 2_100 : 2_600);
      const time = new Date(START_MS + n * 100).toISOString();
      return JSON.stringify({
        time,
        msg: 'request',
        method: 'GET',
        path,
        upstream,
        status: fails ? 502 : 200,
      });
    });
    expect(rowsOf(await analyzeFiles({ 'proxy.log': lines.join('\n') }))).toMatchObject([
      { only_where: expect.arrayContaining([expect.stringContaining('upstream=web-1')]) },
    ]);
  });

  it.each(['healthy', 'healthy-swell'] as const)(
    'give a status, and no change after the cold start: %s',
    async (name) => {
      const analysis = await analyzeFiles(linesOf(name).logs);
      expect(rowsOf(analysis).filter(({ note }) => note !== 'at the start of its log')).toEqual([]);
      expect(analysis.services).toMatchObject([{ service: 'gateway', per_minute: 100 }]);
    },
  );

  it('count rejected requests apart from failed ones', async () => {
    const lines = Array.from({ length: 200 }, (_, i) => {
      const time = new Date(START_MS + i * 500).toISOString();
      const status = i % 20 === 7 ? 429 : 200;
      return JSON.stringify({ time, level: 'info', msg: 'request', method: 'GET', path: '/cart', status });
    });
    const { services } = await analyzeFiles({ 'shop.log': lines.join('\n') });
    expect(services).toMatchObject([{ requests: 200, failed: 0, rejected: 10 }]);
  });

  it('are not reported beside the spans of their service', async () => {
    const { files } = generate('two-attributes', { seed: 1 });
    const analysis = await analyzeFiles({
      ...linesOf('two-attributes').logs,
      'traces.jsonl': files['traces.jsonl'] ?? '',
    });
    expect(rowsOf(analysis).map(({ file }) => file)).toEqual(['traces.jsonl']);
    expect(analysis.services?.filter(({ service }) => service === 'gateway')).toHaveLength(1);
  });
});
