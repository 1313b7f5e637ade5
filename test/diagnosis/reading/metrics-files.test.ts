import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { analyzeLogs } from '../../../src/diagnosis/analyze-logs.ts';
import { findFiles } from '../../../src/logs/find-files.ts';
import { temporaryFolder } from '../../input/files/temporary-folder.ts';
import { lines, second } from '../../metrics/read/read.ts';
import { REQUEST } from '../../synthetic/diagnose-logs.ts';

const table = (header, rowOf) => `${header}\n${lines(5, (i) => `${second(i)},${rowOf(i)}`)}`;
const TABLE = table('time,latency_ms', (i) => i * 200);
const LOG = lines(5, (i) => `2026-11-02T10:00:0${i}Z INFO request done`);
const wide = (cellOf) => Array.from({ length: 3000 }, (_, i) => cellOf(i)).join(',');

async function isMetrics(content) {
  const baseFolder = temporaryFolder({ data: content });
  return (await findFiles(['data'], { baseFolder, purpose: 'diagnosis' })).metrics.length > 0;
}

describe('a file', () => {
  it.each([
    ['a wide table', TABLE],
    [
      'a compressed table with a long header',
      gzipSync(table(`time,${wide((i) => `svc${i}:cpu`)}`, () => wide(String))),
    ],
    ['a long table', table('time,service,metric,value', (i) => `cart,latency,${i}`)],
    [
      'a spreadsheet',
      `Load test\nsep=;\nZeit;Latenz\n${lines(4, (i) => `02.11.2026 10:0${i};1,5 ms`)}Total;6\n`,
    ],
    ['a benchmark', 'agents,latency_ms\n2,5\n4,9\n'],
    ['Prometheus text', '# HELP up Whether it is up.\nup 1\n'],
    ['Prometheus text without metadata', 'up{job="a"} 1 1793613600000\nqueue_depth 4\n'],
    ['a range query', '{"status":"success","data":{"resultType":"matrix","result":[]}}'],
    ['OTLP metrics', '{"resourceMetrics":[]}'],
  ])('is metrics if it is %s', async (_, content) => {
    expect(await isMetrics(content)).toBe(true);
  });

  it.each([
    ['a text log', LOG],
    ['a log that prints a table', LOG + TABLE],
    ['a log of words and numbers', 'retry 1\nretry 2\nexit 137\n'],
    ['a table with messages', table('time,pid,message', () => '7,stopped')],
    ['a table of requests', table('time,method,path,bytes', () => 'GET,/a,12')],
    ['a table of status codes', table('time,status,bytes', () => '500,12')],
    ['a table of states', table('time,node,term,role', () => 'n1,4,leader')],
    ['a JSON log of numbers', lines(3, (i) => `{"status":200,"ts":${second(i)},"latency":3}`)],
    ['an answer of Loki', '{"status":"success","data":{"resultType":"streams","result":[]}}'],
    ['OTLP logs', '{"resourceLogs":[]}'],
  ])('is a log if it is %s', async (_, content) => {
    expect(await isMetrics(content)).toBe(false);
  });
});

describe('an analysis of logs', () => {
  const analyze = (baseFolder, paths = ['.']) => analyzeLogs({ ...REQUEST, paths }, { baseFolder });

  it('names metrics among the logs and suggests the call that reads them', async () => {
    const folder = temporaryFolder({ 'api.log': LOG, 'm.csv': TABLE });
    const { analysis } = await analyze(folder);
    expect(analysis.summary.files).toBe(1);
    expect(analysis.warnings).toContainEqual(expect.stringMatching(/^m\.csv: metrics.*analyze_metrics/));
    expect(analysis.next_steps).toContainEqual(
      expect.objectContaining({ tool: 'analyze_metrics', arguments: { paths: [join(folder, 'm.csv')] } }),
    );
  });

  it('points to the other tool if there are only metrics', async () => {
    const folder = temporaryFolder({ 'm.csv': TABLE });
    await expect(analyze(folder, ['m.csv'])).rejects.toThrow(
      `Use analyze_metrics with: ${join(folder, 'm.csv')}`,
    );
  });

  it('does not mention the tool without metrics', async () => {
    const { analysis } = await analyze(temporaryFolder({ 'api.log': LOG }));
    expect(JSON.stringify(analysis)).not.toContain('analyze_metrics');
  });

  it('leaves a table of metrics readable for queries', async () => {
    const { files } = await findFiles(['m.csv'], { baseFolder: temporaryFolder({ 'm.csv': TABLE }) });
    expect(files.map(({ name }) => name)).toEqual(['m.csv']);
  });
});
