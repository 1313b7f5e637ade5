import { inspect } from 'node:util';
import { describe, expect, it } from 'vitest';
import { parsePrinted } from '#telemetry/spans/readers/printed-objects';
import { CONSOLE_SPANS, TRACE_ID } from '../../../analysis/traces/console-output.ts';
import { answerOf } from '../../../analysis/traces/fixtures.ts';
import { runCommand } from '../../../app/run-command.ts';
import { temporaryFolder } from '../../../formats/files/temporary-folder.ts';

const LINE = '2026-11-02T10:00:00Z INFO listening\n';

async function expectTrace(text) {
  const { trace } = await answerOf({ 'out.txt': text }, { trace_id: TRACE_ID });
  expect(trace.spans).toMatchObject([
    { service: 'web', operation: 'GET /cart', kind: 'server', duration_ms: 1_000, depth: 0 },
    { service: 'db', operation: 'query', duration_ms: 800, status: 'error', depth: 1 },
  ]);
  expect(trace.start_us % 1_000).toBe(250);
}

describe.each(Object.entries(CONSOLE_SPANS))('the console spans of %s', (_, spans) => {
  it('are read alone', () => expectTrace(spans.join('')));
  it('are read before log lines', () => expectTrace(spans.join(LINE)));
  it('are read after log lines', () => expectTrace(LINE + spans.join(LINE)));
});

describe.each(['Python', 'Go', 'Node.js'])('the spans that %s prints on several lines', (name) => {
  const spans = CONSOLE_SPANS[name];
  const analyze = (text) =>
    runCommand(['analyze', '.', '--json'], { cwd: temporaryFolder({ 'a.log': text }) });

  it.each(['web-1  | ', '2026-11-02T10:00:01.123456789Z stdout F '])('are read behind %j', (prefix) =>
    expectTrace((LINE + spans.join('')).replace(/^(?=.)/gm, prefix)),
  );

  it('are read up to one that is cut off, with a warning', async () => {
    const { traces, warnings } = await answerOf({ 'out.txt': spans.join('').slice(0, -20) });
    expect(traces).toMatchObject([{ spans: 1 }]);
    expect(warnings.join()).toContain('1 part is not valid');
  });

  it('are no log records', async () => {
    for (const [text, events] of [
      ['', 0],
      [LINE, 1],
    ]) {
      const { summary } = JSON.parse((await analyze(text + spans.join(''))).stdout);
      expect(summary).toMatchObject({ events, spans: spans.length });
    }
  });
});

it('parses what Node.js prints', () => {
  const value = { 'a.b': [-1.5e-7, true, null], quotes: `'"\`\\`, text: 'key: [Object], {\n'.repeat(9) };
  expect(parsePrinted(inspect(value))).toEqual(value);
  expect(parsePrinted(inspect({ a: 'abc' }, { maxStringLength: 1 }))).toEqual({ a: 'a' });
  expect(parsePrinted("{ a: 'b")).toBeUndefined();
});
