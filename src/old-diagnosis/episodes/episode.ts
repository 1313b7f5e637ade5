import { distinct, maxBy } from '../../common/collections.ts';
import type { Series } from '../../metrics/series.ts';
import type { Difference } from '../../requests/difference.ts';
import type { Dependency } from '../../requests/status.ts';
import type { Suspect } from '../../requests/suspects.ts';
import {
  type Change,
  isComplaint,
  isError,
  isErrorBurst,
  type NodeEvent,
  OUTAGE_ERRORS,
  type RecordSeverity,
  type Untested,
} from '../changes/change.ts';
import { isBrokenWork } from '../changes/id-changes.ts';
import { countRecords } from '../changes/logged-kinds.ts';
import { FAILURE_WORDS } from '../changes/shorten-text.ts';
import { AFTERMATH_MS, REACTION_MS, SAME_MOMENT_MS } from '../read/time-scales.ts';
import { type Harm, harmOf, requestHarm, steadyHarm } from './harm.ts';
import type { Symptom } from './symptom.ts';

/** Changes that belong together: one incident. */
export interface Episode {
  /** Its complaints, stops and node events, in time order. */
  readonly changes: readonly Change[];
  /** Undefined without timestamps. */
  readonly startMs: number | undefined;
  readonly endMs: number | undefined;
  readonly isOngoing: boolean;
  readonly fitsSymptom: boolean;
  readonly nodes: readonly string[];
  /** Its earliest error, or else its earliest complaint or change. */
  readonly first: Change;
  /** The change that shows its harm best. */
  readonly main: Change;
  /** A node that stopped logging just before others complained. */
  readonly suspect: Change | undefined;
  readonly harm: Harm;
  /** Set if none of its changes happened while the system was running normally. */
  readonly background: Exclude<Untested, 'rare'> | undefined;
  readonly circumstances: Circumstances;
}

/** What surrounds an episode without being part of it. */
export interface Circumstances {
  /** Its rows of the table, and the components that they point to. */
  readonly rows: readonly Difference[];
  readonly suspects: readonly Suspect[];
  /** The new versions in the spans of its services, the most telling first. */
  readonly deployments: readonly Change[];
  /** The metrics that moved at its onset, on a suspect or its host, the most important first. */
  readonly metrics: readonly Change[];
  /** Complaints in its traces that are no change by themselves. */
  readonly lines: readonly Change[];
  readonly dependencies: readonly Dependency[];
  /** One series of each quantity that did not move, of its services or named in the symptom. */
  readonly flatMetrics: readonly Series[];
}

/** The weight of a change by the severity of its records. */
const SEVERITY_POINTS: Readonly<Record<RecordSeverity, number>> = {
  fatal: 4,
  error: 3,
  exception: 2.8,
  warning: 2,
  suspect: 1.5,
  plain: 0.5,
};
const EVENT_POINTS: Readonly<Record<NodeEvent, number>> = {
  exited: 3,
  restarted: 2.5,
  paused: 2,
  silent: 2,
  shutdown: 1,
};
/** The longest common deadline for a job or a lease. A node may be missed only after it. */
export const NOTICED_MS = 300_000;
/** The least fit at which a change matches the symptom: about one word that few other lines have. */
export const MIN_FIT = 0.3;

/** Whether a change shows a failure by more than its level, because much software logs notices as warnings. */
function statesFailure({ sample, value, detail, hasFailureSignal }: Change): boolean {
  return (
    hasFailureSignal === true || value !== undefined || detail !== '' || FAILURE_WORDS.test(sample.message)
  );
}

/** How much a change says by itself: its severity, and up to one point for how often it occurs. */
export function weightOf(change: Change): number {
  if (change.event) return EVENT_POINTS[change.event];
  if (isBrokenWork(change) || (change.traffic && change.change !== 'new')) return EVENT_POINTS.silent;
  const volume =
    isComplaint(change) || (change.change === 'new' && !change.untested)
      ? Math.min(1, Math.log10(Math.max(1, change.count)) / 2)
      : 0;
  const isNotice = change.severity === 'warning' && !statesFailure(change);
  return SEVERITY_POINTS[change.severity] + volume - Number(isNotice) / 2;
}

/**
 * Builds an episode from its changes, without its circumstances.
 * @param changes in time order
 */
