import { beforeAll, describe, expect, it } from 'vitest';
import { TimestampParser } from '../../../src/logs/times/timestamp-parser.ts';
import { at, kept, type Seen, scanLines } from '../scan-lines.ts';

const clock = (second: number): string => at(second).slice(11, 19);

/** A syslog file of one host: many logins, now and then a slow query with a stack, a refused peer, another host's line. */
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

describe('a glimpse', () => {
  let whole: ReturnType<typeof scanLines>;
  let short: ReturnType<typeof scanLines>;
  beforeAll(() => {
    whole = scanLines(lines(COUNT), false);
    short = scanLines(lines(COUNT), true);
  });
  const glimpsed = (events: readonly Seen[]): Seen[] => events.filter((event) => event.glimpsed);

  it('is enough for most records of a long plain log', () => {
    expect(glimpsed(short.events).length).toBeGreaterThan(COUNT / 3);
  });

  it('changes nothing of what a scan keeps', () => {
    expect(kept(short.scan)).toEqual(kept(whole.scan));
    expect(short.scan.miner.templates()).toEqual(whole.scan.miner.templates());
  });

  it('tells time, stream, process, level and line as reading the record wholly does', () => {
    const facts = ({ line, timeMs, level, node, pid, raw, format, message }: Seen): unknown => ({
      message,
      line,
      timeMs,
      level,
      node,
      pid,
      raw,
      format,
    });
    expect(short.events.map(facts)).toEqual(whole.events.map(facts));
  });

  it('is not enough before the log is long', () => {
    expect(glimpsed(short.events.slice(0, 9_000))).toEqual([]);
  });

  it('is not enough for a record that goes on in further lines', () => {
    const joined = short.events.filter(({ rest }) => rest !== undefined);
    expect(joined.length).toBeGreaterThan(100);
    expect(glimpsed(joined)).toEqual([]);
  });

  it('gives way to a whole reading where a line like many before goes on in a further one', () => {
    const text = lines(COUNT).filter((line) => line.includes('session'));
    const stack = '    at open (session.c:40)';
    const { events } = scanLines([...text, stack], true);
    const last = events.at(-1);
    expect(glimpsed(events.slice(-20, -1)).length).toBeGreaterThan(10);
    expect(last).toMatchObject({
      glimpsed: false,
      rest: [stack],
      component: 'db',
      pid: expect.any(Number),
    });
    expect(last?.message).toMatch(/^session \d+ opened/);
  });

  it('is not enough for a line of the shape that another host or process writes otherwise', () => {
    const text = lines(COUNT).filter((line) => line.includes('session'));
    const other = (text.at(-1) ?? '').replace('db1', 'db9');
    const { events } = scanLines([...text, other], true);
    expect(events.at(-1)).toMatchObject({ glimpsed: false, node: 'db9' });
  });

  it('keeps the level of a record that tells it in digits, inside an envelope too', () => {
    const text = Array.from(
      { length: 20_000 },
      (_, i) => `${at(i)} stdout F {"msg":"job ran","level":${i > 15_000 && i % 2 === 0 ? 50 : 30}}`,
    );
    const { events } = scanLines(text, true);
    expect(events.slice(15_001).filter(({ level }) => level === 'error')).toHaveLength(2_499);
  });

  it('leaves no trace of clocks inside a line in what is said of the times of a file', () => {
    const time = new TimestampParser({ timezone: 'UTC', latestMs: Date.UTC(2026, 5, 1) });
    const text = Array.from(
      { length: 12_000 },
      (_, i) => `I0301 ${clock(i)}.000000 7 pod.go:12] session ${i} opened`,
    );
    scanLines(text, true, time);
    expect([time.sawYearless, time.sawDateless]).toEqual([true, false]);
  });
});

describe('lines of hosts that differ in a number alone', () => {
  const readWith = (hostOf: (i: number) => string) =>
    scanLines(
      Array.from({ length: COUNT }, (_, i) => `Mar  1 ${clock(i)} ${hostOf(i)} shop: order ${i} is packed`),
      true,
    ).events;

  it('are glimpsed at where the hosts take turns', () => {
    const late = readWith((i) => `web-${i % 3}`).slice(-300);
    expect(late.filter(({ glimpsed }) => glimpsed).length).toBeGreaterThan(250);
    expect(late.filter(({ node, raw }) => !raw.includes(` ${node} `))).toEqual([]);
  });

  it('are not taken for those of a host whose name begins theirs', () => {
    const late = readWith((i) => (i < COUNT / 2 ? 'web-1' : 'web-12')).slice(-300);
    expect(new Set(late.map(({ node }) => node))).toEqual(new Set(['web-12']));
  });
});
