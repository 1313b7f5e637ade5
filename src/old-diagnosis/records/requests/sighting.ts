/** What logs show about the requests of a component, and its sentence in the table of differences. */

import { clock, duration } from '../../../common/format-numbers.ts';
import type { Interval, Period } from '../../../common/interval.ts';
import { listAndCount } from '../../../common/shorten.ts';
import type { Difference } from '../../../requests/difference.ts';
import { quote } from '../../../requests/table/excess.ts';
import { listNames, type Node } from '../../../system/node.ts';
import type { Contrast, Excerpt } from '../../read/excerpt.ts';
import type { Observation } from '../observations/observation.ts';
import { isEstimated } from '../observations/spells.ts';
import type { WrittenFault } from './written-faults.ts';

/** What the lines of each kind of spell report. */
const SPELLS = {
  'failed-calls': 'failed calls',
  unreached: 'failed connections',
  timeouts: 'timeouts',
  'slow-operations': 'slow operations',
  'held-workers': 'workers that were held too long',
  'pool-waits': 'waits for its own pool',
  overload: 'rejections for overload',
  retries: 'retries',
};
export type SpellKind = keyof typeof SPELLS;

export interface Sighting extends Period, Pick<Difference, 'harm' | 'times' | 'fault'> {
  readonly kind: WrittenFault['problem'] | SpellKind;
  /** The nodes that it counts against. Empty for an upstream server that a proxy does not name. */
  readonly nodes: readonly Node[];
  readonly writers: readonly [Node, ...Node[]];
  /** The time of its first line, if requests are logged at their end. */
  readonly loggedFromMs?: number;
  /** The number of requests or lines. */
  readonly count: number;
  /** Its lines: those that match a signal, or else some examples. */
  readonly observations?: readonly Observation[];
  readonly excerpts?: readonly Excerpt[];
  readonly contrasts?: Contrast[] | undefined;
  /** Set if it rests on request lines. With `isOfRoute`, only those of their commonest route are counted. */
  readonly requests?: Pick<WrittenFault, 'healthyServers'> &
    Record<'among' | 'status', number> &
    Record<'isForwarded' | 'isOfRoute' | 'isCountEstimated' | 'isAmongEstimated', boolean> &
    Record<'route' | 'error', string | undefined>;
}

/** `60 of 60 requests from www to shop2 failed (connection refused), unlike those to shop1`, masked. */
export function describeSighting(sighting: Sighting): string {
  const { kind, nodes, writers, count, times, requests, observations = [] } = sighting;
  const [from, to] = [writers, nodes].map((some) => quote(listNames(some)));
  const took = times && `took ${duration(times.during)} (usually ${duration(times.before)})`;
  if (requests === undefined) {
    const what = kind in SPELLS ? SPELLS[kind as SpellKind] : `operations that ${took}`;
    const about = isEstimated(observations) ? 'about ' : '';
    return `${from} logged ${about}${count} ${what}${writers.some((one) => nodes.includes(one)) ? '' : ` for ${to}`}`;
  }
  const { among, isForwarded, isOfRoute, route, error, healthyServers } = requests;
  return [
    `${requests.isCountEstimated ? 'about ' : ''}${count} of ${requests.isAmongEstimated && !requests.isCountEstimated ? 'about ' : ''}${among} `,
    `${isOfRoute ? `${quote(route ?? '')} ` : ''}requests`,
    `${isForwarded ? ` from ${from}` : ''}${to && ` to ${to}`} `,
    error ? `${kind === 'rejected' ? 'were rejected' : 'failed'} (${error})` : (took ?? 'were slow'),
    route && !isOfRoute ? `, most often ${quote(route)}` : '',
    healthyServers.length > 0 ? `, unlike those to ${listAndCount(healthyServers, 3, quote)}` : '',
  ].join('');
}

/** The sentence of a sighting with its time. */
export function whyOf(sighting: Sighting, { startMs: beganMs, endMs }: Interval): string {
  const startMs = sighting.loggedFromMs ?? beganMs;
  const when = endMs === undefined ? `since ${clock(startMs)}` : `from ${clock(startMs)} to ${clock(endMs)}`;
  return `${when}, ${describeSighting(sighting)}`;
}

/** The smallest rise in a duration that counts. */
export const MIN_SLOWDOWN = { factor: 3, ms: 50 };
/** Users notice a response that takes this long. */
export const NOTICEABLE_MS = 1_000;

/** The harm of a risen duration: one half if the rise is noticeable, and 0 if it is too small to count. */
export function harmOfDelay({ before, during }: NonNullable<Difference['times']>): number {
  const hasRisen = during > Math.max(before * MIN_SLOWDOWN.factor, before + MIN_SLOWDOWN.ms);
  return hasRisen ? (during - before) / (during - before + NOTICEABLE_MS) : 0;
}
