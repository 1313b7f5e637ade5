import type { Node } from '../../nodes/node-directory.ts';
import { type Observation, observationsOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis } from '../hypothesis.ts';
import { UNREST } from '../signal-groups.ts';

const CHOSEN = ['leader-elected', 'role-primary', 'role-replica', 'quorum-regained'];
const AROUND_MS = 5_000;
const NOTICED_MS = 15_000;
/** A majority that can talk chooses a leader sooner. */
const TOO_LONG_MS = 10_000;

/** Members who ask for a leader, and from when to when none of them found one. */
export interface Leaderless {
  seen: Observation[];
  fromMs: number;
  toMs: number;
}

/**
 * Whether, after some were lost, all members look for a leader in vain for long. Had only those been lost, the others
 * would have chosen one: there is no majority that can talk.
 */
export function leaderlessAfter(
  { input }: ClusterModel,
  loss: Hypothesis,
  members: readonly Node[],
): Leaderless | undefined {
  const isMember = ({ observer, untimed }: Observation): boolean => !untimed && members.includes(observer);
  const near = { fromMs: loss.startMs - AROUND_MS, toMs: loss.startMs + NOTICED_MS };
  const seen = observationsOf(input, UNREST, near).filter(isMember);
  const [first] = seen;
  if (first === undefined || distinct(seen.map(({ observer }) => observer)).length < members.length)
    return undefined;
  // Known words go before hinted ones, even if those are earlier: a hint may be of an election that came to nothing.
  const chosen = [input, { observations: input.unworded?.() ?? [] }]
    .flatMap((said) => observationsOf(said, CHOSEN, { fromMs: first.timeMs }))
    .find(isMember);
  const toMs = chosen?.timeMs ?? input.endMs;
  // Those who choose one while the lost are still away were a majority, however slow.
  const isWithoutLost = loss.endMs !== undefined && toMs < loss.endMs - AROUND_MS;
  return isWithoutLost || toMs - first.timeMs < TOO_LONG_MS
    ? undefined
    : { seen, fromMs: first.timeMs, toMs };
}
