import { beforeAll, describe, expect, it } from 'vitest';
import { TimestampParser } from '../../../src/logs/times/timestamp-parser.ts';
import { at, kept, type ScannedRecord, scanLines } from '../scan-lines.ts';

const clock = (second: number): string => at(second).slice(11, 19);

/** One host's syslog: many logins, with occasional slow queries, refused connections and lines of another host. */
function lines(count: number): string[] {
  const found: string[] = [];
  for (let i = 0; i < count; i++) {
    const time = `Mar  1 ${clock(i)}`;
    if (i % 1000 === 999) found.push(`${time} db2 agent[77]: heartbeat ${i} sent`);
    else if (i % 50 === 0)
      found.push(`${time} db1 db[311]: could not connect to 10.0.0.${i % 7}: Connection refused`);
    else if (i % 61 === 0)
      found.push(`${time} db1 db[${i}]: query took ${i % 900} ms`, '    at run (query.c:12)');
    else
      found.push(
        `${time} db1 db[${300 + (i % 3)}]: session ${i} opened for 10.0.0.${i % 250} in ${i % 40} ms`,
      );
  }
  return found;
}

const COUNT = 24_000;

describe('the text fast path', () => {
  let full: ReturnType<typeof scanLines>;
  let fast: ReturnType<typeof scanLines>;
  beforeAll(() => {
    full = scanLines(lines(COUNT), false);
    fast = scanLines(lines(COUNT), true);
  });
  const fastRecords = (events: readonly ScannedRecord[]): ScannedRecord[] =>
    events.filter((event) => event.isFast);

  it('handles most records of a long log', () => {
    expect(fastRecords(fast.events).length).toBeGreaterThan(COUNT / 3);
  });

  it('does not change the result of a scan', () => {
    expect(kept(fast.scan)).toEqual(kept(full.scan));
    expect(fast.scan.miner.templates()).toEqual(full.scan.miner.templates());
  });

  it('gives the same time, stream, PID, level and line as the full parser', () => {
    const facts = ({ line, timeMs, level, node, pid, raw, format, message }: ScannedRecord): unknown => ({
      message,
      line,
      timeMs,
      level,
      node,
      pid,
      raw,
      format,
    });
    expect(fast.events.map(facts)).toEqual(full.events.map(facts));
  });

  it('is not used at the start of a log', () => {
    expect(fastRecords(fast.events.slice(0, 9_000))).toEqual([]);
  });

  it('is not used for a multi-line record', () => {
    const joined = fast.events.filter(({ rest }) => rest !== undefined);
    expect(joined.length).toBeGreaterThan(100);
    expect(fastRecords(joined)).toEqual([]);
  });

  it('falls back to the full parser if a known line has a continuation', () => {
    const text = lines(COUNT).filter((line) => line.includes('session'));
    const stack = '    at open (session.c:40)';
    const { events } = scanLines([...text, stack], true);
    const last = events.at(-1);
    expect(fastRecords(events.slice(-20, -1)).length).toBeGreaterThan(10);
    expect(last).toMatchObject({
      isFast: false,
      rest: [stack],
      component: 'db',
      pid: expect.any(Number),
    });
    expect(last?.message).toMatch(/^session \d+ opened/);
  });

  it('is not used for a known shape with a different header', () => {
    const text = lines(COUNT).filter((line) => line.includes('session'));
    const other = (text.at(-1) ?? '').replace('db1', 'db9');
    const { events } = scanLines([...text, other], true);
    expect(events.at(-1)).toMatchObject({ isFast: false, node: 'db9' });
  });

  it('keeps a numeric level, also inside an envelope', () => {
    const text = Array.from(
      { length: 20_000 },
      (_, i) => `${at(i)} stdout F {"msg":"job ran","level":${i > 15_000 && i % 2 === 0 ? 50 : 30}}`,
    );
    const { events } = scanLines(text, true);
    expect(events.slice(15_001).filter(({ level }) => level === 'error')).toHaveLength(2_499);
  });

  it('does not let timestamps inside a message affect the time flags of the file', () => {
    const time = new TimestampParser({ timezone: 'UTC', latestMs: Date.UTC(2026, 5, 1) });
    const text = Array.from(
      { length: 12_000 },
      (_, i) => `I0301 ${clock(i)}.000000 7 pod.go:12] session ${i} opened`,
    );
    scanLines(text, true, time);
    expect([time.sawYearless, time.sawDateless]).toEqual([true, false]);
  });
});

describe('lines of hosts whose names differ only in a number', () => {
  const readWith = (hostOf: (i: number) => string) =>
    scanLines(
      Array.from({ length: COUNT }, (_, i) => `Mar  1 ${clock(i)} ${hostOf(i)} shop: order ${i} is packed`),
      true,
    ).events;

  it('take the fast path when the hosts alternate', () => {
    const late = readWith((i) => `web-${i % 3}`).slice(-300);
    expect(late.filter(({ isFast }) => isFast).length).toBeGreaterThan(250);
    expect(late.filter(({ node, raw }) => !raw.includes(` ${node} `))).toEqual([]);
  });

  it('are not attributed to a host whose name is a prefix of theirs', () => {
    const late = readWith((i) => (i < COUNT / 2 ? 'web-1' : 'web-12')).slice(-300);
    expect(new Set(late.map(({ node }) => node))).toEqual(new Set(['web-12']));
  });
});
