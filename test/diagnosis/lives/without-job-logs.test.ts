import { describe, expect, it } from 'vitest';
import { modelOf, nodeNamed } from '../diagnose-logs.ts';
import { every, log4j } from '../write-log.ts';

const BANNER = 'INFO Starting server version 2.1';
const runs = (...seconds: number[]): string[] =>
  seconds.map((second) => `${second} ${BANNER}\n${second + 0.5} INFO copying frames`);

/** How many lives a machine has whose daemon runs on, and whose second log is so. */
function livesWith(...second: string[]): number | undefined {
  return livesBeside('', second);
}

function livesBeside(ofCaller: string, second: string[]): number | undefined {
  const daemon = log4j(`0 ${BANNER}`, every(2, 1, 120, 'INFO slots counted #'));
  const { lives, input } = modelOf({
    'render1/daemon.log': daemon,
    'render1/job.log': log4j(...second),
    'render2/daemon.log': daemon + log4j(ofCaller),
    'render2/job.log': log4j(...runs(1)),
  });
  return lives.get(nodeNamed(input, 'render1'))?.length;
}

describe('a program that is started many times beside one that runs on', () => {
  it('ends no life where that goes on over most of the time', () =>
    expect(livesWith(...runs(1, 20, 40, 60, 80, 100, 115))).toBe(1));

  it('ends none where several start at once', () =>
    expect(livesWith(...runs(50, 60, 70, 80, 90), `95 ${BANNER}\n95 ${BANNER}`)).toBe(1));

  it.each([
    ['ends none by its few starts in the log of another slot', 'StarterLog.slot1_2', true],
    ['ends lives by those in the log of another program', 'agent.log', false],
  ])('%s', (_, file, isOne) => {
    const { lives, input } = modelOf({
      'render1/daemon.log': log4j(`0 ${BANNER}`, every(2, 1, 120, 'INFO slots counted #')),
      'render1/StarterLog.slot1_1': log4j(...runs(1, 20, 40, 60, 80, 100, 115)),
      [`render1/${file}`]: log4j(...runs(1, 50, 90)),
      'render2/daemon.log': log4j(`0 ${BANNER}`, every(2, 1, 120, 'INFO slots counted #')),
      'render2/StarterLog.slot1_1': log4j(...runs(1)),
      [`render2/${file}`]: log4j(...runs(1)),
    });
    expect(lives.get(nodeNamed(input, 'render1'))?.length === 1).toBe(isOne);
  });

  it('ends lives where it begins amid a calm, one start after the other', () =>
    expect(livesWith(...runs(60, 70, 80, 90, 100, 110))).toBeGreaterThan(1));

  it('ends lives where it starts only every ten minutes', () =>
    expect(livesWith(...runs(1, 600, 1_200, 1_800, 2_400, 3_000, 3_500))).toBeGreaterThan(1));

  it('ends lives where the machine refuses its callers all the while', () => {
    const refused = every(10, 10, 110, 'ERROR render1: connection refused');
    expect(livesBeside(refused, runs(1, 20, 40, 60, 80, 100, 115))).toBeGreaterThan(1);
  });

  it('ends lives where it tells of a bad end', () =>
    expect(livesWith(...runs(1, 20, 40, 60, 80, 100, 115), '116 FATAL Segmentation fault')).toBeGreaterThan(
      1,
    ));
});
