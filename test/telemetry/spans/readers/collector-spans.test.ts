import { describe, expect, it } from 'vitest';
import type { JsonObject } from '#common/json';
import { CollectorSpans } from '#telemetry/spans/readers/collector-spans';
import { diagnoseFiles } from '../../../analysis/diagnosis/diagnose-files.ts';
import { answerOf } from '../../../analysis/traces/fixtures.ts';
import { runCommand } from '../../../app/run-command.ts';
import { temporaryFolder } from '../../../formats/files/temporary-folder.ts';

const TRACE_ID = '5b8aa5a2d2c872e8321cf37308d69df2';
const [ROOT, CHILD] = ['a'.repeat(16), 'b'.repeat(16)];

const BATCH = `ResourceSpans #0
Resource SchemaURL: 
Resource attributes:
     -> service.name: Str(db)
ScopeSpans #0
ScopeSpans SchemaURL: 
InstrumentationScope pg 1.2
InstrumentationScope attributes:
     -> service.name: Str(not the resource)
Span #0
    Trace ID       : ${TRACE_ID}
    Parent ID      : ${ROOT}
    ID             : ${CHILD}
    Name           : query
    Kind           : Client
    Start time     : 2026-11-03 08:00:00.1 +0000 UTC
    End time       : 2026-11-03 08:00:00.900000321 +0000 UTC
    Status code    : Error
    Status message : 
    DroppedAttributesCount: 0
Attributes:
     -> db.query.text: Str(SELECT count(*)
FROM carts)
     -> server.port: Int(5432)
Events:
SpanEvent #0
     -> Name: exception
     -> Timestamp: 2026-11-03 08:00:00.8 +0000 UTC
     -> DroppedAttributesCount: 0
     -> Attributes::
          -> exception.message: Str(deadlock (40P01))
Links:
SpanLink #0
     -> Trace ID: ${TRACE_ID}
     -> ID: ${'c'.repeat(16)}
     -> TraceState: 
ResourceSpans #1
Resource attributes:
     -> service.name: Str(web)
ScopeSpans #0
Span #0
    Trace ID       : ${TRACE_ID}
    Parent ID      : 
    ID             : ${ROOT}
    Name           : GET /cart
    Kind           : Server
    Start time     : 2026-11-03 08:00:00 +0000 UTC
    End time       : 2026-11-03 08:00:01.00025 +0000 UTC
    Status code    : Unset
    Status message : 
Attributes:
     -> url.path: Str(/cart)
`;
const TIME = '2026-11-03T08:00:02.000Z';
const LOG = `${TIME}\tinfo\tTraces\t{"resource spans": 2, "spans": 2}
${TIME}\tinfo\t${BATCH}\t{"otelcol.component.id": "debug", "otelcol.signal": "traces"}
${TIME}\tinfo\tResourceLog #0
Resource attributes:
     -> service.name: Str(mail)
ScopeLogs #0
LogRecord #0
Body: Str(sent)
Trace ID: 
Span ID: 
`;
const eachLine = (text: string, wrap: (line: string) => string): string =>
  `${text.trimEnd().split('\n').map(wrap).join('\n')}\n`;
const jsonLine = (msg: string): string => `${JSON.stringify({ level: 'info', ts: TIME, msg })}\n`;
const AS_JSON = jsonLine(BATCH);

