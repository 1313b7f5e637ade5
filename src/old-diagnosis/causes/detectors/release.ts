import type { Signal } from '../../../catalog/patterns/names.ts';
import { distinct, groupBy } from '../../../common/collections.ts';
import type { Period } from '../../../common/interval.ts';
import { countOf } from '../../../requests/weights.ts';
import type { Node } from '../../../system/node.ts';
import { isErrorBurst } from '../../changes/change.ts';
import { CLOCK_TOLERANCE_MS, QUIET_GAP_MS, SETTLE_MS, TIMEOUT_MS } from '../../read/time-scales.ts';
import { isInfo } from '../../records/observations/observed.ts';
import { durationOf, endOf, lineCount, type Spell, spellsOf } from '../../records/observations/spells.ts';
import { examplesOf } from '../../records/requests/written-faults.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import {
  type Candidate,
  cite,
  citeAll,
  citeLine,
  type Detector,
  type EvidenceLine,
  ramp,
  term,
  WEIGHT,
} from './detector.ts';
import { citeChange, nodesNamed } from './fact-candidate.ts';
import { type Rollout, rolloutsOf } from './rollouts.ts';
import { type StatedFault, statedFaults, transientInMaintenance } from './stated-fault.ts';

const VERSION_MISMATCH: StatedFault = {
  pattern: 'version-skew',
  message: 'incompatible-version',
  signals: ['version-mismatch'],
  culprit: 'subject',
  minLines: 2,
};

const SCHEMA_MISMATCH: StatedFault = {
  pattern: 'version-skew',
  message: 'schema-mismatch',
  signals: ['schema-mismatch'],
  culprit: 'observer',
  minLines: 3,
  features: ({ spell }, timeline) => ({ duringMaintenance: transientInMaintenance(spell, timeline) }),
  // A database logs the bad queries of its clients. The client is the better lead if it logs them too.
  accepts: ({ observer, signal, timeMs }, { observations }) =>
    observer.kind !== 'database' ||
    !observations
      .find([signal], { fromMs: timeMs - CLOCK_TOLERANCE_MS, toMs: timeMs + CLOCK_TOLERANCE_MS })
      .some((other) => other.observer.kind === undefined),
};

/** Failures of one kind that begin at some point and go on. */
interface Failures extends Period {
  /** `mismatch`: two versions do not fit. `input`: data cannot be parsed. `code`: an exception. `other`: any error. */
  readonly kind: 'mismatch' | 'input' | 'code' | 'other';
  readonly nodes: readonly Node[];
  readonly count: number;
  /** They name another node that has a log, which may be the one that fails. */
  readonly namesCallee: boolean;
  readonly evidence: readonly EvidenceLine[];
}

const KIND_OF_SIGNAL: ReadonlyMap<Signal, Failures['kind']> = new Map([
  ['version-mismatch', 'mismatch'],
  ['schema-mismatch', 'mismatch'],
  ['unreadable-data', 'input'],
  ['program-error', 'code'],
  ['request-failed', 'other'],
]);

/** The least count and duration of failures that are blamed on a rollout, because every start causes a few errors. */
const MIN_FAILURES = { count: 5, lastsMs: TIMEOUT_MS };
const MANY_FAILURES = 50;
/** A spell is new if the earlier lines of its template number at most this share of its own. */
const MAX_EARLIER_SHARE = 0.2;

/** Incompatible versions and schemas, and failures that begin with a new version, a restart or a reload. */
export const release: Detector = {
  id: 'release',
  patterns: ['version-skew', 'faulty-release'],
  detect: (timeline) => [
    ...statedFaults(timeline, VERSION_MISMATCH),
    ...statedFaults(timeline, SCHEMA_MISMATCH),
    ...failingRollouts(timeline),
  ],
};

function failingRollouts(timeline: ClusterTimeline): Candidate[] {
  const rollouts = rolloutsOf(timeline);
  if (rollouts.length === 0) return [];
  const failures = [...newErrors(timeline), ...otherErrors(timeline), ...failedRequests(timeline)].filter(
    ({ count, startMs, endMs }) => count >= MIN_FAILURES.count && endMs - startMs >= MIN_FAILURES.lastsMs,
  );
  return [...groupBy(failures, (one) => rolloutBefore(one, rollouts))].flatMap(([rollout, following]) =>
    rollout ? candidateOf(rollout, following, timeline) : [],
  );
}

/** The spells of each error template that its cluster had hardly logged before. */
function newErrors({ observations }: ClusterTimeline): Failures[] {
  const errors = observations
    .find([...KIND_OF_SIGNAL.keys()])
    .filter((line) => !line.untimed && !isInfo(line));
  const byTemplate = groupBy(
    errors,
    ({ observer, signal, templateId }) => `${observer.cluster} ${signal} ${templateId}`,
  );
  return [...byTemplate.values()].flatMap((lines) => {
    let earlier = 0;
    return spellsOf(lines).flatMap((spell) => {
      const count = lineCount(spell);
      const isNew = earlier <= count * MAX_EARLIER_SHARE;
      earlier += count;
      return isNew ? failuresOf(spell, count) : [];
    });
  });
}

