import { sum } from '../../../common/counting.ts';
import type { Period } from '../../../common/interval.ts';
import { median } from '../../../common/statistics/quantile.ts';
import { MAX_BACKOFF_MS, MIN_OUTAGE_MS, QUIET_GAP_MS, SETTLE_MS } from '../../read/time-scales.ts';
import { type ClusterEvidence, placeOf } from '../nodes/evidence.ts';
import type { Observation } from './observation.ts';

/** Observations of one problem, in time order. Never empty. */
export type Spell = readonly [Observation, ...Observation[]];

/** In a sampled spell, a gap may be this multiple of the longest so far, because sampling keeps doubling the gaps. */
const SAMPLED_GAP_FACTOR = 3;
/** A backoff repeats or doubles its wait, within this share of jitter, at least this many times. */
const BACKOFF = { factors: [1, 2], jitter: 0.25, attempts: 4 };
/** The fewest records from which a rate is estimated. */
const MIN_RECORDS_FOR_RATE = 5;

/**
 * Splits observations, given in time order, at quiet gaps. The steady ones form one last spell, and the attempts of a
 * slow retry loop stay together.
 */
export function spellsOf(observations: readonly Observation[], gapMs = QUIET_GAP_MS): Spell[] {
  const fresh = observations.filter(({ isSteady }) => !isSteady);
  const [noise, ...moreNoise] = observations.filter(({ isSteady }) => isSteady);
  const spells = joinBackoff(splitAtGaps(fresh, gapMs));
  return noise === undefined ? spells : [...spells, [noise, ...moreNoise]];
}

/** From `lines` on, lines are taken as random arrivals. A gap ends their spell if it is less likely than `chance`. */
const RANDOM = { lines: 20, chance: 0.05 };

/**
 * Returns the longest gap to expect among random arrivals, before an observation that stands for `weight` lines. It is 0
 * if the lines are few, or their median gap is more than half of `gapMs`.
 */
function chanceGap(observations: readonly Observation[], gapMs: number): (weight: number) => number {
  const count = observations.length < MIN_RECORDS_FOR_RATE ? 0 : lineCount(observations);
  if (count < RANDOM.lines) return () => 0;
  const stepMs = median(
    observations.slice(1).map(({ timeMs, weight }, i) => (timeMs - (observations[i]?.timeMs ?? 0)) / weight),
  );
  // Random pauses are exponential, so their mean is their median over ln 2.
  const meanMs = 2 * stepMs <= gapMs ? stepMs / Math.LN2 : 0;
  const pauses = Math.log(count / RANDOM.chance);
  return (weight) => meanMs * (pauses + SAMPLED_GAP_FACTOR * (weight - 1));
}

function splitAtGaps(observations: readonly Observation[], gapMs: number): Spell[] {
  const spells: [Observation, ...Observation[]][] = [];
  let previousMs = -Infinity;
  let longestMs = 0;
  const chanceGapMs = chanceGap(observations, gapMs);
  for (const observation of observations) {
    const sinceMs = observation.timeMs - previousMs;
    const sampledGapMs = Math.min(gapMs * observation.weight, longestMs * SAMPLED_GAP_FACTOR);
    const continues = sinceMs <= Math.max(gapMs, sampledGapMs, chanceGapMs(observation.weight));
    if (continues) spells.at(-1)?.push(observation);
    else spells.push([observation]);
    longestMs = continues ? Math.max(longestMs, sinceMs) : 0;
    previousMs = observation.timeMs;
  }
  return spells;
}

function joinBackoff(spells: readonly Spell[]): Spell[] {
  const joined: Spell[] = [];
  for (let first = 0; first < spells.length; ) {
    let last = first;
    while (isNextAttempt(last > first ? spells[last - 1] : undefined, spells[last], spells[last + 1])) last++;
    if (last - first + 1 < BACKOFF.attempts) last = first;
    const [head, ...rest] = spells.slice(first, last + 1).flat();
    if (head) joined.push([head, ...rest]);
    first = last + 1;
  }
  return joined;
}

function isNextAttempt(previous?: Spell, current?: Spell, next?: Spell): boolean {
  if (current === undefined || next === undefined) return false;
  const waitMs = next[0].timeMs - lastOf(current).timeMs;
  const previousWaitMs = previous ? current[0].timeMs - lastOf(previous).timeMs : waitMs;
  const keyOf = ({ observer, templateId, subjects }: Observation): string =>
    `${observer.name} ${templateId} ${subjects[0]?.name}`;
  const keys = new Set(current.map(keyOf));
  return (
    durationOf(next) <= MIN_OUTAGE_MS &&
    waitMs <= MAX_BACKOFF_MS &&
    BACKOFF.factors.some((factor) => Math.abs(waitMs / (previousWaitMs * factor) - 1) <= BACKOFF.jitter) &&
    next.some((observation) => keys.has(keyOf(observation)))
  );
}

/** The last observation of a spell. */
export function lastOf(spell: Spell): Observation {
  return spell.at(-1) ?? spell[0];
}

/** The time from the first observation of a spell to the last. */
export function durationOf(spell: Spell): number {
  return lastOf(spell).timeMs - spell[0].timeMs;
}

/** The time range of a spell as an observation filter, widened by `slackMs` at both ends. */
export function rangeOf(spell: Spell, slackMs = 0): { fromMs: number; toMs: number } {
  return { fromMs: spell[0].timeMs - slackMs, toMs: lastOf(spell).timeMs + slackMs };
}

/** How many lines some observations stand for. A line with several signals counts once, a sampled one by its weight. */
export function lineCount(observations: readonly Observation[]): number {
  const weights = new Map(observations.map((line) => [placeOf(line), line.weight]));
  return Math.round(sum([...weights.values()]));
}

/** Whether `lineCount` is an estimate, because some observations stand for several lines. */
export function isEstimated(observations: readonly Observation[]): boolean {
  return observations.some(({ weight }) => weight !== 1);
}

/** The time of the last of some records. Undefined if the logs end too soon after it to know that it was the last. */
export function endOf(
  { endMs }: Pick<ClusterEvidence, 'endMs'>,
  records: readonly { timeMs: number }[],
  quietMs = SETTLE_MS,
): number | undefined {
  const times = records.map(({ timeMs }) => timeMs);
  const [firstMs] = times;
  const lastMs = times.at(-1);
  if (firstMs === undefined || lastMs === undefined) return undefined;
  let neededMs = quietMs;
  if (times.length >= MIN_RECORDS_FOR_RATE && lastMs - firstMs >= MIN_OUTAGE_MS) {
    // With a known rate, the problem is over once the next record is clearly overdue.
    const stepMs = times.reduce((most, timeMs, i) => Math.max(most, timeMs - (times[i - 1] ?? timeMs)), 0);
    neededMs = stepMs > quietMs ? 1.5 * stepMs : Math.min(quietMs, MIN_OUTAGE_MS + 3 * stepMs);
  }
  return endMs - lastMs > neededMs ? lastMs : undefined;
}

/** From the first observation of a spell to the last. */
export function periodOf(spell: Spell): Period {
  return { startMs: spell[0].timeMs, endMs: lastOf(spell).timeMs };
}