describe("the spans in the Collector's debug output", () => {
  it.each([
    ['in its log', LOG],
    ['without its logger', BATCH],
    ['with Windows line ends', LOG.replaceAll('\n', '\r\n')],
    ['in its JSON log', jsonLine('Traces').repeat(3) + AS_JSON + jsonLine('Traces')],
    [
      'in a JSON line that the runtime split',
      `${TIME} stderr P ${AS_JSON.slice(0, 700)}\n${TIME} stderr F ${AS_JSON.slice(700)}`,
    ],
    [
      'between the lines of other containers',
      eachLine(LOG, (line) => `otel-1  | ${line}\nweb-1   | ID: 7 (new)`),
    ],
    ["behind kubectl's prefix and times", eachLine(LOG, (line) => `[pod/otel-0/otel] ${TIME} ${line}`)],
    ['in the log of a container runtime', eachLine(LOG, (line) => `${TIME} stderr F ${line}`)],
    [
      "in Docker's log file",
      eachLine(LOG, (line) => JSON.stringify({ log: `${line}\n`, stream: 'stderr', time: TIME })),
    ],
    ['in the journal', eachLine(LOG, (line) => `Nov 03 08:00:02 host otelcol[71]: ${line}`)],
    [
      'as the old logging exporter wrote them',
      LOG.replaceAll('Str(', 'STRING(')
        .replaceAll('Resource attributes', 'Resource labels')
        .replaceAll('ScopeSpans #', 'InstrumentationLibrarySpans #')
        .replace(': Server', ': SPAN_KIND_SERVER')
        .replace(': Error', ': STATUS_CODE_ERROR'),
    ],
  ])('are read %s', async (_, text) => {
    const { trace, warnings } = await answerOf({ 'collector.log': text }, { trace_id: TRACE_ID });
    expect(trace?.spans).toMatchObject([
      { service: 'web', operation: 'GET /cart', kind: 'server', duration_ms: 1000.25, status: 'ok' },
      { service: 'db', duration_ms: 800, message: 'deadlock (40P01)', links: ['c'.repeat(16)], depth: 1 },
    ]);
    expect(warnings).toBeUndefined();
  });

  it('keep their attributes, their events and their line', () => {
    const found: [JsonObject, number][] = [];
    const reader = new CollectorSpans((...span) => found.push(span));
    for (const [i, line] of LOG.split('\n').entries()) reader.push(line, i + 1);
    reader.end();
    expect(found.map(([{ attributes }, line]) => [attributes, line])).toEqual([
      [{ 'db.query.text': 'SELECT count(*)\nFROM carts', 'server.port': 5432 }, 11],
      [{ 'url.path': '/cart' }, 42],
    ]);
    expect(found[0]?.[0].events).toMatchObject([{ name: 'exception', timeUnixNano: '1793692800800000000' }]);
  });

  it('are read from an excerpt that lacks their resource', async () => {
    const { traces } = await answerOf({ 'paste.txt': BATCH.slice(BATCH.indexOf('Span #0')) });
    expect(traces).toMatchObject([{ spans: 2, services: ['web', 'unknown'] }]);
  });

  it('are counted by the diagnosis', async () => {
    const { stdout } = await runCommand(['analyze', '.', '--json'], {
      cwd: temporaryFolder({ 'a.log': LOG }),
    });
    expect(JSON.parse(stdout).summary).toMatchObject({ spans: 2 });
  });

  it('need the detailed verbosity', async () => {
    const text = `${TIME}\tinfo\tResourceTraces #0 service.name=web\nScopeTraces #0 pg\nquery ${TRACE_ID} ${ROOT}\n`;
    await expect(answerOf({ 'collector.log': text })).rejects.toThrow('verbosity: detailed');
  });
});

describe("the diagnosis of the Collector's debug output", () => {
  const NO_ERROR = '     -> exception: Str(none)\n';
  const TRAILER = '\t{"kind": "exporter", "name": "debug"}\n';
  const spans = BATCH.slice(BATCH.indexOf('ResourceSpans #1')).replace('#1', '#0') + NO_ERROR;
  const point = `NumberDataPoints #0\nData point attributes:\n${NO_ERROR}Timestamp: 2026-11-03 08:00:01 +0000 UTC\nValue: 0\n`;
  const metrics = `ResourceMetrics #0\n${point.repeat(800)}`;
  const printed = (batch: string): string => `${TIME}\tinfo\t${batch}${TRAILER}`;
  const ready = `${TIME}\tinfo\tEverything is ready\n`;
  const log = ready + printed(spans);

  it.each([
    ['alone', printed(spans), '1 span'],
    ['in its log', log, '1 record, 1 span'],
    ['in its JSON log', jsonLine('Everything is ready') + jsonLine(spans), '1 record, 1 span'],
    ['in the log of a runtime', eachLine(log, (line) => `${TIME} stderr F ${line}`), '1 record, 1 span'],
    ['from Compose', eachLine(log, (line) => `otel-1  | ${line}`), '1 record, 1 span'],
  ])('takes a healthy span %s for no warning', async (_, text, amount) => {
    const { page } = await diagnoseFiles({ 'a.log': text });
    expect(page).toContain(`No failure found in ${amount}`);
  });

  it('sets metrics aside, and says so', async () => {
    const { page } = await diagnoseFiles({ 'a.log': ready + printed(metrics) });
    expect(page).toContain('Read 1 record,');
    expect(page).toContain('a.log: the metrics that the Collector printed were not analyzed');
    expect(page).not.toMatch(/not understood|Str\(none/);
  });

  it.each([
    ['after a batch', `${log}${TIME}\terror\tqueue is full\n`],
    ['after a batch that was cut off', `${TIME}\tinfo\t${spans}ERROR queue is full\n${log}`],
    ['inside a batch', log.replace('Span #0', '2026-11-03 08:00:02 ERROR queue is full\nSpan #0')],
    ['of another container', eachLine(log, (line) => `otel-1  | ${line}\nweb-1   | ERROR queue is full`)],
  ])('keeps an error %s', async (_, text) => {
    const { verdict } = await diagnoseFiles({ 'a.log': text });
    expect(verdict).toContain('queue is full');
  });
});