function failuresOf(spell: Spell, count: number): Failures {
  const [{ signal, timeMs }] = spell;
  const kind = KIND_OF_SIGNAL.get(signal) ?? 'other';
  return {
    kind,
    nodes: distinct(spell.map(({ observer }) => observer)),
    startMs: timeMs,
    endMs: timeMs + durationOf(spell),
    count,
    namesCallee: spell.every(({ subjects }) => subjects.some(({ streams }) => streams.length > 0)),
    evidence: citeAll(spell, kind === 'other' ? WEIGHT.key : WEIGHT.cause),
  };
}

/** The new errors that no phrase of the catalog describes. */
function otherErrors(timeline: ClusterTimeline): Failures[] {
  return timeline.changes
    .filter((one) => one.change === 'new' && isErrorBurst(one) && one.signals?.length === 0)
    .map((one) => ({
      kind: 'other',
      nodes: nodesNamed(timeline, one.nodes),
      startMs: one.startMs ?? 0,
      endMs: one.endMs ?? 0,
      count: one.count,
      namesCallee: false,
      evidence: citeChange(timeline, one, WEIGHT.key),
    }));
}

/** Periods in which an access log shows unusually many error responses. */
function failedRequests(timeline: ClusterTimeline): Failures[] {
  return timeline.requestFaults
    .filter(({ problem }) => problem === 'error' || problem === 'rejected')
    .map(({ node, startMs, endMs, bad }) => ({
      kind: 'other',
      nodes: [node],
      startMs,
      endMs,
      count: countOf(bad),
      namesCallee: false,
      evidence: examplesOf(bad).flatMap((line) => citeLine(line, node, WEIGHT.supporting)),
    }));
}

/**
 * The rollout with which some failures begin: that of their own nodes, or else that of another application. A restarted
 * database or broker sends nothing new.
 */
function rolloutBefore({ nodes, startMs }: Failures, rollouts: readonly Rollout[]): Rollout | undefined {
  const recent = rollouts.filter(({ changes }) =>
    changes.some(
      (change) => startMs >= change.startMs - CLOCK_TOLERANCE_MS && startMs <= change.readyMs + QUIET_GAP_MS,
    ),
  );
  return (
    recent.find(({ changes }) => changes.some(({ node }) => nodes.includes(node))) ??
    recent.findLast(({ changes }) =>
      changes.every(({ node, kind }) => kind !== 'reload' && node.kind === undefined),
    )
  );
}

function candidateOf(
  { changes }: Rollout,
  failures: readonly Failures[],
  timeline: ClusterTimeline,
): Candidate {
  const writers = distinct(failures.flatMap(({ nodes }) => nodes));
  const failing = changes.filter(({ node }) => writers.includes(node));
  const blamed = failing.length > 0 ? failing : changes;
  const culprits = distinct(blamed.map(({ node }) => node));
  const own = failures.filter(({ nodes }) => nodes.some((node) => culprits.includes(node)));
  const isSpecific = ({ kind }: Failures): boolean => kind !== 'other';
  // Code that did not change fails on what the changed nodes send.
  const isSkew =
    failures.some(({ kind }) => kind === 'mismatch') || (!own.some(isSpecific) && failures.some(isSpecific));
  const [first = changes[0]] = blamed;
  const lastMs = Math.max(...failures.map(({ endMs }) => endMs));
  const count = Math.max(...failures.map((one) => one.count));
  const features = {
    failures: ramp(count, MIN_FAILURES.count, MANY_FAILURES),
    specificError: failures.some(isSpecific),
    ownErrors: own.some(({ namesCallee }) => !namesCallee),
    newVersion: blamed.some(({ version, kind }) => version !== undefined || kind === 'new-pod'),
    rolledBack: blamed.some(({ nextMs }) => nextMs !== undefined && Math.abs(nextMs - lastMs) <= TIMEOUT_MS),
    outlastsRollout: lastMs > Math.max(...changes.map(({ readyMs }) => readyMs)) + SETTLE_MS,
  };
  return {
    pattern: isSkew ? 'version-skew' : 'faulty-release',
    message: {
      id: 'since-change',
      data: {
        change: term(first.kind === 'reload' || first.kind === 'restart' ? first.kind : 'rollout'),
        from: first.version?.from,
        to: first.version?.to,
        writers,
        count,
      },
    },
    culprits,
    affected: writers,
    interval: { startMs: first.startMs, endMs: endOf(timeline, [{ timeMs: lastMs }]) },
    evidence: [
      ...(first.line ? [cite(first.line, WEIGHT.key, 'change')] : []),
      ...failures.flatMap(({ evidence }) => evidence),
    ],
    features,
  };
}
