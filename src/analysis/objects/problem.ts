/**
 * The types and text helpers that the checks of cluster objects share. A *check* is a pure function that reads saved
 * state, such as `kubectl` output, and returns problems. The *map* lists the system's components, their addresses and
 * who calls whom.
 */

import type { PatternId } from '#catalog/patterns/names';
import { maxBy } from '#common/collections';
import { sanitizeLine } from '#common/safety/safe-output';
import { omitMatches, omitQuietly } from '#common/shorten';
import type { ApiObject, ObjectPlace } from '#formats/objects/api-object';
import type { SystemMap } from '#telemetry/system/map';
import type { Cluster, ClusterEvent } from '#telemetry/system/objects/cluster';

/**
 * The layers in which a problem can lie, the deepest first. A deeper problem can cause those after it. `unit` is a
 * systemd unit, `reference` an object that a pod needs, `address` a caller's setting, `shared` something that several
 * failing workloads have in common, and `past` a problem that is over.
 */
export const DEPTHS = [
  'unit',
  'node',
  'quota',
  'reference',
  'service',
  'address',
  'workload',
  'shared',
  'pod',
  'readiness',
  'other',
  'past',
] as const;

export interface ObjectProblem {
  readonly depth: (typeof DEPTHS)[number];
  readonly pattern: PatternId;
  /** The faulty object. An object that does not exist has only a kind and a name. */
  readonly object: Pick<ApiObject, 'kind' | 'metadata' | 'spec'>;
  /** What is wrong with the object, as a predicate: `does not exist`. */
  readonly text: string;
  /** The components of the map to blame, such as the object's users or its host. */
  readonly culprits: readonly string[];
  /** The lines that show the problem, the best first. */
  readonly evidence: readonly [ObjectPlace, ...ObjectPlace[]];
  /** The pods and other objects whose own problems this problem explains. */
  readonly affects: readonly ApiObject[];
  /**
   * `stated`: the platform reports the problem, or the platform's rules leave no doubt. `likely`: such a state is
   * rarely harmless. `weak`: it is often harmless. `leftover`: it is common in healthy clusters, and counts only if the
   * logs or the user's symptom name it.
   */
  readonly certainty: 'stated' | 'likely' | 'weak' | 'leftover';
  /** The names and addresses by which logs refer to the problem, besides those of its culprits. */
  readonly names?: readonly string[];
  readonly sinceMs?: number | undefined;
  /** Set if the problem is over. */
  readonly endMs?: number | undefined;
}

/** A line of a log, with the part that states its error. */
export interface LoggedError extends ObjectPlace {
  readonly error: string;
  readonly node: string;
  readonly timeMs: number | undefined;
}

/** What the checks read. */
export interface Scene {
  readonly cluster: Cluster;
  readonly map: SystemMap;
  /** The innermost error of the last run of each pod that crashed. */
  readonly lastErrors: ReadonlyMap<ApiObject, LoggedError>;
  /** One line of each error that the logs still report at their end. */
  readonly errors: readonly LoggedError[];
}

export type Check = (scene: Scene) => ObjectProblem[];

/** A problem that ended longer ago than this is not current. One hour is also how long Kubernetes keeps events. */
export const RECENT_MS = 3_600_000;

const MAX_MESSAGE_CHARS = 240;
/** The parts of Kubernetes' messages that add nothing. */
const FILLER =
  / ?(?:no new claims to deallocate, )?preemption: .*|rpc error: code = \w{1,40} desc = |\(combined from similar events\): |Error creating: |^Error: /g;
/** Binary data as Go quotes it, such as the answer of a server that speaks another protocol. */
const ESCAPED_BYTES = /(?:\\(?:x[\da-f]{2}|[abfnrtv])){4,1000}/g;

/** A message of the platform, masked and shortened in the middle: its start says what failed, and its end why. */
export function brief(message: string | undefined, maxChars = MAX_MESSAGE_CHARS): string {
  const text = omitMatches(omitQuietly(sanitizeLine(message ?? ''), FILLER), ESCAPED_BYTES).replace(
    /\.$/,
    '',
  );
  return text.length <= maxChars ? text : `${text.slice(0, maxChars * 0.6)}…${text.slice(-maxChars * 0.4)}`;
}

/** Joins the parts of a text, skipping those that are empty, false or undefined. */
export function clauses(separator: string, ...parts: (string | false | undefined)[]): string {
  return parts.filter(Boolean).join(separator);
}

export function describeLabels(labels: Readonly<Record<string, string | undefined>> = {}): string {
  return Object.entries(labels)
    .map(([key, value]) => `${key}=${value}`)
    .join(',');
}

/**
 * The latest warning, or the most detailed one if its reason is `Failed`. `BackOff` only follows from an earlier
 * warning, so it is the last resort.
 */
export function lastWarning(events: readonly ClusterEvent[], ...reasons: string[]): ClusterEvent | undefined {
  const warnings = events.filter(
    ({ isWarning, reason }) => isWarning && (reasons.length === 0 || reasons.includes(reason)),
  );
  const last = warnings.findLast(({ reason }) => reason !== 'BackOff') ?? warnings.at(-1);
  // The scheduler's earlier messages are outdated, while the kubelet's add detail.
  if (last?.reason !== 'Failed') return last;
  return maxBy(
    warnings.filter(({ reason }) => reason === last.reason),
    ({ message }) => message.length,
  );
}

/** Builds a list of evidence from a required first line and optional further lines. */
export function lines(
  first: ObjectPlace,
  ...more: (ObjectPlace | false | undefined)[]
): ObjectProblem['evidence'] {
  return [first, ...more.flatMap((place) => place || [])];
}
