/** Changes, episodes and steady errors as sanitized rows, before the size limit is applied. */

import { groupBy } from '../../common/collections.ts';
import { clock } from '../../common/format-numbers.ts';
import type { Period } from '../../common/interval.ts';
import { contains, lengthOf } from '../../common/interval.ts';
import { iso } from '../../common/iso.ts';
import { MAX_QUOTE_CHARS } from '../../common/safety/quote-line.ts';
import { listAndCount } from '../../common/shorten.ts';
import { isProblem } from '../../logs/event.ts';
import type { Conclusion } from '../causes/ranking/conclusions.ts';
import { type Change, inTimeOrder, isComplaint, isError } from '../changes/change.ts';
import type { ChangeList } from '../changes/find-changes.ts';
import { isBrokenWork } from '../changes/id-changes.ts';
import { countRecords, wholeKind } from '../changes/logged-kinds.ts';
import { maskedValue, quoteRecord, quoteWithLogger } from '../changes/record-text.ts';
import { literalWord } from '../changes/recount.ts';
import { shorten, shortenFrame } from '../changes/shorten-text.ts';
import { isDuring, isEcho, isStray, surroundingsOf, unlike } from '../episodes/choose-lines.ts';
import type { Episode } from '../episodes/episode.ts';
import type { Precursor } from '../episodes/just-before.ts';
import { SETTLE_MS } from '../read/time-scales.ts';
import { placeOf } from '../records/nodes/evidence.ts';
import type { ChangeRow } from './answer-schema.ts';
import { tellStory } from './explain/ids.ts';
import { describeChangeNote, memoryName } from './explain/notes.ts';
import { describeOtherPeers, describeWhole, summarizeEpisode, timeOf } from './explain/observed.ts';
import {
  describeOrder,
  describeReach,
  describeSelectors,
  describeUnchanged,
  onlyOrMainly,
} from './explain/requests.ts';
import type { ChangeEntry, EpisodeEntry } from './types.ts';

/** The most change rows that an answer or a report shows. */
const MAX_ROWS = 400;
const MAX_UNCHANGED = 100;
const MAX_NODES = 3;
const MAX_DETAIL_CHARS = 160;
const FRAME_CHARS = 110;
const LINE_CHARS = 200;
/** Errors among this many leading rows are not shortened further. */
const KEY_ROWS = 3;
const MAX_STRAYS = 2;
const MAX_METRICS = 6;
const BRIEF_CHARS = 50;
/** This many leading rows are compared with each other to find redundant ones. */
const MAX_COMPARED = 60;

/**
 * The rows of the leading changes, each with its episode and the flags that decide whether an answer shows it.
 * @param changes the most important first
 * @param episodes those that the answer lists
 * @param precursors what preceded the first of them
 */
