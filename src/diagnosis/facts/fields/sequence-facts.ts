import { sumBy } from '../../../common/counting.ts';
import { median } from '../../../common/statistics/quantile.ts';
import type { Excerpt } from '../excerpt.ts';
import type { OutOfOrderFact, SequenceHoleFact } from '../fact.ts';
import { groupEpisodes } from '../time-bins.ts';
import type { LateArrival, Sequence } from './sequence.ts';

const MIN_VALUES = 30;
const MIN_LATE = 5;
/** The share of an episode's values that must be late. */
const MIN_LATE_SHARE = 0.1;
/** Adjacent values swap whenever two are processed concurrently. */
const MIN_PLACES = 2;
/** The share of late values that must fall into episodes. If they are scattered, the order is not meaningful. */
const MIN_IN_EPISODES = 0.7;
const MAX_EPISODES = 4;

/** Finds episodes of reordering in a sequence that is normally in order. */
export function findLateArrivals(
  stream: string,
  templateId: number,
  field: string,
  sequence: Sequence,
): OutOfOrderFact[] {
  const { late } = sequence;
  if (sequence.isUnusable || sequence.count < MIN_VALUES || late.length < MIN_LATE) return [];
  const facts: OutOfOrderFact[] = [];
  let inEpisodes = 0;
  for (const episode of groupEpisodes(late, ({ timeMs }) => timeMs)) {
    const fact = reordering(episode);
    if (fact === undefined) continue;
    inEpisodes += episode.length;
    facts.push({ kind: 'out-of-order', stream, templateId, field, ...fact });
  }
  const elsewhere = sequence.count - sumBy(facts, (fact) => fact.among);
  if (inEpisodes < late.length * MIN_IN_EPISODES || elsewhere < MIN_VALUES / 2) return [];
  return facts.sort((a, b) => b.late - a.late).slice(0, MAX_EPISODES);
}

function reordering(
  episode: readonly LateArrival[],
): Pick<OutOfOrderFact, 'startMs' | 'endMs' | 'excerpts' | 'late' | 'among' | 'places'> | undefined {
  const first = episode[0];
  const last = episode.at(-1);
  if (first === undefined || last === undefined || episode.length < MIN_LATE) return undefined;
  const among = Math.max(episode.length, last.passedBy - Math.min(first.value, first.passedBy) + 1);
  const places = median(episode.map(({ value, passedBy }) => passedBy - value));
  if (places < MIN_PLACES || episode.length < among * MIN_LATE_SHARE) return undefined;
  return {
    startMs: first.timeMs,
    endMs: last.timeMs,
    excerpts: episode
      .slice(0, 8)
      .map(({ excerpt, value, passedBy }) => ({ ...excerpt, note: { kind: 'overtaken', value, passedBy } })),
    late: episode.length,
    among,
    places,
  };
}

/** If holes span more than this share of a sequence, it has several writers or skips values by design. */
const MAX_HOLEY = 0.75;
const MIN_HOLES = 2;
const MIN_DENSITY = 0.6;

/** Finds episodes of missing values in an otherwise contiguous sequence, across all templates that log it. */
export function findSequenceHoles(
  stream: string,
  templateId: number,
  field: string,
  sequence: Sequence,
): SequenceHoleFact[] {
  if (sequence.isUnusable || sequence.count < MIN_VALUES) return [];
  const { holes, density } = sequence.holes();
  if (density < MIN_DENSITY) return [];
  const facts: SequenceHoleFact[] = [];
  let within = 0;
  for (const episode of groupEpisodes(holes, (hole) => hole.toMs)) {
    const first = episode[0];
    const last = episode.at(-1);
    if (first === undefined || last === undefined || episode.length < MIN_HOLES) continue;
    let missing = 0;
    for (const hole of episode) missing += hole.to - hole.from + 1;
    const excerpts = episode
      .flatMap(({ after, from, to }): Excerpt[] =>
        after ? [{ ...after, note: { kind: 'after-hole', from, to } }] : [],
      )
      .slice(0, 8);
    const shared = {
      startMs: Math.min(first.fromMs, first.toMs),
      endMs: last.toMs,
      excerpts,
      field,
      missing,
      received: sequence.count,
    };
    facts.push({ kind: 'sequence-hole', stream, templateId, ...shared });
    within += last.to - first.from + 1;
  }
  if (within > (sequence.count / density) * MAX_HOLEY) return [];
  return facts.slice(0, MAX_EPISODES);
}
