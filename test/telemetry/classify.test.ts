import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { findTelemetry } from '#telemetry/classify';
import { diagnoseFiles } from '../analysis/diagnosis/diagnose-files.ts';
import { CONSOLE_SPANS } from '../analysis/traces/console-output.ts';
import { runCommand } from '../app/run-command.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { lines, second } from './series/read/read.ts';
import { iso, pods, SAMPLES } from './series/read/tool-samples.ts';

const table = (header, rowOf) => `${header}\n${lines(5, (i) => `${second(i)},${rowOf(i)}`)}`;
const TABLE = table('time,latency_ms', (i) => i * 200);
const LOG = lines(5, (i) => `2026-11-02T10:00:0${i}Z INFO request done`);
const wide = (cellOf) => Array.from({ length: 3000 }, (_, i) => cellOf(i)).join(',');

const json = (value, indent) => `${JSON.stringify(value, null, indent)}\n`;
const batches = [
  {
    scopeSpans: [
      { spans: [{ traceId: 'a1', spanId: 'b1', startTimeUnixNano: '1', status: { message: 'x' } }] },
    ],
  },
];
const OTLP = json({ resourceSpans: batches });
const JAEGER = { traceID: 'a1', spanID: 'b1', operationName: 'get', startTime: 1 };
const ZIPKIN = { traceId: 'a1', id: 'b1', timestamp: 1, localEndpoint: {}, tags: { message: 'x' } };

async function kindOf(content) {
  const baseFolder = temporaryFolder({ data: content, 'api.log': 'started' });
  return (await findTelemetry(['data', 'api.log'], { baseFolder })).others[0]?.kind ?? 'logs';
}

