import type { Severity } from '../../catalog/patterns/categories.ts';
import { groupBy, maxBy } from '../../common/collections.ts';
import type { Change } from '../changes/change.ts';
import { isErrorBurst } from '../changes/new-errors.ts';
import type { Candidate, Detector } from '../detectors/detector.ts';
import { type Interval, overlap } from '../evidence/time.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import { linkCauses, rootOf } from './causes.ts';
import {
  type ConfidenceFeatures,
  confidenceOf,
  featuresOf,
  type Limit,
  limitOf,
  severityOf,
} from './confidence.ts';
import { type Group, groupAlike } from './group.ts';
import { type Impact, impactOf } from './impact.ts';
import { LIKELY, type Scored, scoreCandidate } from './score.ts';
import { type Selected, select } from './select.ts';
import { programErrors, unexplainedErrors } from './unexplained.ts';

/** A finding before it is put into words. */
export interface Ranked {
  /** The candidate that its title and summary describe: the first of its group. */
  readonly lead: Selected;
  readonly group: Group<Selected>;
  readonly cause: Ranked | undefined;
  readonly confidence: number;
  readonly severity: Severity;
  /** Set if it is part of the system's normal: present throughout the logs, or in a healthy run too. */
  readonly background: 'chronic' | 'baseline' | undefined;
  /** That of its root cause; undefined for an unexplained error. */
  readonly impact: Impact | undefined;
  readonly features: ConfidenceFeatures | undefined;
}

/** The result of a diagnosis. */
export interface Ranking {
  /** Root causes, then consequences, then background. */
  readonly findings: readonly Ranked[];
  /** New errors that no known pattern explains, the most important first. */
  readonly unexplained: readonly Change[];
  /** Likely root causes outside the requested time. */
  readonly outside: readonly Ranked[];
}

/** What candidates are judged against. */
export interface RankingContext {
  /** What changed in the logs. If it is undefined, findings are not checked against it. */
  readonly changes?: readonly Change[] | undefined;
  readonly requested?: Interval | undefined;
  /** The candidates of a healthy run. */
  readonly baseline?: readonly Scored[] | undefined;
  /** The files whose records were misread. No finding rests on them. */
  readonly misreadFiles?: ReadonlySet<string> | undefined;
}

/** The share of its confidence that a root cause keeps if a new error before it, or after it, is unexplained. */
const UNEXPLAINED_FACTOR = { before: 0.75, after: 0.9 };
/** A finding needs this confidence to account for errors and to be listed before unexplained ones. */
const CREDIBLE = 0.3;
/** This share of the time of the logs counts as their start, and as their end. */
const EDGE_SHARE = 0.05;
/** In the order of root causes, what users felt comes before what is more certain but harmed nobody, and a fault before a symptom. */
const PRIORITY = {
  perConsequence: 0.03,
  maxConsequences: 5,
  failedRequests: 20,
  userImpact: 0.2,
  symptom: 0.1,
};

/** Runs the detectors on one system and scores what they propose. */
export function detect(timeline: ClusterTimeline, detectors: readonly Detector[]): Scored[] {
  const hasEvidence = ({ evidence, pairs = [] }: Candidate): boolean => evidence.length + pairs.length > 0;
  return detectors.flatMap((detector) =>
    detector
      .detect(timeline)
      .filter(hasEvidence)
      .map((candidate) => scoreCandidate(candidate, detector, timeline)),
  );
}