export function changeEntries(
  changes: readonly Change[],
  episodes: readonly Episode[],
  precursors: readonly Precursor[],
  list: ChangeList,
): ChangeEntry[] {
  const shown = changes.slice(0, MAX_ROWS);
  const order = new Map(shown.toSorted(inTimeOrder).map((change, i) => [change, i]));
  const members = new Map(
    episodes
      .flatMap((episode, i) =>
        [...surroundingsOf(episode), ...episode.changes].map((change) => [change, i] as const),
      )
      .reverse(),
  );
  const different = new Set(unlike(shown, MAX_COMPARED));
  const told = shown.find(({ ids }) => ids);
  const end = iso(list.span.endMs);
  let strays = 0;
  return shown.map((change, i) => {
    const precursor = precursors.findIndex((one) => one.change === change);
    const at =
      members.get(change) ??
      (precursor >= 0 && episodes.length > 0 ? 0 : episodes.findIndex((one) => isDuring(change, one)));
    const episode = episodes[at];
    const isOrdered = episode?.circumstances.deployments.includes(change);
    const counted = withLaterRuns(change, episode);
    const chars =
      i < KEY_ROWS && (isError(change) || change.requests || change === episode?.first)
        ? MAX_QUOTE_CHARS
        : LINE_CHARS;
    const note = [
      episode && isOrdered ? describeOrder(change, episode) : describeChangeNote(change),
      ...describePrecursor(precursors[precursor], end),
      (change.spellings ?? 1) > 1 && isProblem(change.sample.level) && `${change.spellings} variants`,
      describeOtherPeers(change),
      describeWhole(counted, end).slice(', '.length),
    ]
      .filter(Boolean)
      .join('; ');
    return {
      ...(precursor >= 0 && { precursor }),
      row: {
        ...changeRow(counted),
        ...(note && { note }),
        ...(change.ids && change === told && { story: tellStory(change.ids) }),
        ...(at >= 0 && { episode: episodeId(at) }),
      },
      brief: quoteWithLogger(change.sample, change.nodes, chars),
      body: quoteRecord(change.sample, chars),
      places: [placeOf(change.sample), placeOf(change.sample.quote)],
      order: order.get(change) ?? 0,
      isMeasured:
        change.requests !== undefined || change.ids !== undefined || Boolean(change.selectors?.length),
      // The summary of a later episode of requests is enough, unless that is what was reported.
      isRedundant:
        precursor < 0 &&
        ((at < 0 && isStray(change, list) && (episodes.length > 0 || strays++ >= MAX_STRAYS)) ||
          (episode?.changes.includes(change) &&
            isEcho(change, episode) &&
            (change.startMs ?? 0) < (episode.startMs ?? 0)) ||
          // The episode lists its other metrics.
          (change.metric !== undefined && (episode?.circumstances.metrics.indexOf(change) ?? 0) > 0) ||
          !different.has(change) ||
          // What a node says at its start matters only if it is an error, or in an episode of its own.
          (change.untested === 'startup' &&
            episodes.length > 0 &&
            at < 0 &&
            !isError(change) &&
            !change.isOutlier &&
            !change.versusBaseline) ||
          // An ordinary line that comes now and then is no news.
          (change.severity === 'plain' &&
            change.untested === 'rare' &&
            literalWord(change) === 'surge' &&
            (change.whole?.count ?? 0) > 2 * change.count) ||
          (at > 0 &&
            episode?.first.requests?.fault !== undefined &&
            !(episode.fitsSymptom && change === episode.first))),
      isMinor:
        precursor < 0 &&
        !isError(change) &&
        !isBrokenWork(change) &&
        !change.requests?.fault?.isOngoing &&
        (at !== 0 || (episodes[0]?.harm === 'low' && !isComplaint(change))),
    };
  });
}

/** A new line with its later runs, if its episode lasts through all of them. */
function withLaterRuns(change: Change, episode: Episode | undefined): Change {
  const { whole, ...own } = change;
  const lastMs = episode?.isOngoing ? Infinity : (episode?.endMs ?? 0);
  return whole && literalWord(change) === 'new' && whole.endMs <= lastMs ? { ...own, ...whole } : change;
}

/** Which replicas lack a line, and whether it opens an instance or a job that was still running. */
function describePrecursor(precursor: Precursor | undefined, end: string): string[] {
  const { lacking = [], isNewInstance, job } = precursor ?? {};
  return [
    ...(lacking.length > 0 ? [`not logged by ${listAndCount(lacking, MAX_NODES)}`] : []),
    ...(isNewInstance ? ['new instance'] : []),
    ...(job ? [job.endMs === undefined ? 'no end was found' : `ended at ${timeOf(job.endMs, end)}`] : []),
  ];
}

function episodeId(index: number): string {
  return `E${index + 1}`;
}

export function episodeEntry(
  episode: Episode,
  index: number,
  finding: Conclusion | undefined,
  end: string | undefined,
): EpisodeEntry {
  const { startMs, endMs, nodes, harm } = episode;
  // Use the recovery time of a confirmed finding, because counts cannot show one just before the logs end.
  const recoveredMs =
    finding?.ranked.isConfirmed && !finding.isEndUnconfirmed ? finding.interval.endMs : undefined;
  const isOngoing = episode.isOngoing && (endMs ?? 0) > (recoveredMs ?? -Infinity) + SETTLE_MS;
  const first = isError(episode.first) || episode.first.requests ? episode.first : episode.main;
  const { requests } = first;
  const metrics = episode.circumstances.metrics
    .slice(0, MAX_METRICS)
    .sort(inTimeOrder)
    .map(
      ({ startMs, sample }) =>
        `${startMs === undefined ? '' : `${clock(startMs)} `}${shorten(sample.message, MAX_DETAIL_CHARS)}`,
    );
  const [reaches, unchanged] = [requests ? describeReach(requests) : [], describeUnchanged(episode)];
  return {
    row: {
      id: episodeId(index),
      ...(startMs !== undefined && { start: iso(startMs), end: isOngoing ? null : iso(endMs ?? startMs) }),
      nodes: [...nodes],
      summary:
        summarizeEpisode(episode, first, end) +
        (requests || first.metric || first.traffic ? '' : ` at ${first.sample.file}:${first.sample.line}`),
      ...(finding !== undefined && { finding: finding.id }),
      ...(reaches.length > 0 && { reaches }),
      ...(requests?.example !== undefined && { trace_id: requests.example }),
      ...(metrics.length > 0 && { metrics }),
      ...(unchanged.length > 0 && { unchanged }),
    },
    brief: summarizeEpisode(episode, first, end, BRIEF_CHARS),
    place: placeOf(first.sample),
    isSerious: harm !== 'low',
  };
}

