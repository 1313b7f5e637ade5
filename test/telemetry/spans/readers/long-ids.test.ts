import { describe, expect, it } from 'vitest';
import { ask, at } from '../agents/fixtures.ts';

/** `JSON.parse` rounds both to 9234567890123457000. */
const TRACES = ['9234567890123456780', '9234567890123456781'];
const lines = (line: (i: number) => string): string => [0, 1, 2, 3].map((i) => `${line(i)}\n`).join('');
const traceIds = (answer): string[] => answer.traces.map(({ trace_id }) => trace_id).sort();

describe('ids that are JSON integers beyond 2^53', () => {
  it('keep spans and traces apart', async () => {
    const spans = lines(
      (i) =>
        `{"trace_id":${TRACES[i % 2]},"span_id":123456789012345678${i},"name":"pay","start":"${at(i)}","end":"${at(9)}"}`,
    );
    const answer = await ask('reconstruct_trace', { 'spans.json': spans });
    expect(traceIds(answer)).toEqual(TRACES);
    expect(answer.text).not.toContain('used by different spans');
  });

  it('are exact in the hexadecimal ids of the Python SDK', async () => {
    const trace = 0x5b8efff798038103d269b633813fc60cn;
    const span = (id: bigint, parent: bigint | null) =>
      `{"name": "call", "context": {"trace_id": ${trace}, "span_id": ${id}}, "parent_id": ${parent}, "start_time": "${at(0)}", "end_time": "${at(1)}"}`;
    const text = `{"spans": [${span(0xeee19b7ec3c1b174n, null)}, ${span(0xeee19b7ec3c1b175n, 0xeee19b7ec3c1b174n)}]}`;
    const answer = await ask('reconstruct_trace', { 't.json': text }, { trace_id: trace.toString(16) });
    expect(answer.trace.spans).toMatchObject([
      { span_id: 'eee19b7ec3c1b174' },
      { span_id: 'eee19b7ec3c1b175', parent_span_id: 'eee19b7ec3c1b174' },
    ]);
  });

  it.each([
    ['a member', (id: string) => `"trace_id":${id}`],
    ['a nested member', (id: string) => `"dd": {"trace_id": ${id}}`],
    ['a member after white space', (id: string) => `"trace" :\t ${id}`],
    ['a request id', (id: string) => `"requestID":${id}`],
  ])('are exact in logs, as %s', async (_, member) => {
    const files = { 'a.log': lines((i) => `{"time":"${at(i)}","msg":"paid",${member(TRACES[i % 2])}}`) };
    const sql = 'SELECT trace_id, count(*) FROM logs GROUP BY 1 ORDER BY 1';
    expect((await ask('query_sql', files, { sql })).rows).toEqual(TRACES.map((id) => [id, 2]));
    expect((await ask('query_logs', files, { trace_id: TRACES[1] })).total).toBe(2);
  });

  it('stay as they are inside a string', async () => {
    const msg = `got {"id": ${TRACES[0]}}`;
    const files = { 'a.log': lines((i) => JSON.stringify({ time: at(i), msg })) };
    expect((await ask('query_sql', files, { sql: 'SELECT DISTINCT message FROM logs' })).rows).toEqual([
      [msg],
    ]);
  });
});