export function episodeOf(
  changes: readonly [Change, ...Change[]],
  background: Episode['background'],
  symptom: Symptom,
): Omit<Episode, 'circumstances'> {
  const [earliest] = changes;
  const complaints = changes.filter(isComplaint);
  const faults = changes.filter(({ requests, untested }) => requests && !untested);
  if (faults.length > 0) return requestEpisode(changes, faults, symptom);
  const main =
    maxBy(
      changes,
      (one) =>
        weightOf(one) +
        2 * symptom.fit(one) +
        Number(one.isOngoing === true && isComplaint(one)) -
        Number(one.untested === 'startup') -
        Number(one.value !== undefined) / 2,
    ) ?? earliest;
  const first =
    background === 'steady' || background === 'stray' || (earliest.startMs === undefined && isError(main))
      ? main
      : (firstError(changes) ?? complaints.find(statesFailure) ?? complaints[0] ?? main);
  const suspect = changes.find((one) => isMissed(one, complaints));
  const isOngoing =
    (complaints.length > 0 ? complaints : changes).some((one) => one.isOngoing) ||
    changes.some((one) => one.isOngoing && one.event === 'exited');
  return {
    changes,
    startMs: earliest.startMs,
    endMs:
      earliest.startMs &&
      changes.reduce((last, { startMs = 0, endMs = startMs }) => Math.max(last, endMs), 0),
    isOngoing,
    fitsSymptom: changes.some((one) => symptom.fit(one) >= MIN_FIT),
    nodes: distinct(
      suspect?.nodes ?? [],
      first.nodes,
      changes.flatMap(({ nodes }) => nodes),
    ),
    first,
    main,
    suspect,
    harm:
      background === undefined
        ? harmOf(changes, suspect, isOngoing)
        : background === 'steady'
          ? steadyHarm(changes)
          : 'low',
    background,
  };
}

/** Builds an episode with bad requests. Its faults give its time. The largest is `first`, until the table has a suspect. */
function requestEpisode(
  changes: readonly [Change, ...Change[]],
  faults: readonly Change[],
  symptom: Symptom,
): Omit<Episode, 'circumstances'> {
  const startMs = Math.min(...faults.map((one) => one.startMs ?? 0));
  const first = maxBy(faults, ({ count }) => count) ?? changes[0];
  const isOngoing = faults.some((one) => one.isOngoing);
  return {
    changes,
    startMs,
    endMs: Math.max(...faults.map((one) => one.endMs ?? 0)),
    isOngoing,
    fitsSymptom: faults.some((one) => symptom.fit(one) >= MIN_FIT),
    nodes: distinct(
      first.nodes,
      faults.flatMap(({ nodes }) => nodes),
      faults.flatMap(({ requests }) => requests?.callers ?? []),
      changes.flatMap(({ nodes }) => nodes),
    ),
    first,
    main: maxBy(faults, weightOf) ?? first,
    suspect: undefined,
    harm: requestHarm(faults, isOngoing),
    background: undefined,
  };
}

/**
 * The earliest error that is news: not one of start-up, nor a small one seen before. A failed request gives way to the
 * error that is logged with it.
 */
function firstError(changes: readonly Change[]): Change | undefined {
  const isNovel = changes.some((one) => isErrorBurst(one) && !one.isRepeat);
  const errors = changes.filter(
    (one) =>
      isError(one) && one.untested !== 'startup' && !(isNovel && one.isRepeat && one.count < OUTAGE_ERRORS),
  );
  const [first = changes.find(isError)] = errors;
  return (
    errors.find(
      ({ templateId, startMs = 0 }) =>
        templateId !== undefined && startMs - (first?.startMs ?? 0) <= REACTION_MS,
    ) ?? first
  );
}

/** Whether other nodes began to complain while a node was away, and most of the complaints came after it left. */
function isMissed(
  { event, nodes: [node], startMs = 0, endMs = Infinity }: Change,
  complaints: readonly Change[],
): boolean {
  if (event === undefined) return false;
  const later = complaints.filter((one) => (one.startMs ?? 0) >= startMs - SAME_MOMENT_MS);
  const toMs = Math.min(startMs + NOTICED_MS, endMs + REACTION_MS);
  const goesOn = complaints.some(
    (one) =>
      isErrorBurst(one) &&
      (one.startMs ?? 0) < startMs - REACTION_MS &&
      (one.endMs ?? 0) > startMs - REACTION_MS,
  );
  return (
    !goesOn &&
    2 * later.length > complaints.length &&
    later.some(
      (one) =>
        (one.startMs ?? 0) <=
          (one.untested || endMs < Infinity ? Math.min(toMs, startMs + AFTERMATH_MS) : toMs) &&
        one.nodes.some((other) => other !== node),
    )
  );
}

/** Whether an episode is worth listing if nobody reported a failure and no pattern fits it. */
export function standsOut({ harm, background, changes, suspect }: Episode): boolean {
  // Any long log has a stray error or two. They stay among the changes.
  const errors = countRecords(changes.filter(isError));
  const isNotable = (one: Change): boolean =>
    (isError(one) &&
      one.sample.level !== 'info' &&
      (errors > 2 || one.isOngoing === true || one.sample.trace !== undefined)) ||
    (isComplaint(one) && one.untested === undefined) ||
    one.metric !== undefined ||
    one.ids !== undefined ||
    one.traffic !== undefined;
  return (
    harm !== 'low' ||
    (background === undefined && changes.some(suspect?.event === 'shutdown' ? isErrorBurst : isNotable))
  );
}
