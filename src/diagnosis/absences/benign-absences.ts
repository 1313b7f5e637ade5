import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { CLOCKS_APART_MS } from '../clocks/clocks-apart.ts';
import type { Life } from '../lives/lives.ts';
import { BACK } from '../signal-groups.ts';
import type { Span } from '../span.ts';

const SETTLING_MS = 12_000;

/** Times when a node was away or not yet serving in an orderly way: before its first start, in planned restarts, after a stop. */
export function benignAbsences(
  input: Pick<Case, 'observations'>,
  lives: readonly Life[],
  endMs: number,
): Span[] {
  const absences: Span[] = [];
  lives.forEach((life, i) => {
    const settledMs = Math.max(life.readyMs ?? life.startMs, life.startMs) + SETTLING_MS;
    if (i === 0 && life.startBy) absences.push({ fromMs: Number.NEGATIVE_INFINITY, toMs: settledMs });
    if (life.ending !== 'orderly' || (life.endBy && isDrivenToStop(input, life.endBy))) return;
    const next = lives[i + 1];
    const nextSettledMs = next
      ? Math.max(next.readyMs ?? next.startMs, next.startMs) + SETTLING_MS
      : endMs + 1;
    absences.push({ fromMs: (life.endBy?.timeMs ?? life.endMs) - CLOCKS_APART_MS, toMs: nextSettledMs });
  });
  return absences;
}

const LAST_WORDS_MS = 1_000;
const AWAY_MS = 3_000;

/** A goodbye and a silence within what seems one life: where a log lacks its first start, the words of the next may be unknown. */
export function silentAfterGoodbye(input: Case, life: Life | undefined): Span[] {
  if (life === undefined || life.startBy !== undefined) return [];
  return observationsOf(input, ['process-stopping'], { observer: life.node, toMs: life.endMs }).flatMap(
    (stop) => {
      const backMs = input.activity.get(life.node)?.firstAfter(stop.timeMs + LAST_WORDS_MS) ?? 0;
      if (stop.subjects.length > 0 || backMs - stop.timeMs < AWAY_MS || isDrivenToStop(input, stop))
        return [];
      return { fromMs: stop.timeMs - CLOCKS_APART_MS, toMs: backMs + SETTLING_MS };
    },
  );
}

const OWN_TROUBLE = ['no-route', 'no-space', 'out-of-memory', 'disk-error', 'data-corruption'];
const LOSSES = [
  'peer-unreachable',
  'connection-timeout',
  'quorum-lost',
  'partition-detected',
  'leader-stepped-down',
];
const IN_TURN_MS = 30_000;

/** What no stop brings about by itself, so that it counts however shortly before one. */
const GIVES_UP = ['quorum-lost', 'partition-detected', 'connection-timeout'];

/**
 * A process that stops itself because it is in trouble was not stopped in an orderly way by a person. When a whole cluster is
 * stopped, the later ones miss the earlier: that is no trouble where the first had none.
 */
function isDrivenToStop(input: Pick<Case, 'observations'>, stop: Observation): boolean {
  const trouble = troubleBefore(input, stop);
  if (trouble.length === 0 || missesOneForLong(input, trouble)) return false;
  const earlier = observationsOf(input, ['process-stopping'], {
    fromMs: stop.timeMs - IN_TURN_MS,
    toMs: stop.timeMs,
  }).filter(({ observer }) => observer !== stop.observer);
  const [first] = earlier;
  if (first === undefined || troubleBefore(input, first).length > 0) return true;
  return trouble.some(
    ({ signal, subjects }) =>
      OWN_TROUBLE.includes(signal) ||
      !earlier.some(({ observer }) =>
        subjects.length > 0 ? subjects.includes(observer) : observer.cluster === stop.observer.cluster,
      ),
  );
}

const KNOWN_FOR_MS = 15_000;

/** Whether all its trouble is one other node that it has long been missing: that drives nobody to stop, but people to restart. */
function missesOneForLong(input: Pick<Case, 'observations'>, trouble: readonly Observation[]): boolean {
  const [first] = trouble;
  const away = first?.subjects[0];
  if (first === undefined || away === undefined) return false;
  const since = { observer: first.observer, fromMs: first.timeMs - 4 * KNOWN_FOR_MS, toMs: first.timeMs };
  const told = observationsOf(input, ['peer-unreachable', 'heartbeat-late', ...BACK], since).filter(
    ({ subjects }) => subjects[0] === away,
  );
  const heardMs = told.findLast(({ signal }) => signal !== 'peer-unreachable')?.timeMs ?? 0;
  return (
    trouble.every(({ signal, subjects }) => signal === 'peer-unreachable' && subjects[0] === away) &&
    told.some(({ timeMs }) => timeMs > heardMs && timeMs <= first.timeMs - KNOWN_FOR_MS)
  );
}

function troubleBefore(
  input: Pick<Case, 'observations'>,
  { observer, timeMs, file, position }: Observation,
): Observation[] {
  return observationsOf(input, [...OWN_TROUBLE, ...LOSSES], {
    observer,
    fromMs: timeMs - 5_000,
    toMs: timeMs,
  }).filter(
    (seen) =>
      seen.timeMs <= timeMs - 50 ||
      (GIVES_UP.includes(seen.signal) && (seen.file !== file || seen.position <= position)),
  );
}

/**
 * The same for a node whose records bear no times: where each new start in its log comes after a farewell, it was only
 * ever away because somebody stopped it, whenever that was.
 */
export function benignWithoutTimes(input: Pick<Case, 'observations'>, node: Node): Span[] {
  const turns = observationsOf(input, ['process-started', 'process-stopping'], { observer: node }).sort(
    (a, b) => (a.file === b.file ? a.position - b.position : a.file < b.file ? -1 : 1),
  );
  const stops = turns.filter(({ signal }) => signal === 'process-stopping');
  const unexplained = turns.filter(
    ({ signal, file }, i) =>
      signal === 'process-started' && turns[i - 1]?.signal === signal && turns[i - 1]?.file === file,
  );
  if (stops.length === 0 || unexplained.length > 0) return [];
  return [{ fromMs: Number.NEGATIVE_INFINITY, toMs: Number.POSITIVE_INFINITY }];
}