function changeRow(change: Change): ChangeRow {
  const { sample, startMs, endMs, nodes, value } = change;
  const { trace, level, timeMs } = sample;
  const isWrapped = trace !== undefined && !trace.exception.includes(trace.cause);
  const isTimed = timeMs !== undefined && startMs !== undefined;
  const onlyWhere = describeSelectors(change);
  return {
    change: literalWord(change),
    ...(isTimed && { time: iso(startMs) }),
    ...(isTimed && endMs !== undefined && endMs > startMs && { last: iso(endMs) }),
    nodes: nodes.slice(0, MAX_NODES),
    ...(nodes.length > MAX_NODES && { node_count: nodes.length }),
    count: change.count,
    ...(change.whole && { total: change.whole.count }),
    ...(level !== undefined && { level }),
    file: sample.file,
    line: sample.line,
    text: quoteWithLogger(sample, nodes),
    ...(isWrapped &&
      !sample.message.includes(trace.exception) && { exception: shorten(trace.exception, MAX_DETAIL_CHARS) }),
    ...(trace?.frame !== undefined && { frame: shortenFrame(trace.frame, FRAME_CHARS) }),
    ...(value && {
      field: shorten(value.field, MAX_DETAIL_CHARS / 2),
      before: maskedValue(value.field, value.before),
      during: maskedValue(value.field, value.during),
      ...(value.after !== undefined && { after: maskedValue(value.field, value.after) }),
    }),
    ...(onlyWhere.length > 0 && { only_where: onlyWhere }),
    ...(change.metric?.values.length && { values: [...change.metric.values] }),
  };
}

/** The steady lines that have at least half of their records outside surges. A surge's row covers the others. */
export function steadyOutsideSurges({ steady, changes }: ChangeList): Change[] {
  const surges = groupBy(
    changes.filter(({ change }) => change === 'surge'),
    ({ family }) => family,
  );
  return steady.filter(({ family, nodes, count, whole }) => {
    const own = family === undefined ? [] : (surges.get(family) ?? []);
    const shared = own.filter((one) => one.nodes.some((name) => nodes.includes(name)));
    return 2 * countRecords(shared) <= (whole?.count ?? count);
  });
}

/** A steady line begins late after this share of the input and this many of its mean pauses. */
const [LATE_SHARE, MAX_PAUSES] = [0.1, 4];

/** A steady line as one row: `412x error api (api.log:7): text`. */
export function steadyRow(change: Change, span: Period): string {
  const { whole, nodes, sample, versusBaseline, expectedBy } = change;
  const { count, startMs = span.startMs } = whole ?? change;
  // It is steady on its own node and after start-up, which may be only a part of the input.
  const isLate = (startMs - span.startMs) / lengthOf(span) > Math.max(LATE_SHARE, MAX_PAUSES / count);
  const reason = expectedBy
    ? `expected by ${memoryName(expectedBy)}`
    : versusBaseline
      ? 'also in the baseline'
      : isLate && `only from ${timeOf(startMs, iso(span.endMs))}`;
  const where = describeSelectors(change).at(-1);
  const head = [
    `${count}x`,
    sample.level,
    listAndCount(nodes, 1),
    `(${sample.file}:${sample.line}${reason ? `, ${reason}` : ''})`,
  ];
  return `${head.filter(Boolean).join(' ')}: ${quoteRecord(sample, LINE_CHARS)}${where ? ` [${onlyOrMainly(where)}]` : ''}`;
}

/** One line of every kind that is neither a change nor a steady error. Undefined if there are too many. */
export function otherLines({ kinds, changes, steady, expected, span }: ChangeList): string[] | undefined {
  const listed = new Set([...changes, ...steady, ...expected].map(({ sample }) => sample));
  const others = kinds.filter(({ sample }) => !listed.has(sample));
  if (
    others.length > MAX_UNCHANGED ||
    kinds.some(({ sample }) => !contains(span, sample.timeMs ?? span.startMs))
  )
    return undefined;
  return others
    .map(wholeKind)
    .sort(inTimeOrder)
    .map(({ sample, count }) => {
      const time = sample.timeMs === undefined ? '' : ` ${clock(sample.timeMs)}`;
      return `${sample.file}:${sample.line}${time}${count > 1 ? ` (${count}x)` : ''} ${quoteRecord(sample, LINE_CHARS)}`;
    });
}
