import { groupBy } from '../../common/collections.ts';
import type { Profile } from '../profile.ts';
import { failures, lostMessages, missingCalls } from './failures.ts';
import { longGaps, slowness } from './latency.ts';
import { logChanges } from './log-changes.ts';
import type { Reason, SuspectInput } from './reason.ts';

/** A service that may be at fault, and why. */
export interface Suspect {
  service: string;
  /** 0..1. */
  score: number;
  why: string;
}

const MAX_SUSPECTS = 8;
const MIN_SCORE = 0.05;

/**
 * Ranks the services that may be at fault, most likely first. Each type of evidence (latency, error origins,
 * missing calls, lost messages, log changes, clock skew) gives a service a weight, and the weights are combined as
 * independent probabilities.
 */
export function rankSuspects(input: SuspectInput): Suspect[] {
  const reasons = [
    ...slowness(input),
    ...longGaps(input.during),
    ...lostMessages(input.during, input.before),
    ...failures(input.before, input.during),
    ...missingCalls(input.before, input.during),
    ...logChanges(input),
    ...input.skewed.map(({ service, description }): Reason => ({ service, weight: 0.4, why: description })),
  ];
  const relevant = reasons.filter(({ service, weight }) => service !== '' && weight > 0);
  const byService = groupBy(relevant, ({ service }) => service);
  const suspects = [...byService].map(([service, list]): Suspect => {
    list.sort((a, b) => b.weight - a.weight);
    let notAtFault = 1;
    for (const { weight } of list) notAtFault *= 1 - Math.min(0.95, weight);
    return {
      service,
      score: Math.round((1 - notAtFault) * 100) / 100,
      why: list
        .slice(0, 3)
        .map(({ why }) => why)
        .join('; '),
    };
  });
  const ranked = suspects
    .filter(({ score }) => score >= MIN_SCORE)
    .sort((a, b) => b.score - a.score)
    .slice(0, MAX_SUSPECTS);
  return input.baseline ? addEntryService(ranked, input.during) : ranked;
}

/**
 * Adds the entry service if the evidence against all others is weak, because the fault may be in uninstrumented
 * work.
 */
function addEntryService(ranked: readonly Suspect[], during: Profile): Suspect[] {
  const [entry] = during.entries;
  if (entry === undefined || (ranked[0]?.score ?? 0) > 0.3 || ranked.some(({ service }) => service === entry))
    return [...ranked];
  const why =
    'traces start here and downstream spans show little change; the cause may be uninstrumented work in this service';
  return [...ranked.slice(0, 2), { service: entry, score: 0.04, why }];
}
