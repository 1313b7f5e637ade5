import { describe, expect, it } from 'vitest';
import { describeSelectors, onlyOrMainly } from '../../../src/old-diagnosis/answer/explain/requests.ts';
import { isTold } from '../../../src/old-diagnosis/answer/explain/verdict.ts';
import { every, log4j } from '../../synthetic/write-log.ts';
import { answerFor, pageFor } from '../changes/answer-for.ts';

const work = every(1, 0, 1_200, 'INFO order # stored');

describe('the count of an error that names a peer', () => {
  const logsWith = (peers: string[]) => ({
    'api.log': log4j(
      work,
      every(
        0.5,
        600.1,
        700,
        (n) => `ERROR batch lost: could not reach ${peers[n % peers.length]}: try later`,
      ),
    ),
  });

  it('says that it includes other peers', async () => {
    const page = await pageFor(logsWith(['store-1', 'store-2', 'store-3']));
    expect(page).toMatch(/\(200 times, also for store-\d and others\)/);
    expect(page).toMatch(/^10:10:00.* 200x .*\[also for store-\d and others\]/m);
  });

  it('is not charged to the one service that is quoted', async () => {
    const firstWith = async (...peers: string[]) => (await answerFor(logsWith(peers))).suspects[0].component;
    expect(await firstWith('cache2')).toBe('cache2');
    expect(await firstWith('kv1', 'cache2')).toBe('api');
  });

  it('says nothing more if there is one peer', async () => {
    const page = await pageFor(logsWith(['store-1']));
    expect(page).toContain('(200 times)');
    expect(page).not.toContain('also for');
  });
});

describe('a steady error that surges', () => {
  const error = 'ERROR cache lookup failed for key #';
  const pageWith = (stepS: number, untilS: number) =>
    pageFor({ 'api.log': log4j(work, every(stepS, 0.5, 1_200, error), every(0.1, 600.05, untilS, error)) });

  it('is not "Always there" if most of its lines are in the surge', async () => {
    const page = await pageWith(60, 700);
    expect(page).toMatch(/surge \d+x \(of 1020\)/);
    expect(page).not.toContain('Always there');
  });

  it('is "Always there" otherwise', async () => expect(await pageWith(2, 620)).toContain('Always there'));
});

it.each([
  [0, 'only'],
  [1, 'mainly'],
  [4_000, 'mainly'],
])('introduces a selector with %i bad requests outside it by "%s"', (bad, word) => {
  const selector = {
    name: 'region',
    role: 'other',
    values: ['eu'],
    inside: { bad: 50, all: 100 },
    outside: { bad, all: 100_000 },
  };
  expect(onlyOrMainly(describeSelectors({ selectors: [selector] })[0])).toMatch(
    new RegExp(`^${word} region=eu`),
  );
});

it('does not take a reason for told because the verdict has a similar address', () => {
  const verdict = 'At 10:10:00 api lost its session with 10.0.0.1:2380.';
  expect(isTold('10.0.0.2:2380 refused every connection', verdict)).toBe(false);
  expect(isTold('api lost its session with 10.0.0.1:2380', verdict)).toBe(true);
});
