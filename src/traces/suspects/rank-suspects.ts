import { groupBy } from '../../common/collections.ts';
import { type SkewRow, skewedServices } from '../clock-skew.ts';
import { logChanges, missingCalls, type Templates } from './behavior.ts';
import type { Reason } from './excess.ts';
import { faultReasons } from './faults.ts';
import type { Observations } from './observations.ts';

/** A service that may be at fault, and why. */
export interface Suspect {
  service: string;
  /** 0..1. */
  score: number;
  why: string;
}

const MAX_SUSPECTS = 8;
const MAX_REASONS = 2;
const MIN_SCORE = 0.05;
const SKEW_WEIGHT = 0.4;
/** What passes no test stays below this score. */
const WEAK_SCORE = 0.3;

/** Ranks the services that may be at fault, most likely first. */
export function rankSuspects(seen: Observations, templates: Templates, skew: readonly SkewRow[]): Suspect[] {
  const reasons: Reason[] = [
    ...faultReasons(seen),
    ...missingCalls(seen),
    ...logChanges(seen, templates),
    ...skewedServices(skew).map(({ service, description }) => ({
      service,
      weight: SKEW_WEIGHT,
      why: description,
    })),
  ];
  const relevant = reasons.filter(({ weight }) => weight >= MIN_SCORE).sort((a, b) => b.weight - a.weight);
  const ranked = [...groupBy(relevant, ({ service }) => service)]
    .map(([service, own]): Suspect => {
      const [first = 0, second = 0] = own.map(({ weight }) => weight);
      // The reasons for one service are seldom independent, so the second counts half and the others not at all.
      const score = first + ((1 - first) * second) / 2;
      const why = own.slice(0, MAX_REASONS).map((reason) => reason.why);
      return { service, score, why: why.join('. Also ') };
    })
    .sort((a, b) => b.score - a.score)
    .slice(0, MAX_SUSPECTS)
    .map((suspect) => ({ ...suspect, score: Math.round(suspect.score * 100) / 100 }));
  return seen.requests[0]?.trace.isBaseline ? addEntryService(ranked, seen) : ranked;
}

/** A baseline implies that something is wrong. If the spans do not show it, it may be in work that has none. */
function addEntryService(ranked: readonly Suspect[], { requests }: Observations): Suspect[] {
  const entry = requests.find(({ trace }) => !trace.isBaseline)?.operation.service;
  if (
    entry === undefined ||
    (ranked[0]?.score ?? 0) > WEAK_SCORE ||
    ranked.some(({ service }) => service === entry)
  )
    return [...ranked];
  const why =
    'traces start here and downstream spans show little change; the cause may be uninstrumented work in this service';
  return [...ranked.slice(0, 2), { service: entry, score: 0.04, why }];
}
