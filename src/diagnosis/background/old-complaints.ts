import type { Node } from '../../nodes/node-directory.ts';
import { STARTS } from '../../signals/starts.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, type Observation, observationsOf, placeOf, placesOf } from '../case.ts';
import { distinct } from '../hypothesis.ts';
import { wasRunning } from '../lives/openings.ts';

/** What a healthy system says all day of scanners, probes, forgotten jobs and a collector that is gone. */
const EVERYDAY = [
  'auth-failure',
  'certificate-rejected',
  'tls-failure',
  'permission-denied',
  'dns-failure',
  'peer-unreachable',
  'connection-refused',
  'connection-reset',
  'connection-timeout',
  'connect-unanswered',
  'no-route',
  'request-timeout',
  'request-failed',
  'upstream-failed',
  'retry',
  'retries-exhausted',
  'unreadable-data',
];
/** Who is named so belongs to the cluster, though its log is missing. */
const OF_MEMBERS = [
  'members-listed',
  'member-suspected',
  'member-removed',
  'leader-elected',
  'leader-seen',
  'leader-lost',
  'follower-seen',
  'vote-granted',
  'replication-broken',
];
const LEAST_SPAN_MS = 30_000;
/** Moments, at least a second apart, that tell a pace. */
const LEAST_TIMES = 6;
/** The calm before the first and after the last is at most so many of the usual pauses, and such a share of the logs. */
const EDGE_PAUSES = 3;
const EDGE_SHARE = 0.25;
/** No sixth of the time holds more than such a share: else something happened there. */
const PARTS = 6;
const SURGE_SHARE = 0.45;

/**
 * Complaints that go on at an even pace from the beginning of the logs to their end, and are of nobody or of strangers: they
 * are older than the logs, and not what changed in them.
 */
export function oldComplaints(input: Case): Set<Observation> {
  const outsetMs = outsetOf(input);
  const ofMembers = observationsOf(input, OF_MEMBERS);
  const members = new Set(ofMembers.flatMap(({ subjects }) => subjects));
  const amongMembers = placesOf(ofMembers);
  const families = new Set(input.nodes.map(({ cluster: family }) => family));
  const isStranger = (node: Node): boolean =>
    node.streams.length === 0 && !members.has(node) && !families.has(node.cluster);
  // A failed lookup is put on the name server, whoever was sought.
  const isOutward = ({ signal, subjects }: Observation): boolean =>
    subjects.every((node) => isStranger(node) || (signal === 'dns-failure' && node.kind === 'nameserver'));
  const outward = observationsOf(input, EVERYDAY).filter(
    (seen) => !seen.untimed && isOutward(seen) && !amongMembers.has(placeOf(seen)),
  );
  const series = groupBy(outward, ({ signal, templateId, observer, subjects: [stranger] }) =>
    stranger ? `${signal} of ${stranger.name}` : `${signal} ${templateId} ${observer.cluster}`,
  );
  const fromMsOf = (told: readonly Observation[]): number => {
    const tellers = distinct(told.map(({ observer }) => observer));
    return Math.max(
      outsetMs,
      Math.min(...tellers.map((node) => input.activity.get(node)?.keptFromMs ?? outsetMs)),
    );
  };
  return new Set([...series.values()].filter((told) => isEven(told, fromMsOf(told), input.endMs)).flat());
}

/** A log opens with a start where it states one so soon. */
export const STARTING_MS = 40_000;
const SETTLING_MS = 5_000;

/** From when on a system is in use: the beginning of its logs, or soon after the starts with which they begin. */
export function outsetOf(input: Case): number {
  const early = observationsOf(input, STARTS, {
    toMs: input.startMs + STARTING_MS,
  });
  if (wasRunning(input, (early[0]?.timeMs ?? 0) - SETTLING_MS)) return input.startMs;
  const firsts = [...groupBy(early, ({ observer, signal }) => `${signal} ${observer.name}`).values()];
  return Math.max(input.startMs, ...firsts.map(([first]) => (first?.timeMs ?? 0) + SETTLING_MS));
}

function isEven(told: readonly Observation[], fromMs: number, toMs: number): boolean {
  const times = new Set(told.map(({ timeMs }) => Math.round(timeMs / 1_000))).size;
  const spanMs = toMs - fromMs;
  if (times < LEAST_TIMES || spanMs < LEAST_SPAN_MS) return false;
  const edgeMs = Math.min((EDGE_PAUSES * spanMs) / times, EDGE_SHARE * spanMs);
  if ((told[0]?.timeMs ?? toMs) > fromMs + edgeMs || (told.at(-1)?.timeMs ?? fromMs) < toMs - edgeMs)
    return false;
  const inUse = told.filter(({ timeMs }) => timeMs >= fromMs);
  const weightOf = (some: readonly Observation[]): number =>
    some.reduce((sum, { weight }) => sum + weight, 0);
  const parts = groupBy(inUse, ({ timeMs }) => Math.floor((PARTS * (timeMs - fromMs)) / (spanMs + 1)));
  return [...parts.values()].every((part) => weightOf(part) <= weightOf(inUse) * SURGE_SHARE);
}
