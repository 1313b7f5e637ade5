import { median } from '../../statistics/quantile.ts';
import type { SharedMoment } from '../case.ts';

/** How far the clock of one node is ahead of another's all the time, and the events that show it. */
export interface ClockDifference {
  aheadMs: number;
  moments: SharedMoment[];
}

/** Two nodes tell one event within so long; clocks that show whole seconds, within one. */
const AT_ONCE_MS = 100;
const SECOND_MS = 1_000;
/** A difference of less than so many such times is none. */
const LEAST_STEPS = 4;
/** Records nearer to each other are of one event. */
const ONE_EVENT_MS = 2_000;
/** So many events more must speak for a difference than for any other. */
const LEAD = 2;

/**
 * The difference of two clocks by events that both nodes tell, as receivers of one broadcast compare theirs (Elson, Girod
 * and Estrin, Fine-grained network time synchronization using reference broadcasts, 2002). It is 0 as soon as they tell one
 * at the same time, and undefined where no difference stands out.
 */
export function clockDifference(moments: readonly SharedMoment[]): ClockDifference | undefined {
  const isCoarse = (['one', 'other'] as const).some((end) =>
    moments.every((each) => each[end].timeMs % SECOND_MS === 0),
  );
  const nearMs = isCoarse ? SECOND_MS : AT_ONCE_MS;
  if (moments.some(({ apartMs }) => Math.abs(apartMs) <= LEAST_STEPS * nearMs))
    return { aheadMs: 0, moments: [] };
  const steps = new Set(moments.map(({ apartMs }) => Math.round(apartMs / nearMs) * nearMs));
  const [best, ...others] = [...steps]
    .map((aheadMs) => ({
      aheadMs,
      moments: oneAnEvent(moments.filter(({ apartMs }) => Math.abs(apartMs - aheadMs) <= nearMs)),
    }))
    .sort((a, b) => b.moments.length - a.moments.length);
  if (best === undefined) return undefined;
  const rival = others.find(({ aheadMs }) => Math.abs(aheadMs - best.aheadMs) > LEAST_STEPS * nearMs);
  if (best.moments.length - (rival?.moments.length ?? 0) < LEAD) return undefined;
  if (Math.abs(best.aheadMs) < POLL_MS && best.moments.every(isOfThird)) return undefined;
  return { aheadMs: Math.round(median(best.moments.map(({ apartMs }) => apartMs))), moments: best.moments };
}

/** Two that ask a third every few seconds learn of each change there in their own rounds, always equally far apart. */
const POLL_MS = 5_000;

function isOfThird({ one, other }: SharedMoment): boolean {
  return (
    one.attrs.term === undefined && one.subjects[0] !== undefined && one.subjects[0] === other.subjects[0]
  );
}

function oneAnEvent(moments: readonly SharedMoment[]): SharedMoment[] {
  const events: SharedMoment[] = [];
  for (const moment of moments.toSorted((a, b) => a.one.timeMs - b.one.timeMs))
    if (moment.one.timeMs - (events.at(-1)?.one.timeMs ?? -Infinity) > ONE_EVENT_MS) events.push(moment);
  return events;
}