/** Selects among the candidates of all systems, links effects to causes, and sets confidence, severity and order. */
export function rank(
  timelines: readonly ClusterTimeline[],
  proposed: readonly Scored[],
  context: RankingContext = {},
): Ranking {
  const { changes, requested, baseline = [], misreadFiles = new Set() } = context;
  const candidates = proposed.filter(({ candidate }) => !restsOn(candidate, misreadFiles));
  const isRequested = ({ candidate, isTimed }: Scored): boolean =>
    requested === undefined || !isTimed || overlap(candidate.interval, requested);
  const hasNewFault = candidates.some((one) => !one.isChronic && one.score >= LIKELY && isRequested(one));
  const hasBurst = changes?.some(isErrorBurst) ?? false;
  const backgroundOf = (one: Scored): Ranked['background'] => {
    if (baseline.some((usual) => isSameFault(usual, one))) return 'baseline';
    // If nothing else is wrong, a chronic error may be why the logs were collected.
    if (one.isChronic) return hasNewFault || hasBurst ? 'chronic' : undefined;
    return hasBurst && one.score < LIKELY && spansLogs(one) ? 'chronic' : undefined;
  };
  const candidatesOf = groupBy(candidates, ({ timeline }) => timeline);
  const assessed = timelines.flatMap((timeline) =>
    assessSystem(select(candidatesOf.get(timeline) ?? []), changes, backgroundOf),
  );

  // Among steady stray errors, some always fit a pattern weakly. They must not outrank or account for a burst.
  const minScore = changes?.some(({ isStray }) => isStray) ? LIKELY : 0;
  const isCredible = (one: Ranked): boolean => hasCredibleRoot(one, minScore);

  const firstPass = judge(assessed, []);
  const explanations = firstPass
    .filter(isCredible)
    .flatMap(({ group, impact }) =>
      group.members.map((scored) => ({ scored, isWidespread: !!impact?.isWidespread })),
    );
  const unexplained = unexplainedErrors(changes ?? [], explanations).filter(
    ({ sample }) => !misreadFiles.has(sample.file),
  );
  const all = inOrder(unexplained.length === 0 ? firstPass : judge(assessed, unexplained));

  const touched = new Set(all.filter(({ group }) => group.members.some(isRequested)).flatMap(chainOf));
  const kept = all.filter((one) => touched.has(one));
  const isLeading = (one: Ranked): boolean => !one.cause && isCredible(one);
  const errors = programErrors(unexplained, timelines).map(asUnexplained);
  return {
    findings: [...kept.filter(isLeading), ...errors, ...kept.filter((one) => !isLeading(one))],
    unexplained,
    outside: all.filter(
      (one) => !touched.has(one) && !one.cause && !one.background && one.confidence >= LIKELY,
    ),
  };
}

/** Whether at least half of a candidate's weightiest lines are in some files. */
function restsOn({ evidence, pairs = [] }: Candidate, files: ReadonlySet<string>): boolean {
  if (files.size === 0) return false;
  const highest = maxBy(evidence, ({ weight }) => weight)?.weight;
  const lines = [
    ...evidence.filter(({ weight }) => weight === highest),
    ...pairs.flatMap(({ lines }) => lines),
  ];
  return 2 * lines.filter(({ file }) => files.has(file)).length >= lines.length;
}

/** What is known about a finding before the unexplained errors are. */
interface Assessed extends Pick<Ranked, 'lead' | 'group' | 'background'> {
  /** The member of its group with the highest score. */
  readonly best: Selected;
  readonly cause: Assessed | undefined;
  readonly impact: Impact;
  readonly features: ConfidenceFeatures;
  readonly limit: Limit;
}

function assessSystem(
  selected: readonly Selected[],
  changes: readonly Change[] | undefined,
  backgroundOf: (one: Scored) => Ranked['background'],
): Assessed[] {
  const causes = new Map(
    [false, true].flatMap((isNormal) => [
      ...linkCauses(selected.filter((one) => !!backgroundOf(one) === isNormal)),
    ]),
  );
  const groups = groupAlike(selected, causes);
  const groupOf = new Map(groups.flatMap((group) => group.members.map((one) => [one, group])));
  const rootGroupOf = new Map(selected.map((one) => [one, groupOf.get(rootOf(one, causes))]));
  const assessed = new Map<Group<Selected>, Assessed | undefined>();

  const assess = (group: Group<Selected> | undefined): Assessed | undefined => {
    const lead = group?.members[0];
    const best = group && maxBy(group.members, ({ score }) => score);
    if (!group || !lead || !best) return undefined;
    if (assessed.has(group)) return assessed.get(group);
    // Grouping can close a cycle between consequences; the root cause breaks it.
    assessed.set(group, undefined);
    const direct = causes.get(best);
    const rootGroup = rootGroupOf.get(best);
    const cause = direct && (assess(groupOf.get(direct)) ?? assess(rootGroup));
    const isRelated = (one: Selected): boolean => rootGroupOf.get(one) === rootGroup;
    const consequences = selected.filter((one) => causes.has(one) && isRelated(one));
    const unrelated = selected.filter((one) => !isRelated(one));
    const impact = cause?.impact ?? impactOf(best, consequences, changes);
    const features = featuresOf(best, unrelated, cause !== undefined);
    const limit = limitOf(rootOf(best, causes), impact, features);
    const result = { lead, group, best, cause, background: backgroundOf(best), impact, features, limit };
    assessed.set(group, result);
    return result;
  };
  return groups.flatMap((group) => assess(group) ?? []);
}