describe('a file', () => {
  it.each([
    ['OTLP', OTLP],
    ['compressed OTLP', gzipSync(OTLP.repeat(2_000))],
    ['OTLP metrics and spans', `{"resourceMetrics":[]}\n${OTLP}`],
    ['an answer of Tempo', json({ trace: { batches }, status: 'PARTIAL', message: 'too large' })],
    ['an answer of Jaeger', json({ data: [{ spans: [JAEGER] }] }, 2)],
    ['lines of Jaeger', json(JAEGER).repeat(3)],
    ['an answer of Zipkin', json([[ZIPKIN]])],
    ['console output', CONSOLE_SPANS.Python.join('')],
  ])('is spans if it is %s', async (_, content) => {
    expect(await kindOf(content)).toBe('spans');
  });

  it.each([
    ...SAMPLES,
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
    ['a table of states', table('time,node,term,role', () => 'n1,4,leader')],
    ['a table with any labels', table('time,Producer,fan-tray,rpm', (i) => `sw1,Rear Left,${i}`)],
    ['a table with a status', table('time,port,status,rx', (i) => `eth0,link down,${i}`)],
    [
      'a table of counts by outcome',
      `time,kind,count\n${lines(8, (i) => `${second(i >> 1)},${i % 2 ? 'ok' : 'error'},7`)}`,
    ],
    ['a table of operations', 'op,start_ts,duration\nsend,0.1,0.2\nrecv,0.3,0.1\n'],
    ['one row with a time of Go', 'Time,Latency\n2026-11-02 10:00:00.42 +0000 UTC m=+16.39,5\n'],
    ['a benchmark', 'agents,latency_ms\n2,5\n4,9\n'],
    ['Prometheus text', '# HELP up Whether it is up.\nup 1\n'],
    ['Prometheus text without metadata', 'up{job="a"} 1 1793613600000\nqueue_depth 4\n'],
    ['a range query', '{"status":"success","data":{"resultType":"matrix","result":[]}}'],
    ['OTLP metrics', '{"resourceMetrics":[]}'],
  ])('is metrics if it is %s', async (_, content) => {
    expect(await kindOf(content)).toBe('metrics');
  });

  it.each([
    ['a text log', LOG],
    ['a log that prints a table', LOG + TABLE],
    ['a log of words and numbers', 'retry 1\nretry 2\nexit 137\n'],
    ['a table with messages', table('time,pid,message', () => '7,stopped')],
    ['a table of requests', table('time,method,path,bytes', () => 'GET,/a,12')],
    ['a table with prose', table('time,pid,Meldung', () => '7,Verbindung zur Datenbank verloren')],
    ['a table with levels', table('time,kind,pid', () => 'WARN,7')],
    ['a table of outcomes', table('time,user,result,ms', () => 'ann,denied,7')],
    ['a table with an empty column for errors', table('time,op,ms,error', () => 'put,7,')],
    [
      'a table with a late failure',
      `time,op,verdict,ms\n${lines(99, (i) => `${second(i)},put,${i < 90 ? 'fine' : 'error'},7`)}`,
    ],
    ['a table with ids', table('time,order,ms', (i) => `4bf92f3577b34da6a3ce929d0e0e473${i},7`)],
    ['a table without times', 'host,arch,ms\na,arm,5\nb,x86,9\n'],
    ['a table of status codes', table('time,status,bytes', () => '500,12')],
    ['a JSON log of numbers', lines(3, (i) => `{"status":200,"ts":${second(i)},"latency":3}`)],
    ['an answer of Loki', '{"status":"success","data":{"resultType":"streams","result":[]}}'],
    ['OTLP logs after many spans', gzipSync(`${OTLP.repeat(2_000)}{"resourceLogs":[]}`)],
    ['OTLP logs after metrics', '{"resourceMetrics":[]}\n{"resourceLogs":[]}'],
    ['text after console spans', CONSOLE_SPANS.Python.join('') + LOG],
    ['JSON records after spans', json(ZIPKIN) + json({ level: 'error', msg: 'failed' })],
    ['records with span ids', json({ traceId: 'a1', spanId: 'b1', event: 'paid', spans: [{ name: 'a' }] })],
    ['a capture from Jaeger', json({ level: 'info', msg: 'get', ...JAEGER })],
    ['a log that prints columns', LOG + lines(30, pods)],
    ['figures that end in a crash', `${lines(900, pods)}panic: out of memory\n`],
    ['a list of pods', lines(3, () => 'NAME   READY   STATUS    RESTARTS\ncart   1/1     Running   4')],
    ['aligned requests', lines(5, (i) => `${iso(i)}  GET  /a  500  12ms`)],
    ['aligned events', `time  node  action  term\n${lines(5, (i) => `${iso(i)}  a  voted  ${i}`)}`],
    ['JSON events', lines(5, (i) => `{"ts":${second(i)},"name":"OrderLost","items":2}`)],
    ['JSON reasons', lines(5, (i) => `{"ts":${second(i)},"reason":"lease lost","term":2}`)],
    ['JSON writes', lines(5, (i) => `{"ts":${second(i)},"type":"write","value":2}`)],
    [
      'JSON figures that end in a message',
      `${lines(900, (i) => `{"ts":${second(i)},"cpu":2}`)}{"msg":"killed"}\n`,
    ],
    ['a version vector', '{"clock":{"1664252980":70,"1856505439":3}}'],
    ['OTLP logs', '{"resourceLogs":[]}'],
  ])('is a log if it is %s', async (_, content) => {
    expect(await kindOf(content)).toBe('logs');
  });
});

describe('an analysis of logs', () => {
  it('reads metrics beside the logs, and not as a log', async () => {
    const analysis = await diagnoseFiles({ 'api.log': LOG, 'm.csv': TABLE });
    expect(analysis.summary).toMatchObject({ files: 2, events: 5, series: 1 });
    expect(analysis.warnings).toBeUndefined();
  });

  it('says what changed in metrics', async () => {
    const analysis = await diagnoseFiles({ 'm.csv': TABLE }, { paths: ['m.csv'] });
    expect(analysis.verdict).toContain('latency_ms grew');
  });

  it('knows the output of a tool that is named like a log', async () => {
    const analysis = await diagnoseFiles({ 'top.log': lines(3, pods) });
    expect(analysis.summary).toMatchObject({ events: 0, series: expect.any(Number) });
  });

  it('tells a query which files it did not read as logs', async () => {
    const cwd = temporaryFolder({ 'm.csv': TABLE, 'api.log': 'started\n' });
    const { stdout } = await runCommand(['query', '.'], { cwd });
    expect(stdout).toContain('m.csv: metrics, not read as a log. Use dsdebug metrics');
  });
});

it('queries a table of metrics, but no spans', async () => {
  const cwd = temporaryFolder({ 'm.csv': TABLE, 't.json': OTLP });
  const { records, warnings } = JSON.parse(
    (await runCommand(['query', '--logs', '.', '--json'], { cwd })).stdout,
  );
  expect(new Set(records.map(({ file }) => file))).toEqual(new Set(['m.csv']));
  expect(warnings).toContainEqual(expect.stringMatching(/^t\.json: spans/));
});
