/** Groups changes into episodes and ranks them. It uses no pattern. */

import { distinct, groupBy, memoize } from '../../common/collections.ts';
import type { Interval } from '../../common/interval.ts';
import { ALL_TIME, overlap, type Period, unionOf } from '../../common/interval.ts';
import { MIN_FACTOR } from '../../common/statistics/change-test.ts';
import { measuresHarm } from '../../metrics/metric-names.ts';
import { ALARMING, rankSuspects } from '../../requests/suspects.ts';
import {
  type Change,
  inTimeOrder,
  isComplaint,
  isError,
  isErrorBurst,
  OUTAGE_ERRORS,
} from '../changes/change.ts';
import type { ChangeList } from '../changes/find-changes.ts';
import { isBrokenWork } from '../changes/id-changes.ts';
import { AFTERMATH_MS, MAX_BACKOFF_MS, REACTION_MS } from '../read/time-scales.ts';
import { circumstancesOf, NO_CIRCUMSTANCES } from './circumstances.ts';
import { type Episode, episodeOf, MIN_FIT, NOTICED_MS, weightOf } from './episode.ts';
import { hitsMostWork } from './harm.ts';
import { groupByTraces } from './request-groups.ts';
import { type Symptom, textOf } from './symptom.ts';

type Group = [Change, ...Change[]];

/** The points for an episode's relevance, on the scale of `weightOf`. They are chosen, not fitted. */
const POINTS = {
  harm: { high: 2.5, medium: 1, low: 0 },
  background: { steady: -3, stray: -3, startup: -4 },
  words: 4.5,
  time: 3,
  ongoing: 3.5,
  victims: 1,
  /** For the score of its first suspect. */
  explained: 3,
  /** For ten changes or more. */
  breadth: 1,
  /** For each factor of ten in the time since its end, beyond ten minutes. */
  age: -1.5,
  /** For ending at the start of the logs. People collect logs soon after what they want explained. */
  early: -2,
};

/** Only this many episodes get their circumstances, because no answer tells more. */
const MAX_COMPLETED = 12;

/** The episodes of some logs, the most relevant first. */
export function findEpisodes(list: ChangeList, symptom: Symptom): Episode[] {
  const { changes, steady, span, gapMs, traced } = list;
  const all = changes.filter((one) => {
    const { severity, change, versusBaseline, traffic, ids } = one;
    if (ids) return isBrokenWork(one);
    // Fewer calls to a store are less work, as when a cache warms up.
    if (change === 'stopped' && traffic?.requests[0]?.isUnanswered) return false;
    return (
      severity !== 'plain' ||
      (change === 'stopped' && versusBaseline !== 'gone') ||
      (traffic && change === 'surge')
    );
  });
  const ofRequests = groupByTraces(all, list);
  const taken = new Set(ofRequests.flat());
  const signs = all.filter((one) => !taken.has(one));
  // Traces would have shown a link between two services.
  const apart = groupBy(
    signs.filter(({ untested }) => untested === undefined || untested === 'rare'),
    ({ service = '', traffic }) => (traffic ? undefined : traced.has(service) ? service : ''),
  );
  const running = [...apart.values()]
    .flatMap((own) => groupInTime(own, gapMs))
    .flatMap((group) => withoutTrail(group, gapMs));
  // A node that starts during an incident shows it in its start-up.
  const atStartup = signs.filter((one) => {
    if (one.untested !== 'startup') return false;
    const during = isError(one) && !one.isRepeat ? running.find((group) => covers(group, one)) : undefined;
    during?.push(one);
    return during === undefined && (isError(one) || symptom.fit(one) >= MIN_FIT);
  });
  // A fault may fill the whole log.
  const leading = steady.filter(
    (one) =>
      isComplaint(one) &&
      one.versusBaseline !== 'same' &&
      hitsMostWork(one) &&
      (one.requests || !traced.has(one.service ?? '')),
  );
  const build = (groups: readonly (readonly Change[])[], background?: Episode['background']): Episode[] =>
    groups.flatMap((group) => {
      const [first, ...later] = group.toSorted(inTimeOrder);
      return first
        ? { ...episodeOf([first, ...later], background, symptom), circumstances: NO_CIRCUMSTANCES }
        : [];
    });
  const relevance = memoize((episode: Episode) => relevanceOf(episode, span, symptom));
  const complete = (episodes: readonly Episode[]): Episode[] =>
    episodes
      .toSorted((a, b) => relevance(b) - relevance(a))
      .map((one, i) => (i < MAX_COMPLETED ? completed(one, list, symptom) : one));
  const episodes = complete(
    [
      ...build([...ofRequests, ...running]),
      ...build([leading], 'steady'),
      ...build([signs.filter(({ untested }) => untested === 'stray')], 'stray'),
      ...build(groupInTime(atStartup, gapMs), 'startup'),
    ].filter(
      (one) =>
        isTested(one) || traced.size === 0 || (one.harm !== 'low' && !traced.has(one.first.service ?? '')),
    ),
  );

  const ranked = [...episodes, ...complete(build(metricGroups(list, episodes, symptom)))].sort(
    (a, b) => relevance(b) - relevance(a),
  );
  return distinct(firstBurst(ranked, symptom), ranked);
}

