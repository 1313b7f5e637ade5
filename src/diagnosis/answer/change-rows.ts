/** Changes, episodes and steady errors as sanitized rows, before the size limit is applied. */

import { clock } from '../../common/format-numbers.ts';
import { contains } from '../../common/interval.ts';
import { iso } from '../../common/iso.ts';
import { MAX_QUOTE_CHARS } from '../../common/safety/quote-line.ts';
import { listAndCount } from '../../common/shorten.ts';
import type { Conclusion } from '../causes/ranking/conclusions.ts';
import { type Change, inTimeOrder, isComplaint, isError } from '../changes/change.ts';
import type { ChangeList } from '../changes/find-changes.ts';
import { isBrokenWork } from '../changes/id-changes.ts';
import { wholeKind } from '../changes/logged-kinds.ts';
import { maskedValue, quoteRecord, quoteWithLogger, shorten } from '../changes/record-text.ts';
import { isDuring, isEcho, isStray, surroundingsOf, unlike } from '../episodes/choose-lines.ts';
import type { Episode } from '../episodes/episode.ts';
import { SETTLE_MS } from '../read/time-scales.ts';
import { placeOf } from '../records/nodes/evidence.ts';
import type { ChangeRow } from './answer-schema.ts';
import { tellStory } from './explain/ids.ts';
import { describeChangeNote, memoryName } from './explain/notes.ts';
import { describeOrder, describeReach, describeSelectors, describeUnchanged } from './explain/requests.ts';
import { summarizeEpisode } from './explain/verdict.ts';
import type { ChangeEntry, EpisodeEntry } from './types.ts';

/** The most change rows that an answer or a report shows. */
const MAX_ROWS = 400;
const MAX_UNCHANGED = 100;
const MAX_NODES = 3;
const MAX_DETAIL_CHARS = 160;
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
 * @param prelude what preceded the first of them
 */
export function changeEntries(
  changes: readonly Change[],
  episodes: readonly Episode[],
  prelude: readonly Change[],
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
  let strays = 0;
  return shown.map((change, i) => {
    const at =
      members.get(change) ??
      (prelude.includes(change) ? 0 : episodes.findIndex((one) => isDuring(change, one)));
    const episode = episodes[at];
    const isOrdered = episode?.circumstances.deployments.includes(change);
    return {
      row: {
        ...changeRow(change),
        ...(episode && isOrdered && { note: describeOrder(change, episode) }),
        ...(change.ids && change === told && { story: tellStory(change.ids) }),
        ...(at >= 0 && { episode: episodeId(at) }),
      },
      brief: quoteWithLogger(
        change.sample,
        i < KEY_ROWS && (isError(change) || change.requests) ? MAX_QUOTE_CHARS : LINE_CHARS,
      ),
      places: [placeOf(change.sample), placeOf(change.sample.quote)],
      order: order.get(change) ?? 0,
      isMeasured:
        change.requests !== undefined || change.ids !== undefined || Boolean(change.selectors?.length),
      // The summary of a later episode of requests is enough, unless that is what was reported.
      isRedundant:
        (at < 0 && isStray(change, list) && (episodes.length > 0 || strays++ >= MAX_STRAYS)) ||
        (episode?.changes.includes(change) &&
          isEcho(change, episode) &&
          (change.startMs ?? 0) < (episode.startMs ?? 0)) ||
        // The episode lists its other metrics.
        (change.metric !== undefined && (episode?.circumstances.metrics.indexOf(change) ?? 0) > 0) ||
        !different.has(change) ||
        (at > 0 &&
          episode?.first.requests?.fault !== undefined &&
          !(episode.fitsSymptom && change === episode.first)),
      isMinor:
        !isError(change) &&
        !isBrokenWork(change) &&
        !change.requests?.fault?.isOngoing &&
        (at !== 0 || (episodes[0]?.harm === 'low' && !isComplaint(change))),
    };
  });
}

function episodeId(index: number): string {
  return `E${index + 1}`;
}

export function episodeEntry(episode: Episode, index: number, finding: Conclusion | undefined): EpisodeEntry {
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
        summarizeEpisode(episode, first) +
        (requests || first.metric || first.traffic ? '' : ` at ${first.sample.file}:${first.sample.line}`),
      ...(finding !== undefined && { finding: finding.id }),
      ...(reaches.length > 0 && { reaches }),
      ...(requests?.example !== undefined && { trace_id: requests.example }),
      ...(metrics.length > 0 && { metrics }),
      ...(unchanged.length > 0 && { unchanged }),
    },
    brief: summarizeEpisode(episode, first, BRIEF_CHARS),
    isSerious: harm !== 'low',
  };
}

function changeRow(change: Change): ChangeRow {
  const { sample, startMs, endMs, nodes, value } = change;
  const { trace, level, timeMs } = sample;
  const isWrapped = trace !== undefined && !trace.exception.includes(trace.cause);
  const isTimed = timeMs !== undefined && startMs !== undefined;
  const note = describeChangeNote(change);
  const onlyWhere = describeSelectors(change);
  return {
    change: change.change,
    ...(isTimed && { time: iso(startMs) }),
    ...(isTimed && endMs !== undefined && endMs > startMs && { last: iso(endMs) }),
    nodes: nodes.slice(0, MAX_NODES),
    ...(nodes.length > MAX_NODES && { node_count: nodes.length }),
    count: change.count,
    ...(level !== undefined && { level }),
    file: sample.file,
    line: sample.line,
    text: quoteWithLogger(sample),
    ...(isWrapped &&
      !sample.message.includes(trace.exception) && { exception: shorten(trace.exception, MAX_DETAIL_CHARS) }),
    ...(trace?.frame !== undefined && { frame: shorten(trace.frame, MAX_DETAIL_CHARS / 2) }),
    ...(value && {
      field: shorten(value.field, MAX_DETAIL_CHARS / 2),
      before: maskedValue(value.field, value.before),
      during: maskedValue(value.field, value.during),
      ...(value.after !== undefined && { after: maskedValue(value.field, value.after) }),
    }),
    ...(onlyWhere.length > 0 && { only_where: onlyWhere }),
    ...(change.metric?.values.length && { values: [...change.metric.values] }),
    ...(note !== undefined && { note }),
  };
}

/** A steady line as one row: `412x error api (api.log:7): text`. */
export function steadyRow(change: Change): string {
  const { count, nodes, sample, versusBaseline, expectedBy } = change;
  const reason = expectedBy
    ? `expected by ${memoryName(expectedBy)}`
    : versusBaseline && 'also in the baseline';
  const where = describeSelectors(change).at(-1);
  const head = [
    `${count}x`,
    sample.level,
    listAndCount(nodes, 1),
    `(${sample.file}:${sample.line}${reason ? `, ${reason}` : ''})`,
  ];
  return `${head.filter(Boolean).join(' ')}: ${quoteRecord(sample, LINE_CHARS)}${where ? ` [only ${where}]` : ''}`;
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
