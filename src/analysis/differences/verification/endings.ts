/**
 * For the verification of a fix: reads how the requests of a route ended, and checks whether the later run's
 * requests go wrong in another way, such as timing out instead of failing. An item is one request line or
 * span, and a kind is all items of a route. A sign is one symptom, counted in the earlier and in the later
 * run.
 */

import { tally } from '#common/collections';
import { median } from '#common/statistics/quantile';
import { CLIENT_CLOSED } from '#telemetry/table/requests/request-column';
import { rounded } from '../../metrics/describe.ts';
import type { ItemKind } from '../evidence/evidence.ts';
import { rowOf } from '../evidence/line-store.ts';
import { EARLIER, LATER, type RunPair } from './run-pair.ts';
import { isHigher, MIN_FACTOR, type Sign } from './sign.ts';

/** A number is NaN if it is unknown. */
interface Endings {
  outcomeOf(item: number): unknown;
  durationOf(item: number): number;
  statusOf(item: number): number;
}

/**
 * A request counts as slow if it exceeds the median of the good requests both by this factor and by this many
 * milliseconds.
 */
const FAR_LONGER = { factor: 10, ms: 250 };

export function endingsOf({ lines }: RunPair, { store }: ItemKind): Endings {
  if (store === lines) {
    const kindOf = (item: number) => lines.sideOf(item).requests.kindOf(rowOf(item));
    return {
      outcomeOf: (item) => kindOf(item)?.outcome,
      durationOf: (item) => Number(lines.sideOf(item).requests.durationOf(rowOf(item))),
      statusOf: (item) => Number(kindOf(item)?.status),
    };
  }
  const [outcome, duration, status] = ['outcome', 'duration_ms', 'status'].map((name) =>
    store.requests?.field(name, true),
  );
  return {
    outcomeOf: (item) => outcome?.(item),
    durationOf: (item) => Number(duration?.(item)),
    statusOf: (item) => Number(status?.(item)),
  };
}

/**
 * A sign for each other bad ending that has become significantly more frequent.
 * @param isProblem whether a request has the problem itself
 * @param earlierCount how often the earlier run had the problem
 */
export function otherEnding(
  pair: RunPair,
  kind: ItemKind,
  isProblem: (item: number) => boolean,
  earlierCount: number,
): Sign[] {
  const { outcomeOf, durationOf, statusOf } = endingsOf(pair, kind);
  const [earlier, later] = [pair.itemsOf(kind, EARLIER), pair.itemsOf(kind, LATER)];
  const usual = earlier
    .filter((item) => !isProblem(item) && outcomeOf(item) === 'ok' && durationOf(item) >= 0)
    .map(durationOf);
  const usualMs = usual.length > 0 ? median(usual) : Infinity;
  const limitMs = Math.max(FAR_LONGER.factor * usualMs, usualMs + FAR_LONGER.ms);
  const endingOf = (item: number): string | undefined => {
    if (isProblem(item)) return undefined;
    if (statusOf(item) === CLIENT_CLOSED) return 'was abandoned by its client';
    if (outcomeOf(item) === 'failed') return 'failed';
    if (outcomeOf(item) === 'rejected') return 'was rejected';
    return durationOf(item) > limitMs ? `took over ${rounded(limitMs)} ms` : undefined;
  };
  const [old, now] = [tally(earlier.map(endingOf)), tally(later.map(endingOf))];
  return [...now].flatMap(([ending, bad]): Sign[] => {
    const was = { bad: old.get(ending) ?? 0, all: earlier.length };
    if (ending === undefined || !isHigher({ bad, all: later.length }, was)) return [];
    const [what, before, after] = [
      `${kind.name} ${ending}`,
      `${was.bad} of ${was.all}`,
      `${bad} of ${later.length}`,
    ];
    const isRarer = MIN_FACTOR * (bad / later.length - was.bad / was.all) <= earlierCount / was.all;
    const sentence = `${what} ${after} times instead, before ${before}`;
    return [{ what, before, after, outcome: isRarer ? 'reduced' : 'still there', sentence }];
  });
}
