import { isProblem } from '../../logs/event.ts';
import { groupBy } from '../../statistics/collections.ts';
import { median, quantile } from '../../statistics/quantile.ts';
import type { Excerpt } from '../excerpt.ts';
import type { IdSource, ServiceOf } from './id-sources.ts';

/** The first record of a message in one step. */
export interface Visit {
  timeMs: number;
  stream: string;
  /** Kept of some messages only. */
  excerpt: Excerpt | undefined;
}

/** What the instances of one service log of each message in records of one kind. */
export interface Step {
  service: string;
  field: string;
  /** Whether its records are warnings or errors. */
  isProblem: boolean;
  /** One for each instance. */
  sources: readonly IdSource[];
  /** Of its ids only those are known whose hash has none of these bits. */
  mask: number;
  /** By the hash of the id, in order of time. */
  visits: ReadonlyMap<number, Visit>;
}

/** Comparing grows with the square of this. */
const MAX_STEPS = 160;
const MAX_VISITS = 16_384;

/** Joins the links of the instances of each service. */
export function groupSteps(sources: readonly IdSource[], serviceOf: ServiceOf): Step[] {
  const alike = groupBy(
    sources,
    (source) => `${serviceOf(source.collector.stream)} ${source.templateId} ${source.field}`,
  );
  const totalOf = (own: readonly IdSource[]): number => own.reduce((sum, { set }) => sum + set.total, 0);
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

/** When a step is first logged. */
export function firstVisitMs({ visits }: Step): number {
  return visits.values().next().value?.timeMs ?? 0;
}

/** The instances that log a step, in order of name. */
export function instanceNames({ sources }: Step): string[] {
  return sources.map(({ collector }) => collector.stream).sort();
}

/** The sample that all instances have kept, or a thinner one where they are many. */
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

/** Messages go from one service to the next: `to` is the last step that the receiver logs of most of them. */
export interface Hop {
  from: Step;
  to: Step;
}

interface Candidate extends Hop {
  /** Of the messages of `to`, this share came by `from`. */
  share: number;
  /** How long the quicker ones took, and by how much these differ. */
  delayMs: number;
  spreadMs: number;
}

const PROBES = 200;
const MIN_COMMON = 12;
/** A sender logs a message when the broker has confirmed it, and by its own clock. */
const SLACK_MS = 1_000;
/** What takes longer when all is well is no flow. */
const MAX_USUAL_MS = 30_000;
/** What has so large a part of the messages of the fullest is as full: a true sender has all, a last step lacks those that fail. */
const MIN_COVERAGE = { sender: 0.95, step: 0.8 };

/**
 * From which service each one gets its messages. Of those that have the same ids before it, it is the one that it follows most
 * evenly: each hop adds its own jitter, also that to another consumer of the same messages (a dependence tree: Chow and Liu 1968).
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

/** A service has logged each of its everyday steps so soon after its first. */
const STARTUP_MS = 15_000;

/** Whether a step is there from the outset and tells of no trouble: one that comes with a fault ends with it. */
function isRegularStep(step: Step, all: readonly Step[]): boolean {
  const firstMs = Math.min(...all.filter(({ service }) => service === step.service).map(firstVisitMs));
  return !step.isProblem && firstVisitMs(step) <= firstMs + STARTUP_MS;
}

/** The services to which messages come from one, near or far, itself among them. */
export function reachableFrom(service: string, hops: readonly Hop[]): Set<string> {
  const reached = new Set([service]);
  for (const sender of reached)
    for (const { from, to } of hops) if (from.service === sender) reached.add(to.service);
  return reached;
}

/** A receiver may tell of a message before its true sender does, and so seem to have it from one further up. */
function isShortcut(hop: Hop, hops: readonly Hop[]): boolean {
  const others = hops.filter((other) => other !== hop);
  return reachableFrom(hop.from.service, others).has(hop.to.service);
}

/** Some messages of a step, evenly over time: a flood would outnumber the calm, in which the way shows best. */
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

/** The probes that a step would have: its sample holds their ids, and, where enough are left, no log of it has ended. */
function applicableProbes({ mask, sources }: Step, probes: readonly [number, Visit][]): [number, Visit][] {
  const untilMs = Math.min(...sources.map(({ collector }) => collector.activity.lastMs ?? 0));
  const sampled = probes.filter(([hash]) => (hash & mask) === 0);
  const covered = sampled.filter(([, { timeMs }]) => timeMs <= untilMs);
  return covered.length >= 2 * MIN_COMMON ? covered : sampled;
}

/** A hop with little jitter hardly shows in the spread; it does in the delay. */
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

/** How many of the sender's first messages came to the receiver, once that logs any. */
function passedOn({ from, to }: Hop): number {
  const first = [...from.visits].filter(
    ([hash, { timeMs }]) => timeMs >= firstVisitMs(to) && !(hash & to.mask),
  );
  return first.slice(0, PROBES).filter(([hash]) => to.visits.has(hash)).length;
}
