/**
 * Turns points into candidates, and ranks them. A point is an event of the fault-free runs at which a fault can fire
 * (see point.ts). A candidate is one fault aimed at one point, such as a hold of a request or of its reply.
 */

import { partitionPoint } from '#common/binary-search';
import { maxBy, memoizeWeakly } from '#common/collections';
import type { Action } from '#common/fault';
import type { Event } from '../events/event.ts';
import type { Variant } from '../faults/action.ts';
import { ACTIONS, hitsProcess } from '../faults/actions.ts';
import type { PlannedFault } from '../faults/firing.ts';
import { canMatch } from '../faults/matcher.ts';
import type { Point } from './point.ts';

/**
 * Lowers the score of a point in the scenario's set-up, where no other message can overtake it. 3 is the highest
 * weight.
 */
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

/** Caches, for a list of matching events, the events that count toward each fault's `nth`. */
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
          // A lost reply matters most after a write. A late reply, or a cut after the reply, matters most after a read.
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
 * Pairs each of `firsts` with a later fault of `seconds`, to hit the system while it recovers from the first fault. The
 * best partner is at a message of another process, which the first fault does not block, and hits the sender of the
 * first fault's message.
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
