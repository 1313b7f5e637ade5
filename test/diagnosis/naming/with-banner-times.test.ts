import { describe, expect, it } from 'vitest';
import { withBannerTimes } from '../../../src/diagnosis/naming/with-banner-times.ts';
import { caseOf } from '../diagnose-logs.ts';
import { atSecond, every, hashicorp } from '../write-log.ts';

const BANNER = `==> Starting Nomad agent...\n${'        Setting: value\n'.repeat(10)}`;
const work = (fromS: number): string =>
  hashicorp(every(1, fromS, fromS + 10, '[DEBUG] http: request complete: n=#'));
const ready = (second: number): string => hashicorp(`${second} [INFO]  agent: listening on 10.0.0.1:4646`);

/** The time that the banner in a log is given. */
function timeOfBanner(log: string): number | undefined {
  const { observations } = withBannerTimes(caseOf({ 'nomad1.log': log }));
  return observations.find(({ text }) => text.includes('Starting Nomad'))?.timeMs;
}

describe('a banner without a time', () => {
  it('is of the start that follows it, however many lines of settings lie between', () =>
    expect(timeOfBanner(work(0) + BANNER + ready(90))).toBe(atSecond(90)));

  it('is of a start whose first record says nothing of a start', () =>
    expect(timeOfBanner(work(0) + BANNER + hashicorp('89.99 [INFO]  raft: index=1') + ready(90))).toBe(
      atSecond(90),
    ));

  it('is of the start in the next lines, though a later line with a time to the second seems earlier', () => {
    const served = hashicorp('90 [INFO]  agent: listening on 10.0.0.1:4647');
    expect(timeOfBanner(work(0) + BANNER + ready(90.4) + served)).toBe(atSecond(90.4));
  });

  it('stays with the start that was told just before it', () =>
    expect(timeOfBanner(ready(5) + BANNER + hashicorp('19.99 [INFO]  raft: index=1') + ready(20))).toBe(
      atSecond(5),
    ));

  it('is not of a start that comes after other records', () =>
    expect(timeOfBanner(work(0) + BANNER + work(20) + ready(90))).toBeLessThan(atSecond(90)));
});

describe('a goodbye without a time', () => {
  const timeOfGoodbye = (complaint: string): number | undefined => {
    const { observations } = withBannerTimes(
      caseOf({
        'nomad1.log': `${work(0)}INFO: Exiting on signal: TERMINATED\n${hashicorp('80 [INFO]  raft: index=9')}${BANNER}${ready(90)}`,
        'nomad2.log': hashicorp(every(1, 0, 99, '[DEBUG] http: request complete: n=#'), complaint),
      }),
    );
    return observations.find(({ text }) => text.includes('Exiting on signal'))?.timeMs;
  };

  it('is of the records that follow it', () => expect(timeOfGoodbye('')).toBeGreaterThan(atSecond(75)));

  it('is of those records too where the next start is told by a banner alone', () => {
    const teardown = hashicorp('80 [INFO]  raft: index=9\n81 [INFO]  raft: index=10');
    const log = `${work(0)}INFO: Exiting on signal: TERMINATED\n${teardown}${BANNER}`;
    const { observations } = withBannerTimes(caseOf({ 'nomad1.log': log }));
    expect(observations.find(({ text }) => text.includes('Exiting'))?.timeMs).toBeGreaterThan(atSecond(75));
  });

  it('is of the time at which others are refused before those', () =>
    expect(timeOfGoodbye('30 [WARN]  raft: dial tcp nomad1:4647: connect: connection refused')).toBe(
      atSecond(30),
    ));
});
