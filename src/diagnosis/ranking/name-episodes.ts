/** Patterns name episodes and create none. This step joins the two, and decides what may be called a root cause. */

import type { Severity } from '../../catalog/patterns/categories.ts';
import { SEVERITIES } from '../../catalog/patterns/categories.ts';
import { distinct, groupBy, memoize } from '../../common/collections.ts';
import type { Change } from '../changes/change.ts';
import { inTimeOrder, isComplaint, isError, isErrorBurst } from '../changes/change.ts';
import { countRecords } from '../changes/line-kinds.ts';
import { quoteBriefly, shorten } from '../changes/record-text.ts';
import type { Candidate, EvidenceLine } from '../detectors/detector.ts';
import { WEIGHT } from '../detectors/detector.ts';
import { keyLinesOf } from '../episodes/choose-lines.ts';
import type { Episode } from '../episodes/episode.ts';
import { MOST, standsOut } from '../episodes/episode.ts';
import { AFTERMATH_MS, CLOCK_TOLERANCE_MS, contains, LONG_TIMEOUT_MS, TIMEOUT_MS } from '../evidence/time.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import type { Node } from '../topology/node.ts';
import { isSerious } from './conclusions.ts';
import type { Ranked } from './ranked.ts';
import { chainOf } from './ranked.ts';
import type { Scored } from './score.ts';
import { LIKELY, scoreCandidate } from './score.ts';

/** A finding needs this confidence to name an episode. */
const CREDIBLE = 0.3;
/** The highest confidence of a finding below the bar. */
const BELOW_BAR = 0.75;
const MAX_PROGRAM_ERRORS = 20;
const TITLE_CHARS = 110;
const FRAME_CHARS = 100;

/** The findings in the order of their episodes, and the finding that names each episode. */
export interface Named {
  readonly findings: readonly Ranked[];
  readonly names: ReadonlyMap<Episode, Ranked>;
}

/**
 * @param ranked root causes first, the best first
 * @param episodes the most relevant first
 */
export function nameEpisodes(
  ranked: readonly Ranked[],
  episodes: readonly Episode[],
  timelines: readonly ClusterTimeline[],
  misreadFiles: ReadonlySet<string>,
): Named {
  const roots = ranked.filter(({ cause, lead }) => !cause && !lead.candidate.caveats?.isRisk);
  const chains = groupBy(ranked, (one) => chainOf(one).at(-1));
  const explains = (root: Ranked, change: Change): boolean =>
    (chains.get(root) ?? []).some(({ group }) =>
      group.members.some((one) => accountsFor(one, change, root.impact?.isWidespread === true)),
    );
  const names = new Map<Episode, Ranked>();
  for (const [i, episode] of episodes.entries()) {
    const { first, main, suspect, background, harm } = episode;
    const fits = (root: Ranked): boolean =>
      root.confidence >= CREDIBLE &&
      (root.background === undefined ||
        (root.background === 'chronic' && background === 'steady' && i === 0)) &&
      ([first, main, suspect ?? first].some((one) => explains(root, one)) ||
        ((root.confidence >= LIKELY || root.impact?.isMeasured === true) &&
          (background === 'steady'
            ? root.lead.candidate.interval.endMs === undefined &&
              isError(first) &&
              root.lead.pattern.role !== 'symptom' &&
              (first.share ?? 0) >= MOST
            : !background && beginsIn(root, episode))));
    const own = roots.filter((root) => beginsIn(root, episode) && fits(root));
    const needsFinding =
      i < MAX_PROGRAM_ERRORS &&
      (harm !== 'low' ||
        (i === 0 &&
          (episode.fitsSymptom ||
            (suspect?.event !== 'shutdown' && (standsOut(episode) || background === 'stray')))));
    const name =
      own.find((root) => !isOutlived(root, episode)) ??
      own[0] ??
      roots.find((root) => root.confidence >= LIKELY && fits(root)) ??
      (needsFinding ? programError(episode, timelines, misreadFiles) : undefined);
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
    findings: distinct(
      ofHarmful,
      likely,
      [...names.values()].filter(isSerious),
      [...names.values()],
      ranked,
    ).map(review),
    names: new Map([...names].map(([episode, name]) => [episode, review(name)])),
  };
}

