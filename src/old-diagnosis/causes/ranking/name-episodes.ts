/** Matches findings to episodes, and decides which findings are confirmed as root causes. It creates no episode. */

import { SEVERITIES, type Severity } from '../../../catalog/patterns/categories.ts';
import { distinct, groupBy, memoize } from '../../../common/collections.ts';
import { contains, spanOf } from '../../../common/interval.ts';
import type { Node } from '../../../system/node.ts';
import { type Change, isError, isErrorBurst } from '../../changes/change.ts';
import { type Episode, standsOut } from '../../episodes/episode.ts';
import { hitsMostWork } from '../../episodes/harm.ts';
import { AFTERMATH_MS, CLOCK_TOLERANCE_MS, LONG_TIMEOUT_MS, TIMEOUT_MS } from '../../read/time-scales.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import { isSerious } from './conclusions.ts';
import { programError } from './program-error.ts';
import { chainOf, type Ranked } from './ranked.ts';
import { isOfProject, LIKELY, type Scored } from './score.ts';

/** A finding needs this confidence to name an episode. */
const CREDIBLE = 0.3;
/** The highest confidence of a finding whose root cause fails `passesBar`. */
const BELOW_BAR = 0.75;
const MAX_PROGRAM_ERRORS = 20;

/** The findings in the order of their episodes, and the finding that names each episode. */
export interface Named {
  readonly findings: readonly Ranked[];
  readonly names: ReadonlyMap<Episode, Ranked>;
}

/**
 * Picks the finding that names each episode, then orders the findings and revises their confidence and severity.
 * @param ranked root causes first, the best first
 * @param episodes the most relevant first
 */
export function nameEpisodes(
  ranked: readonly Ranked[],
  episodes: readonly Episode[],
  timelines: readonly ClusterTimeline[],
  misreadFiles: ReadonlySet<string>,
  traced: ReadonlySet<string> = new Set(),
): Named {
  const roots = ranked.filter(({ cause, lead }) => !cause && !lead.candidate.caveats?.isRisk);
  const chains = groupBy(ranked, (one) => chainOf(one).at(-1));
  const explains = (root: Ranked, change: Change): boolean =>
    (chains.get(root) ?? []).some(({ group }) =>
      group.members.some((one) => accountsFor(one, change, root.impact?.isWidespread === true)),
    );
  const names = new Map<Episode, Ranked>();
  for (const [i, episode] of episodes.entries()) {
    const fitting = roots.filter((root) =>
      canName(root, episode, i === 0, (change) => explains(root, change)),
    );
    const own = fitting.filter((root) => beginsIn(root, episode));
    const name =
      own.find((root) => !isOutlived(root, episode)) ??
      own[0] ??
      fitting.find(({ confidence }) => confidence >= LIKELY) ??
      (needsFinding(episode, i) ? programError(episode, timelines, misreadFiles) : undefined);
    if (name !== undefined) names.set(episode, name);
  }
  const homes = groupBy(names, ([, name]) => name);
  const review = memoize((one: Ranked): Ranked => {
    const cause = one.cause && review(one.cause);
    const own = homes.get(one)?.map(([episode]) => episode);
    const [home = episodes.find(({ changes }) => changes.some((change) => explains(one, change)))] =
      own ?? [];
    const isConfirmed = cause ? cause.isConfirmed : passesBar(one, home, (change) => explains(one, change));
    const confidence = isConfirmed ? one.confidence : Math.min(one.confidence, BELOW_BAR);
    const severity = own
      ? withHarm(one.severity, own)
      : cause || home || one.impact?.isMeasured
        ? one.severity
        : withoutEpisode(one);
    return {
      ...one,
      cause,
      confidence,
      severity,
      isConfirmed,
      isOngoing:
        own?.some(({ changes }) =>
          changes.some((change) => change.isOngoing && isErrorBurst(change) && explains(one, change)),
        ) ?? false,
      isLead: own !== undefined && home === episodes[0],
      background: own ? undefined : one.background,
    };
  });
  // Wrong data shows in no count, so it may have no episode. It comes after those that did harm.
  const ofHarmful = [...names].flatMap(([{ harm, fitsSymptom }, name], i) =>
    (harm !== 'low' || fitsSymptom) && i === 0 ? name : [],
  );
  const likely = roots.filter(
    (one) => !one.background && one.confidence >= LIKELY && one.impact?.isMeasured && !homes.has(one),
  );
  return {
    findings: distinct(ofHarmful, likely, [...names.values()].filter(isSerious), [...names.values()], ranked)
      .filter((one) =>
        chainOf(one).some((link) => homes.has(link) || isOfProject(link.lead) || !isUnfelt(link, traced)),
      )
      .map(review),
    names: new Map([...names].map(([episode, name]) => [episode, review(name)])),
  };
}

