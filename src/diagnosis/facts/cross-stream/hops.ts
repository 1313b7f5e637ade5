import { groupBy } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { median, quantile } from '../../../common/statistics/quantile.ts';
import { isProblem } from '../../../logs/event.ts';
import type { Excerpt } from '../excerpt.ts';
import type { IdSource, ServiceOf } from './id-sources.ts';

/** The first record of a message in one step. */
export interface Visit {
  timeMs: number;
  stream: string;
  /** Kept for only a sample of the messages. */
  excerpt: Excerpt | undefined;
}

/** One processing step: the records of one template and id field across the instances of a service. */
export interface Step {
  service: string;
  field: string;
  /** Whether its records are warnings or errors. */
  isProblem: boolean;
  /** One for each instance. */
  sources: readonly IdSource[];
  /** Only ids whose hash has none of these bits are sampled. */
  mask: number;
  /** By id hash, in time order. */
  visits: ReadonlyMap<number, Visit>;
}

/** The cost of comparison is quadratic in this. */
const MAX_STEPS = 160;
const MAX_VISITS = 16_384;

/** Groups id sources into steps by service, template and field. */
export function groupSteps(sources: readonly IdSource[], serviceOf: ServiceOf): Step[] {
  const alike = groupBy(
    sources,
    (source) => `${serviceOf(source.collector.stream)} ${source.templateId} ${source.field}`,
  );
  const totalOf = (own: readonly IdSource[]): number => sumBy(own, ({ set }) => set.total);
  const largest = [...alike.values()].sort((a, b) => totalOf(b) - totalOf(a)).slice(0, MAX_STEPS);
  return largest.flatMap((own) => {
    const mask = commonMask(own);
    const [first] = own;
    if (first === undefined) return [];
    return {
      service: serviceOf(first.collector.stream),
      field: first.field,
      isProblem: isProblem(first.collector.templates.get(first.templateId)?.level),
      sources: own,
      mask,
      visits: firstVisits(own, mask),
    };
  });
}

export function firstVisitMs({ visits }: Step): number {
  return visits.values().next().value?.timeMs ?? 0;
}

/** The names of the instances that log a step, sorted. */
export function instanceNames({ sources }: Step): string[] {
  return sources.map(({ collector }) => collector.stream).sort();
}

/** The mask of the sample that all instances have, or a sparser one if that is too large. */
function commonMask(sources: readonly IdSource[]): number {
  const ids = sources.reduce((sum, { set }) => sum + set.ids.size * (set.mask + 1), 0);
  let mask = sources.reduce((bits, { set }) => bits | set.mask, 0);
  while (ids / (mask + 1) > MAX_VISITS) mask = mask * 2 + 1;
  return mask;
}

function firstVisits(sources: readonly IdSource[], mask: number): Map<number, Visit> {
  const all: [number, Visit][] = [];
  for (const { collector, set } of sources)
    for (const [hash, { firstMs, excerpt }] of set.ids)
      if ((hash & mask) === 0) all.push([hash, { timeMs: firstMs, stream: collector.stream, excerpt }]);
  const visits = new Map<number, Visit>();
  for (const [hash, visit] of all.sort((a, b) => a[1].timeMs - b[1].timeMs))
    if (!visits.has(hash)) visits.set(hash, visit);
  return visits;
}

/** A message flow from one service to the next. `to` is the receiver's last step for most messages. */
export interface Hop {
  from: Step;
  to: Step;
}

interface Candidate extends Hop {
  /** The share of the messages of `to` that came through `from`. */
  share: number;
  /** The 25th percentile of the delay, and its distance from the 5th. */
  delayMs: number;
  spreadMs: number;
}

const PROBES = 200;
const MIN_COMMON = 12;
/** Delays can be slightly negative: a sender logs after the broker's confirmation, and by its own clock. */
const SLACK_MS = 1_000;
/** If even the fastest messages take longer, the steps are not a flow. */
const MAX_USUAL_MS = 30_000;
/**
 * The share of the best candidate's messages that another needs to tie with it. The true sender has all messages,
 * whereas a last step lacks the failed ones.
 */
const MIN_COVERAGE = { sender: 0.95, step: 0.8 };

/**
 * Infers which service feeds each step. Among the services that log the same ids earlier, the sender is the one
 * with the most constant delay. Every extra hop adds jitter, including a hop to another consumer of the same
 * messages (a dependence tree: Chow and Liu 1968).
 */
