import { sumBy } from '../../common/counting.ts';
import { median } from '../../common/statistics/quantile.ts';
import type { Profile, WorkProfile } from '../profile.ts';
import { compareSamples, type Shift } from '../statistics.ts';
import { bestPerService, FLOOR_MS, formatMs, type Reason, type SuspectInput } from './reason.ts';

interface Slowdown {
  work: WorkProfile;
  shift: Shift;
  /** The latency that it adds per trace. */
  extraMs: number;
  /** 0..1: combines the confidence and the factor of the slowdown. */
  relative: number;
}

/** A shift below this t or z is noise. */
const MIN_T = 1.6;

/** Finds operations that became slower and attributes them to services. */
export function slowness({ before, during, baseline }: SuspectInput): Reason[] {
  const slower: Slowdown[] = [];
  for (const [key, work] of during.work) {
    const usual = before.work.get(key);
    const shift = usual && compareSamples(usual.local, work.local);
    if (shift === undefined) continue;
    const found = scoreSlowdown(work, shift, during.traces);
    if (found !== undefined) slower.push(found);
  }
  const blamed = blame(slower, during);
  const total = sumBy(blamed.values(), (one) => one.extraMs);
  const best = Math.max(...[...blamed.values()].map((one) => one.relative), 0);
  if (total <= 0 || best <= 0) return [];
  // A few slow traces among many are normal.
  const affected = during.traces / Math.max(1, during.traces + before.traces);
  const scale = Math.min(1, best) * (baseline ? 1 : Math.min(1, 5 * affected));
  return [...blamed].map(([service, one]) => ({
    service,
    weight: 0.8 * (0.5 * (one.extraMs / total) + 0.5 * (one.relative / Math.max(best, 1))) * scale,
    why: one.why,
  }));
}

function scoreSlowdown(work: WorkProfile, shift: Shift, traces: number): Slowdown | undefined {
  if (shift.difference <= 0 || (shift.t < MIN_T && shift.z < MIN_T)) return undefined;
  const confidence = Math.max(0, Math.min(1, (Math.max(shift.t, shift.z) - 1) / 4));
  const extraMs =
    (work.count / Math.max(1, traces)) * shift.difference * (shift.t / (1 + shift.t)) * confidence;
  const ratio = (pair: readonly [number, number]): number =>
    Math.log2((pair[1] + FLOOR_MS) / (pair[0] + FLOOR_MS));
  const times = Math.max(0, 0.6 * ratio(shift.medians) + 0.4 * ratio(shift.tails));
  return { work, shift, extraMs: Math.max(0, extraMs), relative: confidence * Math.min(1, times / 3) };
}

interface Blame {
  extraMs: number;
  relative: number;
  why: string;
}

/**
 * Attributes slowdowns to services. Self time belongs to the service. Transit time goes to the side whose other
 * calls are slow too: a caller with only slow callees, or a callee that is slow for all its callers.
 */
function blame(slower: readonly Slowdown[], during: Profile): Map<string, Blame> {
  const blamed = new Map<string, Blame>();
  const edges = countSlowEdges(slower, during);
  const add = (service: string, extraMs: number, relative: number, why: string): void => {
    const known = blamed.get(service);
    if (known === undefined) blamed.set(service, { extraMs, relative, why });
    else {
      if (relative > known.relative) known.why = why;
      known.extraMs += extraMs;
      // Further slow operations corroborate the first, at half their weight.
      known.relative += Math.max(0, relative) * 0.5;
    }
  };
  for (const one of [...slower].sort((a, b) => b.relative - a.relative)) {
    const { work } = one;
    const description = describe(one);
    if (work.callee === undefined) {
      add(work.service, one.extraMs, one.relative, description);
      continue;
    }
    const asCallee = slowShare(edges.asCallee.get(work.callee)) ** 2;
    const asCaller = slowShare(edges.asCaller.get(work.service)) ** 2;
    const callee = asCallee / (asCallee + asCaller);
    add(work.callee, one.extraMs * callee, one.relative * Math.min(1, callee * 1.5), description);
    add(
      work.service,
      one.extraMs * (1 - callee),
      one.relative * Math.min(1, (1 - callee) * 1.5),
      description,
    );
  }
  return blamed;
}

/** How many of a service's call edges became slower. */
interface EdgeCounts {
  all: number;
  affected: number;
}

/** Counts the slow call edges into and out of each service. */
function countSlowEdges(
  slower: readonly Slowdown[],
  during: Profile,
): { asCallee: Map<string, EdgeCounts>; asCaller: Map<string, EdgeCounts> } {
  const slow = new Set(
    slower.flatMap(({ work, relative }) =>
      work.callee !== undefined && relative > 0.1 ? [`${work.service}\n${work.callee}`] : [],
    ),
  );
  const asCallee = new Map<string, EdgeCounts>();
  const asCaller = new Map<string, EdgeCounts>();
  const count = (map: Map<string, EdgeCounts>, service: string, affected: boolean): void => {
    const known = map.get(service) ?? { all: 0, affected: 0 };
    map.set(service, { all: known.all + 1, affected: known.affected + (affected ? 1 : 0) });
  };
  for (const [key, { caller, callee }] of during.calls) {
    count(asCallee, callee, slow.has(key));
    count(asCaller, caller, slow.has(key));
  }
  return { asCallee, asCaller };
}

/** The share of slow edges, smoothed toward one half so that a single edge decides nothing. */
function slowShare({ all, affected }: EdgeCounts = { all: 0, affected: 0 }): number {
  return (affected + 0.5) / (all + 1);
}

function describe({ work, shift }: Slowdown): string {
  const useMedian = shift.medians[1] - shift.medians[0] > 0.2 * (shift.tails[1] - shift.tails[0]);
  const [from, to] = useMedian ? shift.medians : shift.tails;
  const what =
    work.callee === undefined
      ? `self time of ${work.operation}`
      : `time between ${work.service} and ${work.callee} (${work.operation})`;
  return `${what} ${useMedian ? 'p50' : 'p90'} ${formatMs(from)} -> ${formatMs(to)}`;
}

/** Transit time that is suspicious without a baseline, if it is also ten times that of other calls. */
const LONG_GAP_MS = 100;

/**
 * Finds calls with far more transit time than other calls. The baseline is ignored, because the fault may predate
 * it.
 */
export function longGaps(during: Profile): Reason[] {
  const gaps: { work: WorkProfile; medianMs: number }[] = [];
  for (const work of during.work.values())
    if (work.callee !== undefined && work.count >= 2)
      gaps.push({ work, medianMs: median(work.local.values) });
  if (gaps.length < 4) return [];
  const usual = median(gaps.map(({ medianMs }) => medianMs));
  const reasons: Reason[] = [];
  for (const { work, medianMs } of gaps) {
    if (medianMs < LONG_GAP_MS || medianMs < 10 * usual || !during.services.has(work.callee ?? '')) continue;
    const description = `calls from ${work.service} (${work.operation}) spend ${formatMs(medianMs)} in transit; other calls spend ${formatMs(usual)}`;
    reasons.push({
      service: work.callee ?? '',
      weight: 0.3 * Math.min(1, Math.log2(medianMs / (usual + FLOOR_MS)) / 8),
      why: description,
    });
  }
  return bestPerService(reasons);
}