/** Whether a finding may name an episode: it explains a key line, or is likely or measured and coincides with it. */
function canName(
  root: Ranked,
  episode: Episode,
  isFirst: boolean,
  explains: (change: Change) => boolean,
): boolean {
  const { first, main, suspect = first, background } = episode;
  const { confidence, impact, lead } = root;
  const isChronicLead = root.background === 'chronic' && background === 'steady' && isFirst;
  if (confidence < CREDIBLE || (root.background !== undefined && !isChronicLead)) return false;
  if (first.requests || first.traffic) return namesRequests(root, episode, explains);
  if ([first, main, suspect].some(explains)) return true;
  if (confidence < LIKELY && !impact?.isMeasured) return false;
  if (background !== 'steady') return background === undefined && beginsIn(root, episode);
  return (
    hitsMostWork(first) && lead.candidate.interval.endMs === undefined && lead.pattern.role !== 'symptom'
  );
}

/** Whether a finding may name an episode of requests: it begins with it, and explains its callee or its errors. */
function namesRequests({ lead }: Ranked, episode: Episode, explains: (change: Change) => boolean): boolean {
  const { culprits, interval } = lead.candidate;
  const { changes, first, startMs = 0, background } = episode;
  const isAt = (places: readonly (string | undefined)[]): boolean =>
    culprits.some(({ name, cluster }) => places.includes(name) || places.includes(cluster));
  if (background || lead.pattern.role === 'symptom' || Math.abs(interval.startMs - startMs) > LONG_TIMEOUT_MS)
    return false;
  if (isAt([first.requests?.callee]) && explains(first)) return true;
  return (
    isAt(changes.flatMap(({ service, nodes }) => [service, ...nodes])) &&
    changes.some(
      (one) => !one.requests && isErrorBurst(one) && one.service === first.service && explains(one),
    )
  );
}

/** Whether an unnamed episode gets a finding: it did harm, or is the first and stands out or fits the symptom. */
function needsFinding(episode: Episode, rank: number): boolean {
  const { harm, fitsSymptom, suspect, background } = episode;
  if (harm !== 'low') return rank < MAX_PROGRAM_ERRORS;
  const isNotable = suspect?.event !== 'shutdown' && (standsOut(episode) || background === 'stray');
  return rank === 0 && (fitsSymptom || isNotable);
}

/**
 * Whether a finding is confirmed as a root cause: it is likely, a second template or node supports it, it had an
 * impact, and it explains the earliest error or the silent node of its episode.
 */
function passesBar(
  one: Ranked,
  episode: Episode | undefined,
  explains: (change: Change) => boolean,
): boolean {
  const { confidence, impact, lead } = one;
  const { isRisk, nonspecific, mayBePlanned } = lead.candidate.caveats ?? {};
  if (confidence < LIKELY || one.background || lead.isChronic || isRisk || nonspecific || mayBePlanned)
    return false;
  // An episode is a second witness to what a finding measures.
  if (!impact?.isObserved || !(impact.isCorroborated || (impact.isMeasured && episode))) return false;
  if (episode === undefined) return one.impact?.isMeasured === true;
  const { first, suspect, background } = episode;
  // Neither what any fault can cause nor info lines of one node explain an error.
  if (isError(first) && (lead.pattern.role === 'symptom' || (impact.isRoutine && !impact.isWidespread)))
    return false;
  if (isOutlived(one, episode)) return false;
  // Different programs that keep crashing together have a cause in common.
  const programs = distinct(
    one.group.members.flatMap(({ candidate }) => candidate.culprits.map(({ cluster }) => cluster)),
  );
  if (lead.pattern.id === 'crash-loop' && one.group.kind === 'parallel' && programs.length > 1) return false;
  const blamesSuspect = one.group.members.some(({ candidate }) =>
    candidate.culprits.some(({ name }) => suspect?.nodes.includes(name)),
  );
  return (
    background === undefined &&
    (explains(first) || (suspect !== undefined && blamesSuspect && explains(suspect)))
  );
}

