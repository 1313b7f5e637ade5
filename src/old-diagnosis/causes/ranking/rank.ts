import { groupBy, maxBy } from '../../../common/collections.ts';
import type { Interval } from '../../../common/interval.ts';
import { overlap } from '../../../common/interval.ts';
import type { StoredBaseline } from '../../../logs/templates/fingerprint.ts';
import type { Change } from '../../changes/change.ts';
import type { Episode } from '../../episodes/episode.ts';
import type { Excerpt } from '../../read/excerpt.ts';
import type { Candidate, Detector } from '../detectors/detector.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import { linkCauses, rootOf } from './causes.ts';
import { confidenceOf, featuresOf, limitOf, severityOf } from './confidence.ts';
import { type Group, groupAlike } from './group.ts';
import { impactOf } from './impact.ts';
import type { Named } from './name-episodes.ts';
import { nameEpisodes } from './name-episodes.ts';
import type { Ranked } from './ranked.ts';
import { chainOf } from './ranked.ts';
import { LIKELY, type Scored, scoreCandidate } from './score.ts';
import { type Selected, select } from './select.ts';

/** The result of a diagnosis. */
export interface Ranking extends Named {
  /** Likely root causes outside the requested time. */
  readonly outside: readonly Ranked[];
}

/** What candidates are judged against. */
export interface RankingContext {
  /** What changed in the logs. If it is undefined, findings are not checked against it. */
  readonly changes?: readonly Change[] | undefined;
  /** The most relevant first. */
  readonly episodes?: readonly Episode[] | undefined;
  /** The errors and warnings that occur all the time. */
  readonly steady?: readonly Change[] | undefined;
  /** The services whose spans show how they are doing. */
  readonly traced?: ReadonlySet<string> | undefined;
  readonly requested?: Interval | undefined;
  /** The likely faults of the baseline. */
  readonly baseline?: StoredBaseline['faults'] | undefined;
  /** Whether a memory calls a line harmless. No finding rests on such lines. */
  readonly isExpected?: ((line: Excerpt) => boolean) | undefined;
  /** When a node that is ready now had finished its first start. No finding rests on earlier lines alone. */
  readonly readyMsOf?: ((node: string) => number | undefined) | undefined;
  /** The files whose records were misread. No finding rests on them. */
  readonly misreadFiles?: ReadonlySet<string> | undefined;
}

/** The adjustments to confidence that order findings: up for consequences and failed requests, down for a symptom. */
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
  const {
    changes,
    steady = [],
    episodes,
    requested,
    isExpected,
    baseline = [],
    misreadFiles = new Set(),
  } = context;
  const isMisread = ({ file }: Excerpt): boolean => misreadFiles.has(file);
  const isOfStart = ({ evidence, interval }: Candidate): boolean =>
    evidence.length > 0 &&
    evidence.every(
      ({ node, timeMs = Infinity }) =>
        Math.max(timeMs, interval.endMs ?? 0) <= (context.readyMsOf?.(node.name) ?? -Infinity),
    );
  const candidates = proposed.filter(
    ({ candidate }) =>
      !isOfStart(candidate) &&
      !restsOn(candidate, isMisread) &&
      !(isExpected && restsOn(candidate, isExpected)),
  );
  const isRequested = ({ candidate, isTimed }: Scored): boolean =>
    requested === undefined || !isTimed || overlap(candidate.interval, requested);
  const hasNewFault = candidates.some((one) => !one.isChronic && one.score >= LIKELY && isRequested(one));
  const steadyTemplates = new Set(steady.map(({ templateId }) => templateId));
  for (const { templateId, untested } of changes ?? [])
    if (untested !== 'startup') steadyTemplates.delete(templateId);
  const backgroundOf = (one: Scored): Ranked['background'] => {
    if (one.isInBaseline || baseline.some((usual) => isSameFault(usual, one))) return 'baseline';
    // A chronic error can still name an episode of steady errors.
    return (one.isChronic && (hasNewFault || episodes)) || restsOnTemplates(one, steadyTemplates)
      ? 'chronic'
      : undefined;
  };
  const candidatesOf = groupBy(candidates, ({ timeline }) => timeline);
  const assessed = timelines.flatMap((timeline) =>
    assessSystem(select(candidatesOf.get(timeline) ?? []), changes, backgroundOf),
  );

  const all = inOrder(assessed);
  const touched = new Set(all.filter(({ group }) => group.members.some(isRequested)).flatMap(chainOf));
  const kept = all.filter((one) => touched.has(one));
  return {
    ...(episodes
      ? nameEpisodes(kept, episodes, timelines, misreadFiles, context.traced)
      : { findings: kept, names: new Map() }),
    outside: all.filter(
      (one) => !touched.has(one) && !one.cause && !one.background && one.confidence >= LIKELY,
    ),
  };
}

/** Whether at least half of a candidate's weightiest lines pass a test. */
function restsOn({ evidence, pairs = [] }: Candidate, test: (line: Excerpt) => boolean): boolean {
  const highest = maxBy(evidence, ({ weight }) => weight)?.weight;
  const lines = [
    ...evidence.filter(({ weight }) => weight === highest),
    ...pairs.flatMap(({ lines }) => lines),
  ];
  return 2 * lines.filter(test).length >= lines.length;
}

function assessSystem(
  selected: readonly Selected[],
  changes: readonly Change[] | undefined,
  backgroundOf: (one: Scored) => Ranked['background'],
): Ranked[] {
  const causes = new Map(
    [false, true].flatMap((isNormal) => [
      ...linkCauses(selected.filter((one) => !!backgroundOf(one) === isNormal)),
    ]),
  );
  const groups = groupAlike(selected, causes);
  const groupOf = new Map(groups.flatMap((group) => group.members.map((one) => [one, group])));
  const rootGroupOf = new Map(selected.map((one) => [one, groupOf.get(rootOf(one, causes))]));
  const assessed = new Map<Group<Selected>, Ranked | undefined>();

  const assess = (group: Group<Selected> | undefined): Ranked | undefined => {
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
    const confidence = Math.min(confidenceOf(features, best), limit.confidence);
    const background = backgroundOf(best);
    const severity = background ? 'info' : severityOf(best.pattern, features, confidence, limit);
    const result = { lead, group, cause, confidence, severity, background, impact, features };
    assessed.set(group, result);
    return result;
  };
  return groups.flatMap((group) => assess(group) ?? []);
}

/** Whether all of a candidate's evidence is of some templates. */
function restsOnTemplates(
  { candidate: { evidence, pairs = [] } }: Scored,
  ids: ReadonlySet<number | undefined>,
): boolean {
  return (
    pairs.length === 0 && evidence.every(({ observation }) => observation && ids.has(observation.templateId))
  );
}

/** The likely faults among some candidates, once for each culprit. */
export function likelyFaults(candidates: readonly Scored[]): StoredBaseline['faults'] {
  const faults = candidates
    .filter(({ score }) => score >= LIKELY)
    .flatMap(({ candidate: { pattern, culprits } }) => culprits.map(({ name }) => ({ pattern, node: name })));
  return [...new Map(faults.map((fault) => [`${fault.pattern} ${fault.node}`, fault])).values()];
}

function isSameFault({ pattern, node }: StoredBaseline['faults'][number], { candidate }: Scored): boolean {
  return pattern === candidate.pattern && candidate.culprits.some(({ name }) => name === node);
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
