import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs } from './diagnose-logs.ts';
import { atSecond, every, log4j, service } from './write-log.ts';

// Faults that last for many minutes, and are told once or seldom.

const WORK = every(3, 0, 2_400, 'INFO stored batch #');
const causesOf = (logs: Logs) => diagnoseLogs(logs).filter(({ role }) => role === 'root-cause');
const secondOf = (time: string | null | undefined): number => (Date.parse(time ?? '') - atSecond(0)) / 1_000;

describe('a complaint that comes once in a while', () => {
  const LOOKUP = 'ERROR java.net.UnknownHostException: store-1.store';
  const at = (...seconds: number[]) =>
    causesOf({ 'shop.log': log4j(WORK, ...seconds.map((second) => `${second} ${LOOKUP}`)) });

  it.each([
    ['every minute', [900, 960, 1_020, 1_080, 1_140]],
    ['after waits that double', [900, 940, 1_020, 1_180, 1_500]],
  ])('is one fault where it comes %s', (_, seconds) => {
    const causes = at(...seconds);
    expect(causes).toMatchObject([{ pattern: 'dns-failure' }]);
    expect([causes[0]?.start, causes[0]?.end].map(secondOf)).toEqual([seconds[0], seconds.at(-1)]);
  });

  it('is not over before its next time is due', () => {
    expect(at(2_100, 2_160, 2_220, 2_280, 2_340)).toMatchObject([{ end: null }]);
  });

  it.each([
    ['at no pace', [900, 960, 1_300, 1_350, 1_900]],
    ['three times', [900, 960, 1_020]],
    ['less than every ten minutes', [200, 900, 1_600, 2_300]],
  ])('is none where it comes %s', (_, seconds) => {
    expect(at(...seconds)).toEqual([]);
  });
});

describe('a cut that is told at its beginning alone', () => {
  const lost = (second: number, peer: number): string =>
    `${second} WARN InetAddress /10.0.0.${peer}:7000 is now DOWN
     ${second + 2} WARN connection timed out: /10.0.0.${peer}:7000`;
  const back = (second: number, peer: number): string =>
    `${second} INFO InetAddress /10.0.0.${peer}:7000 is now UP`;
  /** Three members of which the first is lost at 600 s; `later` is what a member says of another after that. */
  const cluster = (later: (peer: number) => string, ofThird = ''): Logs => ({
    '10.0.0.1.log': log4j(WORK, lost(600, 2), lost(600, 3), later(2), later(3)),
    '10.0.0.2.log': log4j(WORK, lost(600, 1), later(1)),
    '10.0.0.3.log': log4j(WORK, lost(600, 1), later(1), ofThird),
  });

  it('lasts until its ends say that they have each other again', () => {
    const causes = causesOf(cluster((peer) => back(1_500, peer)));
    expect(causes).toMatchObject([{ pattern: 'network-partition', culprits: ['10.0.0.1'] }]);
    expect([secondOf(causes[0]?.end), causes[0]?.end_unconfirmed]).toEqual([1_500, undefined]);
  });

  it('is one with what is told of it after a lull', () => {
    expect(causesOf(cluster((peer) => lost(640, peer)))).toHaveLength(1);
  });

  it('is not said to be over where nobody tells of a return', () => {
    expect(causesOf(cluster(() => ''))).toMatchObject([{ end_unconfirmed: true }]);
  });

  it('is one of two where it was over between them', () => {
    const twice = cluster((peer) => [back(630, peer), lost(1_200, peer), back(1_230, peer)].join('\n'));
    expect(causesOf(twice).map(({ end }) => secondOf(end))).toEqual([630, 1_230]);
  });

  it('does not end with the return from another fault', () => {
    const logs = cluster((peer) => back(1_500, peer), lost(1_450, 2));
    logs['10.0.0.2.log'] = log4j(WORK, lost(600, 1), lost(1_450, 3), back(1_500, 1));
    const first = causesOf(logs).find(({ culprits }) => culprits.includes('10.0.0.1'));
    expect(secondOf(first?.end)).toBeLessThan(700);
  });
});

describe('a fault that is told thousands of times', () => {
  const FULL = 'ERROR write failed: No space left on device';

  it('is one finding that lasts, though ever fewer of its records are kept', () => {
    const causes = causesOf({
      'db.log': log4j(every(5, 0, 7_200, 'INFO checked #'), every(2, 900, 7_200, FULL)),
    });
    expect(causes).toMatchObject([{ pattern: 'disk-full', end: null }]);
    expect(causes[0]?.occurrences).toBeUndefined();
  });

  it('is two where minutes of calm lie between', () => {
    const twice = log4j(WORK, every(1, 300, 900, FULL), every(1, 1_200, 1_800, FULL));
    expect(causesOf({ 'db.log': twice }).map(({ start }) => secondOf(start))).toEqual([300, 1_200]);
  });
});

describe('slowness that fills most of a log', () => {
  const api = (tookMs: (second: number) => number): Logs => ({
    'api.log': service('api')(
      every(0.5, 0, 1_500, (n) => `info "request done" "durationMs":${tookMs(n / 2) + (n % 7)}`),
    ),
  });

  it('is told from its beginning to its end', () => {
    const [first] = causesOf(api((second) => (second > 120 && second < 1_400 ? 900 : 20)));
    expect(first?.pattern).toBe('latency-spike');
    expect(secondOf(first?.start)).toBeCloseTo(120, -1.5);
    expect(secondOf(first?.end)).toBeCloseTo(1_400, -1.5);
  });

  it('is how the service is where it always was so', () => {
    expect(causesOf(api(() => 900))).toEqual([]);
  });
});
