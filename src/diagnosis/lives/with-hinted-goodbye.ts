import { isProblem } from '../../logs/is-problem.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsAbout, observationsBy, observationsOf } from '../case.ts';
import { UNREACHABLE, WAITED_OR_UNROUTED } from '../signal-groups.ts';
import type { Span } from '../span.ts';
import { FEW_WORDS, isBareGoodbye, lastWordsOf } from './is-bare-goodbye.ts';
import type { Life } from './lives.ts';

const MOMENT_MS = 2_000;

/** A life as one that ended in order, where its last records take leave in unknown words. */
export function withHintedGoodbye(input: Case, life: Life, next: Life | undefined): Life {
  const { node, ending, endMs } = life;
  if (ending !== 'unclean' && ending !== 'running') return life;
  const isLostThen = observationsAbout(input, node).some(
    ({ signal, timeMs }) => UNREACHABLE.includes(signal) && Math.abs(timeMs - endMs) <= MOMENT_MS,
  );
  // Of a whole cluster that is stopped nobody loses the last; that it starts again shows that it had ended.
  const hasEnded = isLostThen || next !== undefined;
  // A thread's goodbye may happen to be the last line of a process that is killed some time later.
  const endedThen = isLostThen || (next !== undefined && next.startMs - endMs <= WINDING_MS);
  const isOrderly =
    (endedThen && isLastWordGoodbye(input, life, next)) || (hasEnded && woundDown(input, life));
  return isOrderly ? { ...life, ending: 'orderly' } : life;
}

/** Whether its last record is hardly more than a word of goodbye, and no everyday talk. */
function isLastWordGoodbye(input: Case, { lastLine }: Life, next: Life | undefined): boolean {
  return lastLine !== undefined && next?.startBy?.before === 'rare' && isBareGoodbye(input, lastLine);
}

/** Whether some records of stopping are those of a whole process: of several parts, or of none at all, as `shutting down` and then `stopped`. */
function areOfWhole(stops: readonly Observation[]): boolean {
  const bare = stops.filter((seen) => lastWordsOf(seen).length < FEW_WORDS);
  return new Set(stops.map(kindOf)).size >= PARTS || new Set(bare.map(kindOf)).size > 1;
}

const PARTS = 3;
const WINDING_MS = 5_000;
const CALM_MS = 10_000;

/**
 * Whether it stopped its parts one after the other, as never before, and was told to or had not complained: a process that
 * is killed has no time for that, and one that gives up says why.
 */
function woundDown(input: Case, { node, startMs, endMs }: Life): boolean {
  const own = (input.unworded?.() ?? []).filter(
    ({ observer, timeMs }) => observer === node && timeMs >= startMs && timeMs <= endMs,
  );
  const stops = own.filter(({ signal }) => signal === 'process-stopping');
  const usual = new Set(stops.filter(({ timeMs }) => timeMs < endMs - WINDING_MS).map(kindOf));
  const last = stops.filter((seen) => !usual.has(kindOf(seen)));
  const [first] = last;
  if (first === undefined) return false;
  const wasTold = own.some(
    ({ signal, timeMs }) =>
      signal === 'planned-maintenance' && timeMs >= first.timeMs - MOMENT_MS && timeMs <= first.timeMs,
  );
  // A member that is cut off tells itself to stop.
  const before = { observer: node, fromMs: first.timeMs - 3 * CALM_MS, toMs: first.timeMs };
  if (wasTold && observationsOf(input, [...WAITED_OR_UNROUTED, 'quorum-lost'], before).length === 0)
    return true;
  if (!areOfWhole(last)) return false;
  // Some write all that they have to say as warnings, their goodbye too.
  return ![...own, ...observationsBy(input, node)].some(
    ({ level, timeMs }) =>
      isProblem(level) && level !== first.level && timeMs >= first.timeMs - CALM_MS && timeMs <= first.timeMs,
  );
}

/** Whether a node stops as a whole in a time, in unknown words. */
export function windsDownIn(input: Case, observer: Node, span: Span): boolean {
  const unworded = { observations: input.unworded?.() ?? [] };
  return areOfWhole(observationsOf(unworded, ['process-stopping'], { observer, ...span }));
}

const kindOf = ({ templateId }: Observation): number => templateId;
