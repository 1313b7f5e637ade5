import type { Node } from '../../nodes/node-directory.ts';
import { type Case, observationsAbout, observationsOf } from '../case.ts';
import { leaderIn } from '../leaders/leadership.ts';
import type { Span } from '../span.ts';

const LEADS = ['role-primary', 'leader-elected'];
const FOLLOWS = ['role-replica', 'leader-stepped-down'];
const LEAST_MS = 5_000;
/** What it says of its role is among the first that it says again. */
const AT_ONCE_MS = 500;
/** One that learns it by the others has waited for them as long as they for it. */
const LATE_MS = 3_000;
/** A leader that writes seldom may have been silent long before it stood still; others replace it about so soon. */
const REPLACED_AFTER_MS = 10_000;

/**
 * Silences of a leader in which a fellow took its place, and which end with it giving up the lead or missing a quorum that
 * is there, while nobody lost a connection with it: it stood still. Had it run, it would have given up the lead before another
 * took it, or have said what kept it.
 */
export function deposedAtWaking(input: Case, node: Node): Span[] {
  const activity = input.activity.get(node);
  const wakings = observationsOf(input, [...FOLLOWS, 'quorum-lost'], { observer: node });
  return wakings.flatMap(({ signal, timeMs: toMs, subjects }) => {
    const silentMs = activity?.silentSince(toMs - AT_ONCE_MS);
    if (silentMs === undefined || toMs - silentMs < LEAST_MS) return [];
    const isAlone = signal === 'quorum-lost';
    if (!(isAlone ? isBackAtOnce(input, node, toMs) : wasLeading(input, node, silentMs, signal))) return [];
    const successor = observationsOf(input, LEADS, { fromMs: silentMs, toMs: toMs - LATE_MS }).findLast(
      ({ observer }) => observer !== node && observer.cluster === node.cluster,
    );
    const isTold = observationsAbout(input, node).some(
      ({ tone, observer, timeMs }) =>
        tone === 'bad' && observer !== node && timeMs >= silentMs && timeMs < toMs,
    );
    if (successor === undefined || isTold) return [];
    // A watcher tells of the roles of others; a leader may say to whom it has lost.
    if (subjects.some((other) => other !== successor.observer && other !== node)) return [];
    return [{ fromMs: Math.max(silentMs, successor.timeMs - REPLACED_AFTER_MS), toMs }];
  });
}

/** Whether its fellows take part in an election, or it learns who leads them, in the moment in which it says that it is alone. */
function isBackAtOnce(input: Case, node: Node, timeMs: number): boolean {
  const moment = { fromMs: timeMs - AT_ONCE_MS, toMs: timeMs + AT_ONCE_MS };
  const isFellow = (other: Node): boolean => other !== node && other.cluster === node.cluster;
  return observationsOf(input, [...LEADS, 'higher-term-seen', 'leader-lost'], moment).some(
    ({ observer, subjects, signal }) =>
      observer === node ? signal !== 'leader-lost' && subjects.some(isFellow) : isFellow(observer),
  );
}

/** Whether it had the lead by its last word of its role; where that is older than its log, by what it says `next`. */
function wasLeading(input: Case, node: Node, timeMs: number, next: string): boolean {
  const last = observationsOf(input, [...LEADS, ...FOLLOWS], { observer: node, toMs: timeMs }).at(-1);
  if (last === undefined) return next === 'leader-stepped-down';
  // Followers tell of an election too.
  return LEADS.includes(last.signal) && (leaderIn(input, last) ?? node) === node;
}