/** The longest pause after which the same errors are one problem that comes and goes. */
const RECURRENCE_MS = 2 * MAX_BACKOFF_MS;

/** The episode in which the errors of the leading one began, if that only repeats them and was not asked for by its time. */
function firstBurst([leading, ...others]: readonly Episode[], symptom: Symptom): Episode[] {
  if (leading?.startMs === undefined || symptom.mentions(leading.startMs)) return [];
  const families = leading.changes.filter(isComplaint).map(({ family }) => family);
  const earlier = others
    .filter(
      ({ changes, first, background }) =>
        !background &&
        first.family !== undefined &&
        first.family === leading.first.family &&
        first.nodes[0] === leading.first.nodes[0] &&
        families.every((family) => changes.some((one) => one.family === family)),
    )
    .sort((a, b) => (b.startMs ?? 0) - (a.startMs ?? 0));
  const began = earlier.reduce((later, one) => {
    const pauseMs = (later.startMs ?? 0) - (one.endMs ?? 0);
    return pauseMs > 0 && pauseMs <= RECURRENCE_MS && 10 * one.first.count >= leading.first.count
      ? one
      : later;
  }, leading);
  return families.length > 0 ? [began] : [];
}

/** Adds the circumstances. If the table has a suspect, the change of its weightiest reason leads. */
function completed(episode: Episode, list: ChangeList, symptom: Symptom): Episode {
  const circumstances = circumstancesOf(episode, list, symptom);
  const reasons = circumstances.suspects[0]?.reasons ?? [];
  const [first] = reasons.flatMap((row) =>
    episode.changes.filter(({ requests, requestLines, metric }) =>
      row.fault ? (requests ?? requestLines)?.fault === row.fault : metric?.anomaly.row?.why === row.why,
    ),
  );
  const isEmpty = episode.harm === 'low' && reasons.some(({ measure }) => measure === 'result');
  if (!first?.metric)
    return {
      ...episode,
      circumstances,
      first: first ?? episode.first,
      harm: isEmpty ? 'medium' : episode.harm,
    };
  const isFelt = episode.changes.some(({ metric }) => metric?.anomaly.row?.scope === 'inclusive');
  return { ...episode, circumstances, first, main: first, harm: isFelt ? 'medium' : 'low' };
}

/**
 * The metrics of each suspect whose time no other episode of its service covers, with the errors and latencies of that
 * time. Where nothing measures harm, or the symptom names a metric, any suspect will do.
 */
function metricGroups(
  { changes, table, map, span, requests, metrics }: ChangeList,
  others: readonly Episode[],
  symptom: Symptom,
): Change[][] {
  const joined = new Set(others.flatMap(({ circumstances }) => circumstances.metrics));
  const left = new Set(changes.filter((one) => one.metric && !joined.has(one)));
  const rows = table.filter(({ fault, measure }) => !fault && measure !== 'steps');
  const isBlind = !requests && !metrics?.series.some(measuresHarm);
  const covered = others.filter(
    ({ circumstances }) => circumstances.metrics.length + circumstances.suspects.length > 0,
  );
  const periods: Interval[] = [];
  return (left.size > 0 ? rankSuspects(rows, map, span) : []).flatMap(({ service, score, reasons }) => {
    const [{ period = ALL_TIME }] = reasons;
    const isCovered =
      periods.some((one) => overlap(one, period)) ||
      covered.some(
        ({ nodes, startMs = 0, endMs }) => nodes.includes(service) && overlap({ startMs, endMs }, period),
      );
    const isReason = ({ metric }: Change): boolean =>
      reasons.some(({ why }) => why === metric?.anomaly.row?.why);
    const members = [...left].filter((one) => {
      const { scope, harm = 0, period: own = ALL_TIME } = one.metric?.anomaly.row ?? {};
      return (
        overlap(own, period) && (isReason(one) || (scope === 'inclusive' && !requests && 2 * harm >= score))
      );
    });
    const isAsked = members.some(({ sample }) => symptom.names(sample.message));
    if (isCovered || !members.some(isReason) || !(score >= ALARMING || isBlind || isAsked)) return [];
    periods.push(period);
    return [members];
  });
}

/** Whether an episode shows more than the stray errors that any busy service has. */
function isTested({ changes, background }: Episode): boolean {
  return (
    background === 'steady' ||
    changes.some(
      (one) =>
        one.severity === 'fatal' ||
        one.event === 'exited' ||
        (!one.untested && (isComplaint(one) || one.traffic)),
    )
  );
}

/** Whether a later error quotes an earlier one, as a caller does with the answer of its server. */
function isPassedOn(earlier: Change, later: Change): boolean {
  return (
    isComplaint(earlier) &&
    earlier.sample.message.includes(' ') &&
    textOf(later).includes(earlier.sample.message)
  );
}

function isFaint(change: Change): boolean {
  return change.severity === 'suspect' && !isComplaint(change) && !change.hasFailureSignal;
}

