/** The faults that can be tried at some points, the likeliest first. */

import { partitionPoint } from '#common/binary-search';
import { maxBy, memoizeWeakly } from '#common/collections';
import type { Action } from '#common/fault';
import type { Event } from '../events/event.ts';
import type { Variant } from '../faults/action.ts';
import { ACTIONS, hitsProcess } from '../faults/actions.ts';
import type { PlannedFault } from '../faults/firing.ts';
import { canMatch } from '../faults/matcher.ts';
import type { Point } from './point.ts';

/** More than any weight, since nothing can pass what comes before all else. */
const SET_UP_PENALTY = 3;

export interface Candidate {
  readonly point: Point;
  readonly fault: PlannedFault;
}

/** One candidate, or two that are tried together. */
export type Attempt = readonly Candidate[];

export interface Planning {
  /** Whether a fault can hit the process of this name. */
  isTarget(name: string, action: Action): boolean;
  /** From 0 to 1. */
  random(): number;
}

/** Of some events, those that count for each fault's `nth`. */
const countedAmong = memoizeWeakly((_matches: readonly Event[]) => new Map<string, Event[]>());

/** The fault that fires at a point. */
export function faultAt(
  point: Point,
  effect: Pick<PlannedFault, 'action' | 'ms'>,
  variant: Variant,
  isTarget: Planning['isTarget'],
): PlannedFault {
  const aim = { ...effect, ...point.selector };
  const { nth = countOf(point, aim, variant, isTarget) } = point.event;
  return { ...aim, ...(nth > 1 && { nth }), ...variant };
}

function countOf(point: Point, aim: PlannedFault, variant: Variant, isTarget: Planning['isTarget']): number {
  const [counts, matches] = [{ ...aim, ...variant }, point.matches()];
  const counted = countedAmong(matches).getOrInsertComputed(
    JSON.stringify([aim.action, point.selector, variant]),
    () => matches.filter((event) => canMatch(counts, event, (name) => isTarget(name, aim.action))),
  );
  return partitionPoint(counted.length, (i) => (counted[i]?.number ?? 0) <= point.event.number);
}

/** @param ms the duration of a delay */
export function candidatesOf(
  points: readonly Point[],
  actions: readonly Action[],
  ms: number | undefined,
  { isTarget, random }: Planning,
): Candidate[] {
  return points
    .flatMap((point) =>
      actions.flatMap((action) =>
        ACTIONS[action].search.variantsAt(point.place).map((variant) => {
          // A reply that is lost matters most after a write, and one that is late or the last of its connection after a read.
          const ofReply =
            ACTIONS[action].isHarmful && !variant.after ? point.weight - 0.5 : point.replyWeight;
          const score =
            (variant.reply ? ofReply : point.weight) -
            Math.log2(point.rank + 1) / 2 -
            SET_UP_PENALTY * (Number(point.isSetUp) + 2 * Number(point.isOutsideTests)) +
            random() / 2;
          return { point, fault: faultAt(point, { action, ...(ms && { ms }) }, variant, isTarget), score };
        }),
      ),
    )
    .sort((a, b) => b.score - a.score);
}

/**
 * A second fault matters while the system still makes up for the first. So it is the next one that the first does not
 * hold up, since another process sends its message, and if possible it hits the first one's sender.
 */
export function withPartners(firsts: readonly Candidate[], seconds: readonly Candidate[]): Attempt[] {
  const inOrder = seconds
    .filter(({ point }) => point.weight >= 0)
    .sort((a, b) => a.point.event.number - b.point.event.number);
  return firsts.flatMap((first) => {
    const { number, from } = first.point.event;
    const second = maxBy(
      inOrder.filter(({ point }) => point.event.number > number),
      ({ point: { event }, fault }) => {
        const victim = hitsProcess(fault.action) ? (fault.target ?? event.from) : event.to;
        return 2 * Number(event.from !== from) + Number(victim === from);
      },
    );
    return second ? [[first, second]] : [];
  });
}
