import { describe, expect, it } from 'vitest';
import { answerOf } from '../../../analysis/traces/fixtures.ts';
import { runCommand } from '../../../app/run-command.ts';
import { temporaryFolder } from '../../../formats/files/temporary-folder.ts';

const on = (ph, name, ts, more = {}) => ({ ph, name, ts, pid: 7, tid: 1, ...more });
const NAME = { ph: 'M', name: 'process_name', pid: 7, args: { name: 'trainer' } };
const COMPLETE = [on('X', 'load', 100, { dur: 2_000 }), on('X', 'step', 0, { dur: 9_000 }), NAME];
const PAIRED = [NAME, on('B', 'step', 0), on('B', 'load', 100), on('E', '', 2_100), on('E', '', 9_000)];
const list = (events) => events.map((event) => JSON.stringify(event));

async function spansOf(body) {
  const { traces } = await answerOf({ 'rank0.json': body });
  const { trace, warnings } = await answerOf({ 'rank0.json': body }, { trace_id: traces[0].trace_id });
  const spans = trace.spans.map(
    (span) => `${span.depth} ${span.service} ${span.operation} ${span.duration_ms}`,
  );
  return { spans, warnings, start: trace.start };
}

describe("Chrome's trace events", () => {
  it.each([
    ['complete events in any order', { traceEvents: COMPLETE }],
    ['begins and ends', { displayTimeUnit: 'ms', traceEvents: PAIRED }],
    ['indented JSON', JSON.stringify({ traceEvents: COMPLETE }, null, 2)],
    ['a bare list', COMPLETE],
    ['a list without its end', `[\n${list(PAIRED).join(',\n')},\n`],
    ['one event a line', list(COMPLETE).join('\n')],
    [
      'asynchronous events',
      PAIRED.map((event, tid) =>
        event.ph === 'M' ? event : { ...event, ph: event.ph.toLowerCase(), id: '0x1', tid },
      ),
    ],
  ])('are nested spans: %s', async (_, body) => {
    const { spans, warnings } = await spansOf(body);
    expect(spans).toEqual(['0 trainer step 9', '1 trainer load 2']);
    expect(warnings).toEqual(['rank0.json: its times have no date, and are shown from 1970-01-01']);
  });

  it("count from PyTorch's base time, and say what is left out", async () => {
    const traceEvents = [...COMPLETE, on('C', 'memory', 5)];
    const { start, warnings } = await spansOf({ traceEvents, baseTimeNanoseconds: 1_700_000_000e9 });
    expect(start).toMatch(/^2023-11-14T22:13:20/);
    expect(warnings.join()).toMatch(/^rank0.json: 1 event left out[^,]*, flows and samples are not spans$/);
  });

  it('keep threads and successive events apart', async () => {
    const events = [
      on('X', 'a', 0, { dur: 10 }),
      on('X', 'b', 10, { dur: 5 }),
      on('X', 'c', 2, { dur: 3, tid: 2 }),
    ];
    expect((await answerOf({ 't.json': events })).summary).toMatchObject({ traces: 3, spans: 3 });
  });

  it.each([
    ['a file for each node', { 'rank0.json': COMPLETE, 'rank1.json': COMPLETE }, ['rank0', 'rank1']],
    [
      'processes of one name',
      { 't.json': [...COMPLETE, ...COMPLETE.map((event) => ({ ...event, pid: 8 }))] },
      ['trainer-7', 'trainer-8'],
    ],
  ])('name the nodes of %s', async (_, files, nodes) => {
    const folder = temporaryFolder(
      Object.fromEntries(Object.entries(files).map(([name, body]) => [name, JSON.stringify(body)])),
    );
    const { stdout } = await runCommand([
      'sql',
      'select distinct node from spans order by 1',
      folder,
      '--json',
    ]);
    expect(JSON.parse(stdout).rows.flat()).toEqual(nodes);
  });
});
