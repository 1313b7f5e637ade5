import { describe, expect, it } from 'vitest';
import { atSecond, log4j } from '../../synthetic/write-log.ts';
import { answerFor } from './answer-for.ts';

const SEEDS = Array.from({ length: 20 }, (_, i) => i + 1);
const SECONDS = 1_200;

/** Three nodes that log at random times and constant rates, errors included. One error may burst on one node. */
function randomLogs(seed: number, burstAt?: number) {
  let state = seed * 48_271;
  const next = () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
  const arrivals = (meanGap: number, text: () => string, from = 0, to = SECONDS) => {
    const lines = [];
    const gap = () => -meanGap * Math.log(next());
    for (let at = from + gap(); at < to; at += gap()) lines.push(`${at.toFixed(3)} ${text()}`);
    return lines;
  };
  const declined = () => `ERROR card ${Math.floor(next() * 1e6)} was declined`;
  const node = (isBursting: boolean) =>
    log4j(
      ...arrivals(2, () => `INFO served a page in ${Math.round(20 - 30 * Math.log(next()))}ms`),
      ...arrivals(15, () => 'INFO refreshed the price list'),
      ...arrivals(30, () => 'WARN coupon is older than its campaign'),
      ...arrivals(20, declined),
      ...arrivals(120, () => 'ERROR avatar is drawn upside down'),
      ...(isBursting && burstAt ? arrivals(0.5, declined, burstAt, burstAt + 20) : []),
    );
  return { 'shop-1.log': node(false), 'shop-2.log': node(true), 'shop-3.log': node(false) };
}

describe('random logs with errors', () => {
  it('have no change in 19 of 20 runs', async () => {
    const changed = [];
    for (const seed of SEEDS) {
      const { changes, episodes, steady } = await answerFor(randomLogs(seed));
      expect(steady?.length).toBeGreaterThanOrEqual(2);
      if (changes || episodes) changed.push(changes);
    }
    expect(changed.length, JSON.stringify(changed)).toBeLessThanOrEqual(1);
  });

  it.each(SEEDS)('show a planted burst, seed %i', async (seed) => {
    const at = 100 + 50 * seed;
    const [first] = (await answerFor(randomLogs(seed, at))).episodes ?? [];
    expect(first?.summary).toContain('declined');
    expect(Math.abs(Date.parse(first?.start ?? '') - atSecond(at))).toBeLessThan(10_000);
  });
});
