import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { CLOSED, UNREACHABLE } from '../signal-groups.ts';
import { episodesOf } from '../stated-fault.ts';
import type { Life } from './lives.ts';
import { mayOpenWithStart, wasRunning } from './openings.ts';
import { recoversAt } from './recovers-at.ts';

const AT_MOST_MS = 300_000;
/** Times to the second put a start before the loss that it follows. */
const COARSE_MS = 1_000;
const ONE_ABSENCE_MS = 45_000;

/**
 * When a process ended whose log opens with its next start, in a system that had been running: logs that are fetched by time
 * hold nothing earlier of a quiet one. Others tell when, though they may know it only by an address, or not say whom they lost.
 * @param life the first that its log tells of
 */
export function goneBeforeItsLog(input: Case, { node, startBy }: Life, firstMs: number): number | undefined {
  if (startBy === undefined) return undefined;
  const isUnclean = recoversAt(input, node, startBy.timeMs);
  const absence = episodesOf(lossesOf(input, node, firstMs, isUnclean), ONE_ABSENCE_MS).at(-1) ?? [];
  const [first] = absence;
  // A banner without a time may be far older than the first record.
  if (first === undefined || (startBy.untimed && !absence.some(({ signal }) => CLOSED.includes(signal))))
    return undefined;
  // A new member is called, too, before it listens.
  const isNew = observationsOf(input, ['member-joined'], { fromMs: firstMs - AT_MOST_MS }).some(
    ({ subjects, timeMs }) => subjects.includes(node) && timeMs < firstMs,
  );
  const hadRun = wasRunning(input, Math.min(firstMs, first.timeMs + 1))
    ? isUnclean || hadIt(input, absence)
    : isUnclean &&
      input.nodes.some((other) => other.cluster === node.cluster && !mayOpenWithStart(input, other));
  return hadRun && !isNew ? Math.min(first.timeMs, firstMs - 1) : undefined;
}

/** What tells of its absence: by its name if anything does, in whatever words; else what may be of it. */
function lossesOf(input: Case, node: Node, firstMs: number, isUnclean: boolean): Observation[] {
  const isBefore = ({ untimed, observer, signal, timeMs }: Observation): boolean =>
    !untimed &&
    observer !== node &&
    timeMs < firstMs + (isUnclean && CLOSED.includes(signal) ? COARSE_MS : 0);
  const since = { fromMs: firstMs - AT_MOST_MS };
  const worded = observationsOf(input, UNREACHABLE, since);
  const hinted = observationsOf({ observations: input.unworded?.() ?? [] }, UNREACHABLE, since);
  const nameless = worded.filter(({ signal, subjects }) => subjects.length === 0 && CLOSED.includes(signal));
  const endsWithStart = Math.abs((nameless.at(-1)?.timeMs ?? 0) - firstMs) <= AT_WORK_MS;
  const isOfStranger = ({ observer, subjects }: Observation): boolean =>
    subjects.length > 0 &&
    subjects.every(({ streams }) => streams.length === 0) &&
    (isUnclean || observer.cluster === node.cluster);
  const surestFirst = [
    ...[worded, hinted].map((told) => told.filter(({ subjects }) => subjects.includes(node))),
    worded.filter(isOfStranger),
    isUnclean || endsWithStart ? nameless : [],
  ];
  return surestFirst.map((told) => told.filter(isBefore)).find(({ length }) => length > 0) ?? [];
}

const AT_WORK_MS = 3_000;
const SLOW_START_MS = 15_000;

/** Whether those who miss a node had been at work with it, or wait longer than it takes to come up with them. */
function hadIt({ startMs }: Case, absence: readonly Observation[]): boolean {
  return (
    absence.some(
      ({ signal, timeMs }) => signal === 'connection-reset' || timeMs - startMs >= SLOW_START_MS,
    ) || (absence[0]?.timeMs ?? startMs) - startMs >= AT_WORK_MS
  );
}
