import { groupBy } from '../../statistics/collections.ts';
import { median, quantile } from '../../statistics/quantile.ts';
import { beginOf, type Step, type Visit } from './steps-of.ts';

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
const MOST_USUAL_MS = 30_000;
/** What has so large a part of the messages of the fullest is as full: a true sender has all, a last step lacks those that fail. */
const AS_FULL = { sender: 0.95, step: 0.8 };

/**
 * From which service each one gets its messages. Of those that have the same ids before it, it is the one that it follows most
 * evenly: each hop adds its own jitter, also that to another consumer of the same messages (a dependence tree: Chow and Liu 1968).
 */
export function hopsOf(all: readonly Step[]): Hop[] {
  const steps = all.filter((step) => isEveryday(step, all));
  const hops = steps.flatMap((to) => {
    const probes = probesOf(to);
    const candidates = steps.flatMap((from) => candidate(from, to, probes) ?? []);
    return (
      fullest(candidates, ({ share }) => share, AS_FULL.sender).sort(
        (a, b) => distanceOf(a) - distanceOf(b),
      )[0] ?? []
    );
  });
  const lasts = [...groupBy(hops, ({ from, to }) => `${from.service} ${to.service}`).values()].flatMap(
    (alike) => fullest(alike, passedOn, AS_FULL.step).sort((a, b) => b.delayMs - a.delayMs)[0] ?? [],
  );
  return lasts.reduce<Hop[]>(
    (kept, hop) => (isShortcut(hop, kept) ? kept.filter((other) => other !== hop) : kept),
    lasts,
  );
}

/** A service has logged each of its everyday steps so soon after its first. */
const OUTSET_MS = 15_000;

/** Whether a step is there from the outset and tells of no trouble: one that comes with a fault ends with it. */
function isEveryday(step: Step, all: readonly Step[]): boolean {
  const outsetMs = Math.min(...all.filter(({ service }) => service === step.service).map(beginOf));
  return !step.isProblem && beginOf(step) <= outsetMs + OUTSET_MS;
}

/** The services to which messages come from one, near or far, itself among them. */
export function reachOf(service: string, hops: readonly Hop[]): Set<string> {
  const reached = new Set([service]);
  for (const sender of reached)
    for (const { from, to } of hops) if (from.service === sender) reached.add(to.service);
  return reached;
}

/** A receiver may tell of a message before its true sender does, and so seem to have it from one further up. */
function isShortcut(hop: Hop, hops: readonly Hop[]): boolean {
  const others = hops.filter((other) => other !== hop);
  return reachOf(hop.from.service, others).has(hop.to.service);
}

/** Some messages of a step, evenly over time: a flood would outnumber the calm, in which the way shows best. */
function probesOf(step: Step): [number, Visit][] {
  const visits = [...step.visits];
  const apartMs = ((visits.at(-1)?.[1].timeMs ?? 0) - beginOf(step)) / PROBES;
  const slots = groupBy(visits, ([, { timeMs }]) => Math.floor((timeMs - beginOf(step)) / apartMs));
  return [...slots.values()].flatMap((slot) => slot.slice(0, 1));
}

function candidate(from: Step, to: Step, probes: readonly [number, Visit][]): Candidate | undefined {
  if (from.service === to.service) return undefined;
  const delays: number[] = [];
  const known = knownTo(from, probes);
  for (const [hash, { timeMs }] of known) {
    const sent = from.visits.get(hash);
    if (sent !== undefined) delays.push(timeMs - sent.timeMs);
  }
  if (delays.length < MIN_COMMON) return undefined;
  const [leastMs, delayMs] = [quantile(delays, 0.05), quantile(delays, 0.25)];
  if (leastMs < -SLACK_MS || median(delays) <= 0 || leastMs > MOST_USUAL_MS) return undefined;
  return { from, to, share: delays.length / known.length, delayMs, spreadMs: delayMs - leastMs };
}

/** The probes that a step would have: its sample holds their ids, and, where enough are left, no log of it has ended. */
function knownTo({ mask, links }: Step, probes: readonly [number, Visit][]): [number, Visit][] {
  const untilMs = Math.min(...links.map(({ stream }) => stream.activity.lastMs ?? 0));
  const sampled = probes.filter(([hash]) => (hash & mask) === 0);
  const meanwhile = sampled.filter(([, { timeMs }]) => timeMs <= untilMs);
  return meanwhile.length >= 2 * MIN_COMMON ? meanwhile : sampled;
}

/** A hop with little jitter hardly shows in the spread; it does in the delay. */
function distanceOf({ spreadMs, delayMs }: Candidate): number {
  return spreadMs + delayMs / 10;
}

function fullest(hops: readonly Candidate[], countOf: (hop: Candidate) => number, part: number): Candidate[] {
  const counts = hops.map(countOf);
  const most = Math.max(...counts);
  return hops.filter((_, i) => (counts[i] ?? 0) >= most * part);
}

/** How many of the sender's first messages came to the receiver, once that logs any. */
function passedOn({ from, to }: Hop): number {
  const first = [...from.visits].filter(([hash, { timeMs }]) => timeMs >= beginOf(to) && !(hash & to.mask));
  return first.slice(0, PROBES).filter(([hash]) => to.visits.has(hash)).length;
}
