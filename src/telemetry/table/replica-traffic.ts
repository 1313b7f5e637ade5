/**
 * Groups routine messages between replicas, so that an answer can show each group as one line. Such a group is a fold:
 * either messages that repeat, such as heartbeats, or all those that an injected partition stopped. The messages come
 * from a recording, in which proxies logged the traffic between services.
 *
 * The table (table.ts) has a row for each log record.
 */

import { dirname } from 'node:path';
import { memoizeWeakly } from '#common/collections';
import { duration, grouped } from '#common/format-numbers';
import { overlap } from '#common/interval';
import { counted, plural } from '#common/plural';
import { median } from '#common/statistics/quantile';
import type { Rows } from '#common/time-order';
import { partitionsOf } from '#formats/files/injected-partitions';
import { isProblem } from '#formats/logs/event';
import { isNoAnswer, isWire, type WireMessage, wireMessageOf } from '#formats/logs/parsers/wire';
import { shapeOf } from '#formats/logs/templates/shape';
import type { LoadedTable } from './load-table.ts';
import { RecordReader } from './record-reader.ts';

export interface FoldedMessage extends Omit<WireMessage, 'words'> {
  readonly row: number;
  readonly timeMs: number;
  /** The same for one direction of one connection. */
  readonly link: string;
}

export interface MessageFold {
  /**
   * Whether a partition held or cut the messages, or the requests that they answer. Otherwise the messages have the
   * same words, apart from numbers.
   */
  readonly isPartitioned: boolean;
  /** In the order of their files. */
  readonly messages: readonly FoldedMessage[];
}

export interface ReplicaTraffic {
  /** The largest first. */
  readonly folds: readonly MessageFold[];
  /** By row. */
  readonly foldOf: ReadonlyMap<number, MessageFold>;
}

/** A message repeats if one connection has this many like it. A handshake has fewer. */
const MIN_REPEATS = 4;
/** Messages are alike if this many of their first words are. */
const WORDS_COMPARED = 8;
/** What a partition held is delivered, and answered, within this time of its end. */
const RELEASE_MS = 100;
/** Messages that follow each other faster than this are one burst. */
const BURST_MS = 1;

/** The folds of a table. An error or a rejection that a replica sent is in no fold. */
export const replicaTrafficOf: (loaded: LoadedTable) => ReplicaTraffic = memoizeWeakly(
  (loaded: LoadedTable): ReplicaTraffic => {
    const { partitioned, alike } = readMessages(loaded);
    const repeats = (messages: readonly FoldedMessage[]): boolean =>
      byLink(messages).some(({ length }) => length >= MIN_REPEATS);
    const folds = [
      ...(partitioned.length > 0 ? [{ isPartitioned: true, messages: partitioned }] : []),
      ...alike.filter(repeats).map((messages) => ({ isPartitioned: false, messages })),
    ].sort((a, b) => b.messages.length - a.messages.length);
    return { folds, foldOf: new Map(folds.flatMap((fold) => fold.messages.map(({ row }) => [row, fold]))) };
  },
);

export function withoutFolded(loaded: LoadedTable, rows: Rows): Rows {
  const { foldOf } = replicaTrafficOf(loaded);
  return foldOf.size === 0 ? rows : rows.filter((row) => !foldOf.has(row));
}

function readMessages({ table, inputs }: LoadedTable): {
  partitioned: FoldedMessage[];
  alike: FoldedMessage[][];
} {
  const [partitioned, alike] = [[] as FoldedMessage[], new Map<string, FoldedMessage[]>()];
  const recordings = new Map(inputs.recordings.map((recording) => [recording.folder, recording]));
  const reader = new RecordReader(table);
  for (const { log, firstRow, endRow } of table.files) {
    const recording = recordings.get(dirname(log.path));
    const replicas = new Set(recording?.services?.flatMap(({ name, group }) => (group ? name : [])));
    const partitions = recording ? partitionsOf(recording) : [];
    if (replicas.size + partitions.length === 0) continue;
    for (let row = firstRow; row < endRow; row++) {
      const form = table.formOf(row);
      const message = isWire(form) ? wireMessageOf(reader.event(row)) : undefined;
      if (message === undefined) continue;
      const { words, ...fields } = message;
      const { from, to, connection, outcome, operation = '', duration_ms = 0, held_ms = 0 } = fields;
      const timeMs = table.timeOf(row);
      const folded = { ...fields, row, timeMs, link: `${firstRow} ${connection} ${from}` };
      const underWay = { startMs: timeMs - Math.max(duration_ms, held_ms), endMs: timeMs };
      const isStopped = partitions.some(
        ({ blocks, startMs, endMs }) =>
          (blocks(from, to) || (outcome !== undefined && blocks(to, from))) &&
          overlap(underWay, { startMs, endMs: endMs + RELEASE_MS }),
      );
      const isFailure = isProblem(form.level);
      if (isStopped && (!isFailure || isNoAnswer(message))) partitioned.push(folded);
      else if (!isFailure && fields.fault === undefined && replicas.has(from) && replicas.has(to)) {
        const start = words.split(' ', WORDS_COMPARED).join(' ');
        alike.getOrInsert(`${shapeOf(start)} ${shapeOf(operation)}`, []).push(folded);
      }
    }
  }
  return { partitioned, alike: [...alike.values()] };
}

function byLink(messages: readonly FoldedMessage[]): FoldedMessage[][] {
  return [...Map.groupBy(messages, ({ link }) => link).values()];
}

/**
 * `352 like it between replicas, median gap 100 ms on a connection`
 * @param messages those of the fold that are in question
 */
export function describeFold(fold: MessageFold, messages: readonly FoldedMessage[] = fold.messages): string {
  const longest = (times: readonly number[]): string => duration(times.reduce((a, b) => Math.max(a, b), 0));
  if (fold.isPartitioned) {
    const held = messages.flatMap(({ held_ms }) => held_ms ?? []);
    const cut = messages.filter(({ fault }) => fault === 'cut').length;
    const unanswered = messages.filter(({ outcome }) => outcome === 'failed').length;
    return [
      `${grouped(messages.length)} ${plural(messages.length, 'record')} across the injected partition or at its end`,
      held.length > 0 && `held up to ${longest(held)}`,
      cut > 0 && `${grouped(cut)} cut`,
      unanswered > 0 && `${counted(unanswered, 'note')} of no answer`,
    ]
      .filter(Boolean)
      .join(', ');
  }
  const gaps = byLink(messages).flatMap((onLink) =>
    onLink.slice(1).map(({ timeMs }, i) => timeMs - (onLink[i]?.timeMs ?? timeMs)),
  );
  const pauses = gaps.filter((ms) => ms >= BURST_MS);
  // The messages come in bursts if more than half of the gaps are shorter than `BURST_MS`.
  const isBursty = 2 * pauses.length < gaps.length;
  const durations = messages.flatMap(({ duration_ms, blocking }) => (blocking ? [] : (duration_ms ?? [])));
  return [
    `${grouped(messages.length)} like it between replicas`,
    isBursty && 'in bursts',
    pauses.length > 0 && `median gap ${duration(median(isBursty ? pauses : gaps))} on a connection`,
    durations.length > 0 && `slowest answer ${longest(durations)}`,
  ]
    .filter(Boolean)
    .join(', ');
}
