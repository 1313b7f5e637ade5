import { describe, expect, it } from 'vitest';
import { at, compareReadings, logOf } from './compare-readings.ts';

const COUNT = 1_000;
const clock = (second: number): string => at(second).slice(11, 19);
const session = (i: number): string =>
  `Mar  1 ${clock(i)} db1 db[${300 + (i % 3)}]: session ${i} opened for 10.0.0.${i % 250} in ${i % 40} ms`;

/** One host's syslog: many logins, with occasional slow queries, refused connections and lines of another host. */
function syslog(i: number): string | string[] {
  const time = `Mar  1 ${clock(i)}`;
  if (i % 1000 === 999) return `${time} db2 agent[77]: heartbeat ${i} sent`;
  if (i % 50 === 0) return `${time} db1 db[311]: could not connect to 10.0.0.${i % 7}: Connection refused`;
  if (i % 61 === 0) return [`${time} db1 db[${i}]: query took ${i % 900} ms`, '    at run (query.c:12)'];
  return session(i);
}

describe('lines of text', () => {
  it('mostly skip the parsers, and keep their continuation lines', async () => {
    const { records, matchedShare, blocks } = await compareReadings(logOf(4_000, syslog));
    expect(blocks).toBeGreaterThan(1);
    expect(matchedShare).toBeGreaterThan(0.9);
    expect(records.filter(({ rest }) => rest !== undefined)).toHaveLength(64);
  });

  it('are parsed if a known line has a continuation', async () => {
    const stack = '    at open (session.c:40)';
    const { records, matchedShare } = await compareReadings(`${logOf(COUNT, session)}${stack}\n`);
    expect(matchedShare).toBeGreaterThan(0.95);
    expect(records.at(-1)).toMatchObject({ rest: [stack], component: 'db', pid: 300 });
  });

  it('are parsed if a known shape has another header', async () => {
    const text = logOf(COUNT, (i) => session(i).replace('db1', i === COUNT - 1 ? 'db9' : 'db1'));
    expect((await compareReadings(text)).records.at(-1)?.node).toBe('db9');
  });

  it('keep a numeric level, also inside an envelope', async () => {
    const { records } = await compareReadings(
      logOf(COUNT, (i) => `${at(i)} stdout F {"msg":"job ran","level":${i >= 800 && i % 2 === 0 ? 50 : 30}}`),
    );
    expect(records.filter(({ level }) => level === 'error')).toHaveLength(100);
  });

  it('are not taken for dateless because their time of day is a timestamp too', async () => {
    const { report, blocks } = await compareReadings(
      logOf(COUNT, (i) => `I0301 ${clock(i)}.000000 7 pod.go:12] session ${i} opened`),
    );
    expect(blocks).toBe(1);
    expect(report.warnings.join()).toMatch(/no year/);
  });

  it.each([
    ['zone', (i: number) => `${at(i).replace('T', ' ').slice(0, 23)} INFO order ${i} packed`],
    ['year', (i: number) => `Mar  1 ${clock(i)}.000 web1 shop: order ${i} packed`],
  ])('raise no warning about a missing %s that their envelope supplies', async (_, lineOf) => {
    const text = logOf(COUNT, (i) => `${at(i).replace('Z', '500000Z')} stdout F ${lineOf(i)}`);
    expect((await compareReadings(text)).report.warnings).toEqual([]);
  });

  it('keep their process id if it equals another number at first', async () => {
    const { matchedShare } = await compareReadings(
      logOf(COUNT, (i) => `Mar  1 ${clock(i)} db-7 db[${i < 20 ? 7 : i}]: worker 7 started`),
    );
    expect(matchedShare).toBeGreaterThan(0.9);
  });
});

describe('lines of hosts whose names differ only in a number', () => {
  const readWith = (hostOf: (i: number) => string) =>
    compareReadings(logOf(COUNT, (i) => `Mar  1 ${clock(i)} ${hostOf(i)} shop: order ${i} is packed`));

  it('skip the parsers when the hosts alternate', async () => {
    expect((await readWith((i) => `web-${i % 13}`)).matchedShare).toBeGreaterThan(0.95);
  });

  it('are not attributed to a host whose name is a prefix of theirs', async () => {
    const { records } = await readWith((i) => (i < COUNT / 2 ? 'web-1' : 'web-12'));
    expect(records.filter(({ node }) => node === 'web-12')).toHaveLength(COUNT / 2);
  });
});