/** Sets the confidence and the severity of findings, given the errors that none of them explains. */
function judge(findings: readonly Assessed[], unexplained: readonly Change[]): Ranked[] {
  const judged = new Map<Assessed, Ranked>();
  const judgeOne = (one: Assessed): Ranked => {
    const known = judged.get(one);
    if (known) return known;
    const { lead, group, best, background, impact, features, limit } = one;
    const cause = one.cause && judgeOne(one.cause);
    const doubt = cause ? 1 : doubtFrom(unexplained, lead.candidate);
    const confidence = Math.min(confidenceOf(features, best), limit.confidence) * doubt;
    const severity = background ? 'info' : severityOf(best.pattern, features, confidence, limit);
    const ranked = { lead, group, cause, confidence, severity, background, impact, features };
    judged.set(one, ranked);
    return ranked;
  };
  return findings.map(judgeOne);
}

function doubtFrom(unexplained: readonly Change[], { interval }: Candidate): number {
  if (unexplained.length === 0) return 1;
  const isBefore = unexplained.some(({ startMs = 0 }) => startMs < interval.startMs);
  return isBefore ? UNEXPLAINED_FACTOR.before : UNEXPLAINED_FACTOR.after;
}

/** Whether a candidate is there at the start of the logs and still at their end. */
function spansLogs({ candidate: { interval }, timeline: { startMs, endMs }, isTimed }: Scored): boolean {
  const edgeMs = (endMs - startMs) * EDGE_SHARE;
  return isTimed && interval.startMs <= startMs + edgeMs && (interval.endMs ?? endMs) >= endMs - edgeMs;
}

function isSameFault(usual: Scored, { candidate }: Scored): boolean {
  return (
    usual.score >= LIKELY &&
    usual.candidate.pattern === candidate.pattern &&
    usual.candidate.culprits.some(({ name }) => candidate.culprits.some((node) => node.name === name))
  );
}

/** A finding and its causes, up to the root cause. */
function chainOf(one: Ranked): Ranked[] {
  return one.cause ? [one, ...chainOf(one.cause)] : [one];
}

function hasCredibleRoot(one: Ranked, minScore: number): boolean {
  const { background, confidence, group } = chainOf(one).at(-1) ?? one;
  return !background && confidence >= CREDIBLE && group.members.some(({ score }) => score >= minScore);
}

/** An unexplained error says where to look and may well be a symptom, so its score is its confidence. */
function asUnexplained(scored: Scored): Ranked {
  const lead = { ...scored, alternatives: [] };
  return {
    lead,
    group: { kind: 'single', members: [lead] },
    cause: undefined,
    confidence: scored.score,
    severity: 'medium',
    background: undefined,
    impact: undefined,
    features: undefined,
  };
}

function inOrder(findings: readonly Ranked[]): Ranked[] {
  const tierOf = ({ background, cause }: Ranked): number => (background ? 2 : cause ? 1 : 0);
  const asCause = groupBy(
    findings.flatMap((one) => chainOf(one).slice(1)),
    (cause) => cause,
  );
  const priorities = new Map(
    findings.map((one) => {
      const consequences = asCause.get(one)?.length ?? 0;
      const wasFelt = (one.impact?.failedRequests ?? 0) >= PRIORITY.failedRequests;
      const bonus = Math.min(consequences, PRIORITY.maxConsequences) * PRIORITY.perConsequence;
      const penalty = one.lead.pattern.role === 'symptom' ? PRIORITY.symptom : 0;
      return [one, one.confidence + bonus - penalty + (wasFelt ? PRIORITY.userImpact : 0)];
    }),
  );
  return findings.toSorted(
    (a, b) =>
      tierOf(a) - tierOf(b) ||
      (priorities.get(b) ?? 0) - (priorities.get(a) ?? 0) ||
      b.lead.score - a.lead.score ||
      a.lead.candidate.interval.startMs - b.lead.candidate.interval.startMs,
  );
}