export function findHops(all: readonly Step[]): Hop[] {
  const steps = all.filter((step) => isRegularStep(step, all));
  const hops = steps.flatMap((to) => {
    const probes = pickProbes(to);
    const candidates = steps.flatMap((from) => candidate(from, to, probes) ?? []);
    return (
      bestCovered(candidates, ({ share }) => share, MIN_COVERAGE.sender).sort(
        (a, b) => distance(a) - distance(b),
      )[0] ?? []
    );
  });
  const lasts = [...groupBy(hops, ({ from, to }) => `${from.service} ${to.service}`).values()].flatMap(
    (alike) => bestCovered(alike, passedOn, MIN_COVERAGE.step).sort((a, b) => b.delayMs - a.delayMs)[0] ?? [],
  );
  return lasts.reduce<Hop[]>(
    (kept, hop) => (isShortcut(hop, kept) ? kept.filter((other) => other !== hop) : kept),
    lasts,
  );
}

/** The first messages pass all regular steps of a service within this time. */
const MAX_HANDLING_MS = 15_000;

/** Whether a step is present from the first messages and is not an error. A step that appears with a fault also ends with it. */
function isRegularStep(step: Step, all: readonly Step[]): boolean {
  const firstMs = Math.min(...all.filter(({ service }) => service === step.service).map(firstVisitMs));
  return !step.isProblem && firstVisitMs(step) <= firstMs + MAX_HANDLING_MS;
}

/** A service and all services downstream of it. */
export function reachableFrom(service: string, hops: readonly Hop[]): Set<string> {
  const reached = new Set([service]);
  for (const sender of reached)
    for (const { from, to } of hops) if (from.service === sender) reached.add(to.service);
  return reached;
}

/** A receiver may log a message before its true sender does, and so appear to get it from further upstream. */
function isShortcut(hop: Hop, hops: readonly Hop[]): boolean {
  const others = hops.filter((other) => other !== hop);
  return reachableFrom(hop.from.service, others).has(hop.to.service);
}

/**
 * Samples a step's messages evenly over time. Otherwise a flood would outnumber the baseline, which shows the flow
 * best.
 */
function pickProbes(step: Step): [number, Visit][] {
  const visits = [...step.visits];
  const apartMs = ((visits.at(-1)?.[1].timeMs ?? 0) - firstVisitMs(step)) / PROBES;
  const slots = groupBy(visits, ([, { timeMs }]) => Math.floor((timeMs - firstVisitMs(step)) / apartMs));
  return [...slots.values()].flatMap((slot) => slot.slice(0, 1));
}

function candidate(from: Step, to: Step, probes: readonly [number, Visit][]): Candidate | undefined {
  if (from.service === to.service) return undefined;
  const delays: number[] = [];
  const known = applicableProbes(from, probes);
  for (const [hash, { timeMs }] of known) {
    const sent = from.visits.get(hash);
    if (sent !== undefined) delays.push(timeMs - sent.timeMs);
  }
  if (delays.length < MIN_COMMON) return undefined;
  const [minMs, delayMs] = [quantile(delays, 0.05), quantile(delays, 0.25)];
  if (minMs < -SLACK_MS || median(delays) <= 0 || minMs > MAX_USUAL_MS) return undefined;
  return { from, to, share: delays.length / known.length, delayMs, spreadMs: delayMs - minMs };
}

/**
 * The probes that a step could contain: those in its id sample and, if enough remain, from before any of its logs
 * ends.
 */
function applicableProbes({ mask, sources }: Step, probes: readonly [number, Visit][]): [number, Visit][] {
  const untilMs = Math.min(...sources.map(({ collector }) => collector.activity.lastMs ?? 0));
  const sampled = probes.filter(([hash]) => (hash & mask) === 0);
  const covered = sampled.filter(([, { timeMs }]) => timeMs <= untilMs);
  return covered.length >= 2 * MIN_COMMON ? covered : sampled;
}

/** Includes the delay, because a hop with little jitter hardly shows in the spread. */
function distance({ spreadMs, delayMs }: Candidate): number {
  return spreadMs + delayMs / 10;
}

function bestCovered(
  hops: readonly Candidate[],
  countOf: (hop: Candidate) => number,
  part: number,
): Candidate[] {
  const counts = hops.map(countOf);
  const max = Math.max(...counts);
  return hops.filter((_, i) => (counts[i] ?? 0) >= max * part);
}

/** How many of the sender's first messages reached the receiver, counted from the receiver's first record. */
function passedOn({ from, to }: Hop): number {
  const first = [...from.visits].filter(
    ([hash, { timeMs }]) => timeMs >= firstVisitMs(to) && !(hash & to.mask),
  );
  return first.slice(0, PROBES).filter(([hash]) => to.visits.has(hash)).length;
}