/**
 * The bar for a root cause: it is likely, a second template or node supports it, something suffered, and it explains the
 * earliest error or the silent node of its episode. No finding rests on keywords alone or on a misread file.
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
  // Slowness is an effect, and info lines of one node do not explain an error.
  if (isError(first) && (lead.pattern.id === 'latency-spike' || (impact.isRoutine && !impact.isWidespread)))
    return false;
  if (isOutlived(one, episode)) return false;
  const blamesSuspect = one.group.members.some(({ candidate }) =>
    candidate.culprits.some(({ name }) => suspect?.nodes.includes(name)),
  );
  return (
    background === undefined &&
    (explains(first) || (suspect !== undefined && blamesSuspect && explains(suspect)))
  );
}

/** What was over before errors began that still go on is not their cause. */
function isOutlived({ group }: Ranked, { main }: Episode): boolean {
  return (
    main.isOngoing === true &&
    main.untested === undefined &&
    group.members.every(
      ({ candidate }) => (candidate.interval.endMs ?? Infinity) + TIMEOUT_MS < (main.startMs ?? 0),
    )
  );
}

function beginsIn({ group }: Ranked, { startMs = -Infinity, endMs }: Episode): boolean {
  return group.members.some(({ candidate }) =>
    contains({ startMs, endMs }, candidate.interval.startMs, LONG_TIMEOUT_MS),
  );
}

/** The harm of an episode counts in full, however doubtful its explanation is. */
function withHarm(severity: Severity, episodes: readonly Episode[]): Severity {
  return SEVERITIES.find((one) => one === severity || episodes.some(({ harm }) => harm === one)) ?? severity;
}

/** What shows in no episode did little harm. */
function withoutEpisode({ severity, lead, impact }: Ranked): Severity {
  if (severity === 'info' || severity === 'low') return severity;
  return impact?.isObserved || lead.candidate.caveats?.isRisk ? 'medium' : 'low';
}

/** A widespread fault accounts for whatever begins with it or at its end. Any other only for what it is about. */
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

/** The finding of an episode with errors that no pattern explains. It says where to look, so its score is its confidence. */
function programError(
  episode: Episode,
  timelines: readonly ClusterTimeline[],
  misreadFiles: ReadonlySet<string>,
): Ranked | undefined {
  const { first, suspect, changes, background, isOngoing, harm } = episode;
  const nodes = new Map(timelines.flatMap((timeline) => timeline.nodes.map((node) => [node.name, node])));
  const nodesOf = (names: readonly string[]): Node[] => names.flatMap((name) => nodes.get(name) ?? []);
  const [writer] = nodesOf(first.nodes);
  const timeline = timelines.find((one) => writer && one.nodes.includes(writer));
  if (
    !writer ||
    !timeline ||
    !(isComplaint(first) || first.event === 'exited') ||
    misreadFiles.has(first.sample.file)
  )
    return undefined;
  const evidence = distinct(keyLinesOf(episode), suspect ? [suspect] : []).map(
    ({ sample: { quote, line, message }, nodes: names, event }, i, all): EvidenceLine => ({
      ...quote,
      ...(event && { note: 'last-line' }),
      node: nodesOf(names)[0] ?? writer,
      weight: WEIGHT.cause + 2 * (all.length - i),
      head: quote.line === line ? undefined : message,
    }),
  );
  const data = {
    error: quoteBriefly(first.sample, TITLE_CHARS),
    writer,
    writers: nodesOf(first.nodes),
    count: first.count,
    frame: first.sample.trace?.frame && shorten(first.sample.trace.frame, FRAME_CHARS),
    silent: nodesOf(suspect?.nodes ?? []),
  };
  const { startMs = timeline.startMs } = suspect && inTimeOrder(suspect, first) < 0 ? suspect : first;
  const candidate: Candidate = {
    pattern: 'program-error',
    message: { id: background === 'steady' ? 'steady' : 'unexplained', data },
    culprits: suspect ? data.silent : [writer],
    affected: nodesOf(episode.nodes),
    interval: { startMs, endMs: isOngoing ? undefined : (episode.endMs ?? startMs) },
    evidence,
    support: countRecords(changes.filter(isError)),
    features: { fatal: first.severity === 'fatal' },
    caveats: { endUnconfirmed: true },
  };
  const lead = { ...scoreCandidate(candidate, { id: 'unexplained' }, timeline), alternatives: [] };
  const unknown = { cause: undefined, background: undefined, impact: undefined, features: undefined };
  return {
    lead,
    group: { kind: 'single', members: [lead] },
    confidence: lead.score,
    severity: isError(first) ? 'medium' : harm,
    ...unknown,
  };
}