function covers(group: Group, { startMs: timeMs = Number.NaN }: Change): boolean {
  return (
    timeMs >= (group[0].startMs ?? 0) && group.some((one) => isComplaint(one) && (one.endMs ?? 0) >= timeMs)
  );
}

/**
 * Groups changes by time. A change joins a group if it begins soon after a member began or ended, or while a recent
 * burst goes on. What has gone on for long does not take in everything that happens later.
 */
function groupInTime(changes: readonly Change[], gapMs: number): Group[] {
  const groups: Group[] = [];
  let open: Group[] = [];
  for (const change of changes) {
    const { startMs: timeMs = 0 } = change;
    const leadsTo = (member: Change): boolean => {
      const { startMs = 0, endMs = startMs } = member;
      // Lines that only mention a failure are too common to hold an incident together.
      if (isFaint(member) && !isFaint(change)) return timeMs - startMs <= REACTION_MS;
      if (timeMs - startMs <= gapMs) return true;
      if (isFaint(member)) return false;
      if (member.event && member.isOngoing)
        return change.untested === undefined && timeMs - startMs <= NOTICED_MS;
      if (member.untested !== undefined || (member.severity === 'plain' && !member.event)) return false;
      // Slowness can grow for hours before anything fails.
      if (member.change === 'value' && isErrorBurst(change) && !change.isRepeat && timeMs <= endMs)
        return true;
      const isDense =
        member.event !== undefined ||
        member.count * gapMs >= (isError(member) ? 1 : MIN_FACTOR) * (endMs - startMs);
      if (timeMs < endMs - REACTION_MS)
        return isDense && (timeMs - startMs <= MAX_BACKOFF_MS || isPassedOn(member, change));
      return timeMs - endMs <= gapMs / 2;
    };
    open = open.filter((own) =>
      own.findLast(({ startMs = 0, endMs = startMs }) => endMs + NOTICED_MS >= timeMs),
    );
    const group = open.findLast((own) => own.findLast(leadsTo));
    if (group) group.push(change);
    else {
      const begun: Group = [change];
      groups.push(begun);
      open.push(begun);
    }
  }
  return groups;
}

/**
 * Splits the changes far from any tested complaint or node event off a group with an error burst, because in a noisy
 * log single lines form a chain of any length.
 */
function withoutTrail(group: Group, gapMs: number): Group[] {
  if (!group.some(isErrorBurst)) return [group];
  const anchors = group.filter((one) => one.event || (isComplaint(one) && one.untested === undefined));
  const isNear = unionOf(
    anchors.map(({ startMs = 0, endMs = startMs }) => ({
      startMs: startMs - gapMs,
      endMs: endMs + 2 * gapMs,
    })),
  );
  return [...groupBy(group, ({ startMs = 0 }) => isNear(startMs)).values()].flatMap((part) =>
    groupInTime(part, gapMs),
  );
}

/** Whether a line is logged less than once a minute, and too seldom for an outage. */
function isTrickle({ family, change, severity, count, startMs = 0, endMs = startMs }: Change): boolean {
  const isLine = family !== undefined && change === 'new' && severity !== 'fatal';
  return isLine && count < OUTAGE_ERRORS && count * AFTERMATH_MS < endMs - startMs;
}

function relevanceOf(episode: Episode, span: Period, symptom: Symptom): number {
  const { changes, main, first, harm, background, isOngoing, startMs, endMs = span.endMs } = episode;
  const complaints = changes.filter(isComplaint);
  const isNamed =
    background === undefined &&
    [startMs, first.startMs].some((ms) => ms !== undefined && symptom.mentions(ms));
  // A line or two at the very end, or without a time, does not show that anything goes on. Nor does a trickle.
  const isBlip =
    startMs === undefined ||
    changes.every(isTrickle) ||
    (harm === 'low' && !first.traffic && !first.ids && complaints.every(({ count }) => count <= 2));
  // A line that merely coincides with a fault of requests does not make it the one that was reported.
  const telling = first.requests && !background ? changes.filter(({ requests }) => requests) : changes;
  const fit = telling.reduce((best, one) => Math.max(best, symptom.fit(one)), 0);
  const ageMs = isNamed ? 0 : span.endMs - endMs;
  return (
    weightOf(main) +
    (background
      ? POINTS.background[background]
      : POINTS.harm[harm] + POINTS.breadth * Math.min(1, Math.log10(changes.length))) +
    POINTS.words * fit +
    POINTS.explained * (episode.circumstances.suspects[0]?.score ?? 0) * (first.metric ? 2 : 1) +
    POINTS.time * Number(isNamed) +
    (isOngoing && (complaints.length > 0 || first.traffic || first.ids)
      ? POINTS.ongoing / (isBlip ? 3 : 1)
      : 0) +
    POINTS.victims *
      Number(
        !background &&
          new Set(complaints.flatMap(({ nodes, requests }) => [...nodes, ...(requests?.callers ?? [])]))
            .size > 1,
      ) +
    POINTS.early * (1 - fit) * (ageMs / Math.max(MAX_BACKOFF_MS, span.endMs - span.startMs)) +
    POINTS.age * Math.log10(Math.max(1, ageMs / MAX_BACKOFF_MS))
  );
}
