import type { Change } from '../changes/change.ts';
import type { Candidate, Detector } from '../detectors/detector.ts';
import { type Interval, overlap } from '../evidence/time.ts';
import type { Severity } from '../patterns/categories.ts';
import { maxBy } from '../statistics/collections.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import { linkCauses, rootOf } from './causes.ts';
import { type ConfidenceFeatures, confidenceOf, featuresOf, limitOf, severityOf } from './confidence.ts';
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
}

/** The share of its confidence that a root cause keeps if a new error before it, or after it, is unexplained. */
const UNEXPLAINED_FACTOR = { before: 0.75, after: 0.9 };
/** A finding needs this confidence to account for errors and to be listed before unexplained ones. */
const CREDIBLE = 0.3;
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
  candidates: readonly Scored[],
  context: RankingContext = {},
): Ranking {
  const { changes, requested, baseline = [] } = context;
  const isRequested = ({ candidate, isTimed }: Scored): boolean =>
    requested === undefined || !isTimed || overlap(candidate.interval, requested);
  const hasNewFault = candidates.some((one) => !one.isChronic && one.score >= LIKELY && isRequested(one));
  const backgroundOf = (one: Scored): Ranked['background'] => {
    if (baseline.some((usual) => isSameFault(usual, one))) return 'baseline';
    // If nothing else is wrong, a chronic error may be why the logs were collected.
    return one.isChronic && hasNewFault ? 'chronic' : undefined;
  };
  const systems = timelines.map((timeline) => select(candidates.filter((one) => one.timeline === timeline)));
  const judge = (unexplained: readonly Change[]): Ranked[] =>
    systems.flatMap((selected) => judgeSystem(selected, { changes, unexplained, backgroundOf }));

  const firstPass = judge([]);
  const explanations = firstPass
    .filter(isCredible)
    .flatMap(({ group, impact }) =>
      group.members.map((scored) => ({ scored, isWidespread: !!impact?.isWidespread })),
    );
  const unexplained = unexplainedErrors(changes ?? [], explanations);
  const all = inOrder(unexplained.length === 0 ? firstPass : judge(unexplained));

  const touched = all.filter(({ group }) => group.members.some(isRequested));
  const kept = all.filter((one) => touched.some((effect) => chainOf(effect).includes(one)));
  const leading = kept.filter((one) => !one.cause && isCredible(one));
  const errors = programErrors(unexplained, timelines).map(asUnexplained);
  return {
    findings: [...leading, ...errors, ...kept.filter((one) => !leading.includes(one))],
    unexplained,
    outside: all.filter(
      (one) => !kept.includes(one) && !one.cause && !one.background && one.confidence >= LIKELY,
    ),
  };
}

interface Judgment {
  readonly changes: readonly Change[] | undefined;
  readonly unexplained: readonly Change[];
  backgroundOf(one: Scored): Ranked['background'];
}

function judgeSystem(
  selected: readonly Selected[],
  { changes, unexplained, backgroundOf }: Judgment,
): Ranked[] {
  const causes = new Map(
    [false, true].flatMap((isNormal) => [
      ...linkCauses(selected.filter((one) => !!backgroundOf(one) === isNormal)),
    ]),
  );
  const groups = groupAlike(selected, causes);
  const groupOf = new Map(groups.flatMap((group) => group.members.map((one) => [one, group])));
  const judged = new Map<Group<Selected>, Ranked | undefined>();

  const judge = (group: Group<Selected> | undefined): Ranked | undefined => {
    const lead = group?.members[0];
    const best = group && maxBy(group.members, ({ score }) => score);
    if (!group || !lead || !best) return undefined;
    if (judged.has(group)) return judged.get(group);
    // Grouping can close a cycle between consequences; the root cause breaks it.
    judged.set(group, undefined);
    const direct = causes.get(best);
    const cause = direct && (judge(groupOf.get(direct)) ?? judge(groupOf.get(rootOf(best, causes))));
    const root = rootOf(best, causes);
    const related = selected.filter((one) => groupOf.get(rootOf(one, causes)) === groupOf.get(root));
    const impact =
      cause?.impact ??
      impactOf(
        best,
        related.filter((one) => causes.has(one)),
        changes,
      );
    const features = featuresOf(
      best,
      selected.filter((one) => !related.includes(one)),
      cause !== undefined,
    );
    const limit = limitOf(root, impact, features);
    const doubt = cause ? 1 : doubtFrom(unexplained, lead.candidate);
    const confidence = Math.min(confidenceOf(features, best), limit.confidence) * doubt;
    const background = backgroundOf(best);
    const severity = background ? 'info' : severityOf(best.pattern, features, confidence, limit);
    const ranked = { lead, group, cause, confidence, severity, background, impact, features };
    judged.set(group, ranked);
    return ranked;
  };
  return groups.flatMap((group) => judge(group) ?? []);
}

function doubtFrom(unexplained: readonly Change[], { interval }: Candidate): number {
  if (unexplained.length === 0) return 1;
  const isBefore = unexplained.some(({ startMs = 0 }) => startMs < interval.startMs);
  return isBefore ? UNEXPLAINED_FACTOR.before : UNEXPLAINED_FACTOR.after;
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

function isCredible(one: Ranked): boolean {
  const { background, confidence } = chainOf(one).at(-1) ?? one;
  return !background && confidence >= CREDIBLE;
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
  const priorities = new Map(
    findings.map((one) => {
      const consequences = findings.filter((other) => other !== one && chainOf(other).includes(one)).length;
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
