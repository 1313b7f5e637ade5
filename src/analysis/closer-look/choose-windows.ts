import { type ClusterEvidence, factsOf } from '../../evidence/evidence.ts';
import { ObservationIndex } from '../../evidence/observation.ts';
import type { Activity } from '../../facts/activity.ts';
import type { Fact } from '../../facts/fact.ts';
import type { FactCollector } from '../../facts/fact-collector.ts';
import { isGaugeName } from '../../facts/fields/names.ts';
import type { Excursion } from '../../facts/fields/series.ts';
import { quantile } from '../../statistics/quantile.ts';
import { overlap, type Window } from './time-index.ts';

/** Of a shorter log the first pass has kept enough. */
const LONG_MS = 20 * 60_000;
/** Calm to compare with. */
const BEFORE_MS = 120_000;
const AFTER_MS = 60_000;
/** What lasts for such a part of the logs shows in a sample. */
const LASTING = 0.1;
const MAX_WINDOWS = 6;
/** Records that are read again, in all. */
const MAX_RECORDS = 150_000;

/** Facts that rest on a sample of the ids: a few of them stand for many. */
const OF_IDS: ReadonlySet<Fact['kind']> = new Set([
  'duplicate',
  'missing-answer',
  'late-transfer',
  'queue',
  'shared-id',
]);
/** What ends a growth. */
const USED_UP = ['out-of-memory', 'oom-killed'];
/** A fact or a word weighs as a dozen values of four times the usual. */
const TOLD = 24;

/** The minutes of long logs that are worth reading again; they do not overlap. */
export function chooseWindows(input: ClusterEvidence, collectors: readonly FactCollector[]): Window[] {
  const spanMs = input.endMs - input.startMs;
  if (spanMs < LONG_MS) return [];
  const cues: Excursion[] = [
    ...collectors.flatMap(excursionsOf),
    ...collectors.flatMap(({ activity }) => surgesOf(activity)),
    ...input.facts.flatMap(({ kind, startMs, endMs }) =>
      OF_IDS.has(kind) ? { startMs, endMs, weight: TOLD } : [],
    ),
    ...(collectors.some(hasGapsInIds) ? lullsOf(input) : []),
    ...new ObservationIndex(input.observations)
      .find(USED_UP)
      .slice(0, MAX_WINDOWS)
      .map(({ timeMs }) => ({ startMs: timeMs, endMs: timeMs, weight: TOLD })),
  ];
  const recordsIn = ({ fromMs, toMs }: Window): number =>
    collectors.reduce((sum, { activity }) => sum + activity.countBetween(fromMs, toMs), 0);
  let windows: Window[] = [];
  for (const { startMs, endMs } of cues.sort((a, b) => b.weight - a.weight)) {
    const lastedMs = endMs - startMs;
    if (lastedMs > spanMs * LASTING) continue;
    const more = withWindow(windows, { fromMs: startMs - BEFORE_MS - lastedMs, toMs: endMs + AFTER_MS });
    if (more.length <= MAX_WINDOWS && more.reduce((sum, each) => sum + recordsIn(each), 0) <= MAX_RECORDS)
      windows = more;
  }
  return windows;
}

function withWindow(windows: readonly Window[], added: Window): Window[] {
  const joined = [added, ...windows.filter((window) => overlap(window, added))];
  return [
    ...windows.filter((window) => !joined.includes(window)),
    {
      fromMs: Math.min(...joined.map(({ fromMs }) => fromMs)),
      toMs: Math.max(...joined.map(({ toMs }) => toMs)),
    },
  ];
}

function hasGapsInIds({ templates }: FactCollector): boolean {
  return [...templates.values()].some(({ columns }) => columns?.columns.some(({ ids }) => ids?.sampled));
}

/** So many records are lacking in a lull in which a queue may have grown. */
const LACKING = 200;

/** Times in which a busy node did nothing or little: only all ids tell whether its work piled up. */
function lullsOf(input: ClusterEvidence): Excursion[] {
  return [...factsOf(input, 'silence'), ...factsOf(input, 'rate-drop')].flatMap(
    ({ startMs, endMs, expected }) => (expected >= LACKING ? { startMs, endMs, weight: TOLD / 2 } : []),
  );
}

/** Of durations, and of what can be used up. */
function excursionsOf({ templates }: FactCollector): Excursion[] {
  return [...templates.values()]
    .flatMap((kind) => kind.columns?.columns ?? [])
    .filter(({ role, name }) => role === 'duration' || (role === 'number' && isGaugeName(name)))
    .flatMap(({ series }) => series?.excursions.all() ?? []);
}

const STRETCH_MS = 10_000;
const MAX_STRETCHES = 10_000;
const TIMES_BUSIEST = 1.5;
const LEAST_RECORDS = 10;

/** Stretches in which a node that is always at work does far more of it than in its busy ones; complaints are no work. */
function surgesOf(activity: Activity): Excursion[] {
  const { firstMs = 0, lastMs = 0 } = activity;
  const stepMs = Math.max(STRETCH_MS, (lastMs - firstMs) / MAX_STRETCHES);
  const beginMs = firstMs + BEFORE_MS;
  const counts: number[] = [];
  for (let ms = beginMs; ms < lastMs; ms += stepMs)
    counts.push(activity.countBetween(ms, ms + stepMs) - activity.problemsBetween(ms, ms + stepMs));
  if (!(quantile(counts, 0.25) >= LEAST_RECORDS)) return [];
  const busy = quantile(counts, 0.95);
  return counts.flatMap((count, i) => {
    const startMs = beginMs + i * stepMs;
    return count > busy * TIMES_BUSIEST
      ? { startMs, endMs: startMs + stepMs, weight: Math.log2(count / busy) }
      : [];
  });
}
