import { groupBy } from '../../statistics/group-by.ts';
import { byTime, type Case, factsOf, type Observation, observationsOf } from '../case.ts';

const ENDS = ['process-stopping', 'panic'];
const LEAST_MS = 3_000;
const SURPRISING = 1.5;

/**
 * Dates the restarts that a node's console tells of without any time by the silences of its other log, where there are as
 * many of the one as of the other: an end at the beginning of each, a start at its end. Application servers write so.
 */
export function withConsoleTimes(input: Case): Case {
  const moved = new Map<Observation, Observation[]>();
  const told = observationsOf(input, [...ENDS, 'process-started']);
  for (const own of groupBy(told, ({ file }) => file).values()) {
    const [first] = own;
    if (
      first === undefined ||
      !own.every(({ untimed, previous }) => untimed && previous?.timeMs === undefined)
    )
      continue;
    const restarts = restartsIn(own);
    const silences = factsOf(input, 'silence')
      .filter(({ node, after }) => node === first.observer && after !== undefined)
      .filter(({ gapMs, surprise }) => gapMs >= LEAST_MS && surprise >= SURPRISING)
      .sort((a, b) => a.startMs - b.startMs);
    // After its last restart it may have had nothing to do yet.
    const isIdle = (input.activity.get(first.observer)?.lastMs ?? input.endMs) <= input.endMs - LEAST_MS;
    const undated = isIdle && silences.length > 0 ? restarts.slice(silences.length) : [];
    if (undated.length > 1 || silences.length + undated.length !== restarts.length) continue;
    for (const seen of undated.flat()) moved.set(seen, []);
    for (const [i, { startMs, endMs, before }] of silences.entries())
      for (const [at, seen] of (restarts[i] ?? []).entries()) {
        // Each worker tells of the same end.
        const ofEnd = at === 0 ? [{ ...seen, timeMs: startMs, previous: before }] : [];
        moved.set(seen, ENDS.includes(seen.signal) ? ofEnd : [{ ...seen, timeMs: endMs }]);
      }
  }
  if (moved.size === 0) return input;
  return {
    ...input,
    observations: input.observations.flatMap((seen) => moved.get(seen) ?? seen).sort(byTime),
  };
}

/** Each run of words of an end with the banner that follows it. */
function restartsIn(told: readonly Observation[]): Observation[][] {
  const restarts: Observation[][] = [];
  let ends: Observation[] = [];
  for (const seen of told.toSorted((a, b) => a.position - b.position)) {
    if (ENDS.includes(seen.signal)) ends.push(seen);
    else if (ends.length > 0) {
      restarts.push([...ends, seen]);
      ends = [];
    }
  }
  return restarts;
}