/** Whether a finding ended before its episode's ongoing errors began, or long before their last, so that it is not their cause. */
function isOutlived({ group }: Ranked, { main }: Episode): boolean {
  const { isOngoing, untested, startMs = 0, endMs = 0 } = main;
  const { startMs: fromMs, endMs: toMs } = spanOf(
    group.members.map(({ candidate: { interval } }) => ({ ...interval, endMs: interval.endMs ?? Infinity })),
  );
  const isLeftBehind = isError(main) && endMs - toMs > Math.max(AFTERMATH_MS, toMs - fromMs);
  return isOngoing === true && untested === undefined && (toMs + TIMEOUT_MS < startMs || isLeftBehind);
}

function beginsIn({ group }: Ranked, { startMs = -Infinity, endMs }: Episode): boolean {
  return group.members.some(({ candidate }) =>
    contains({ startMs, endMs }, candidate.interval.startMs, LONG_TIMEOUT_MS),
  );
}

/** A severity raised to the worst harm of some episodes. Harm counts in full, however doubtful its explanation is. */
function withHarm(severity: Severity, episodes: readonly Episode[]): Severity {
  return SEVERITIES.find((one) => one === severity || episodes.some(({ harm }) => harm === one)) ?? severity;
}

/** Whether a finding is about traced services, whose requests would show its harm. False for wrong data and risks. */
function isUnfelt({ lead: { candidate, pattern } }: Ranked, traced: ReadonlySet<string>): boolean {
  const isHidden =
    pattern.category === 'state-sync' || pattern.category === 'message-ordering' || candidate.caveats?.isRisk;
  const isTraced = ({ cluster, partOf = [] }: Node): boolean =>
    [cluster, ...partOf].some((name) => traced.has(name));
  return !isHidden && [...candidate.culprits, ...candidate.affected].some(isTraced);
}

/** The severity of a finding that shows in no episode: at most `medium`, because it did little harm. */
function withoutEpisode({ severity, lead, impact }: Ranked): Severity {
  if (severity === 'info' || severity === 'low') return severity;
  return impact?.isObserved || isOfProject(lead) || lead.candidate.caveats?.isRisk ? 'medium' : 'low';
}

/**
 * Whether a candidate explains a change: it quotes its line, shares a signal at that time, or begins with it. A
 * widespread fault also explains what begins near its start or its end.
 */
function accountsFor(
  { candidate, pattern, isTimed }: Scored,
  change: Change,
  isWidespread: boolean,
): boolean {
  const { sample, signals = [], startMs, untested } = change;
  const { interval, onset, evidence } = candidate;
  const isQuoted = evidence.some(
    ({ file, line }) => file === sample.file && (line === sample.line || line === sample.quote.line),
  );
  const isAbout = pattern.signals.some(({ signal }) => signals.includes(signal));
  if (isQuoted || startMs === undefined || !isTimed) return isQuoted || isAbout;
  const fromMs = Math.min(interval.startMs, onset?.earliestMs ?? Infinity) - TIMEOUT_MS;
  const endMs = interval.endMs ?? Infinity;
  if (startMs < fromMs || startMs > endMs + LONG_TIMEOUT_MS) return false;
  if (isAbout || (untested ?? 'rare') !== 'rare') return isAbout;
  if (Math.abs(startMs - interval.startMs) <= CLOCK_TOLERANCE_MS) return true;
  return isWidespread && (startMs <= interval.startMs + 2 * AFTERMATH_MS || startMs >= endMs - AFTERMATH_MS);
}
