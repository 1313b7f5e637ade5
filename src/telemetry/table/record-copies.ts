/**
 * Drops the records that are in two files: in `combined.log` and `error.log`, or where rotated logs overlap. Two
 * records with the same time and text are twins.
 *
 * The table (table.ts) has a row for each log record. A node is the process, pod or machine that wrote a log. A stream
 * is the records of one file that name the same writer.
 */

import { posix } from 'node:path';
import { distinct, soleItem } from '#common/collections';
import { ALL_TIME, overlap, type Period } from '#common/interval';
import { PLACEHOLDER } from './nodes/log-names.ts';
import { RecordReader } from './record-reader.ts';
import type { Table, TableFile } from './table.ts';

/** In a file's name, a word that says that it holds some levels of a log. */
const LEVELS =
  /(?<![a-z])(?:err(?:ors?)?|stderr|warn(?:ings?)?|fatal|crit(?:ical)?|exceptions?|info|wf)(?![a-z])/gi;
/**
 * Further words in a file's name that do not say whose log it is: dates, with glog's time and process id, and endings.
 */
const INCIDENTAL =
  /20\d\d-?\d\d-?\d\d(?:-\d{6}\.\d{1,9})?|(?<![a-z])(?:logs?|txt|jsonl?|out|stdout|debug|combined|all)(?![a-z])/gi;
/** In an `owner`, what tells the instances of a program apart. */
const INSTANCE = /,?\d{1,20}|,[a-z](?![^,])/gi;
/** A file is compared with at most this many larger ones. */
const MAX_COMPARED = 8;
/** Rotated files that merely follow each other may share a second. */
const MIN_OVERLAP_MS = 2_000;

interface Log {
  readonly file: TableFile;
  readonly period: Period;
  readonly folder: string;
  /** The file's name without `LEVELS` and `INCIDENTAL`: `api` for `api-error.log`. */
  readonly owner: string;
  /** Whether the file's name has a level, as `error.log` does. */
  readonly isOfLevels: boolean;
}

/**
 * Keeps a record that two files have in the larger file alone. A file such as `error.log` whose copies are all from one
 * fuller log becomes a part of that log.
 * @param nodes the node of each stream
 * @param mayBeRuns whether the files may be of several runs, whose nodes can write equal lines
 * @returns whether any were dropped
 */
export function dropCopies(
  table: Table,
  files: readonly TableFile[],
  nodes: readonly (string | undefined)[],
  mayBeRuns: boolean,
): boolean {
  const logs = files.map((file) => logOf(table, file)).sort((a, b) => sizeOf(b) - sizeOf(a));
  const nodesOf = new Map<TableFile, string[]>();
  for (const [i, { file, node, program }] of table.streams.entries()) {
    if (nodes[i]) nodesOf.getOrInsert(file, []).push(nodes[i]);
    // A machine's syslog sends a line to several files, such as `syslog` and `kern.log`, which may each name a node.
    if (node !== undefined && program !== undefined && !PLACEHOLDER.test(node))
      nodesOf.getOrInsert(file, []).push(`${posix.dirname(file.log.name)}\0${node}`);
  }
  const byFolder = Map.groupBy(logs, ({ folder }) => folder);
  const byOwner = Map.groupBy(logs, ({ folder, owner }) => `${folder}/${owner}`);
  const byNode = new Map<string, Log[]>();
  const reader = new RecordReader(table);
  const copies = new Set<number>();
  const seen = new Set<Log>();
  for (const log of logs) {
    const names = distinct(nodesOf.get(log.file) ?? []);
    const beside = log.owner === '' ? byFolder.get(log.folder) : byOwner.get(`${log.folder}/${log.owner}`);
    const isDuring = (other: Log): boolean => overlap(log.period, other.period, 0) && seen.has(other);
    const isOfRun = ({ folder, owner }: Log): boolean =>
      !mayBeRuns || (folder === log.folder && owner === log.owner);
    const whole = log.isOfLevels ? (beside?.filter(isDuring) ?? []) : [];
    const ofNode = names.flatMap((name) =>
      firstComparable(byNode.get(name) ?? [], (other) => isOfRun(other) && isDuring(other)),
    );
    const others = distinct(whole, ofNode).slice(0, MAX_COMPARED);
    const twins = others.length === 0 ? new Map<number, Log>() : twinsOf(table, reader, log, others, whole);
    for (const row of twins.keys()) copies.add(row);
    const original = soleItem(distinct([...twins.values()]));
    if (original !== undefined && whole.includes(original)) log.file.log.source = sourceOf(original.file);
    seen.add(log);
    for (const name of names) byNode.getOrInsert(name, []).push(log);
  }
  if (copies.size > 0) table.dropCopies(copies);
  return copies.size > 0;
}

/** The first `MAX_COMPARED` comparable logs. The search stops early, since thousands of files may name one node. */
function firstComparable(logs: readonly Log[], isComparable: (log: Log) => boolean): Log[] {
  const found: Log[] = [];
  for (const log of logs) if (isComparable(log) && found.push(log) === MAX_COMPARED) break;
  return found;
}

function logOf(table: Table, file: TableFile): Log {
  const name = posix.basename(sourceOf(file));
  return {
    file,
    period: table.period(file.firstRow, file.endRow) ?? ALL_TIME,
    folder: posix.dirname(file.log.name),
    owner: (
      name
        .replace(LEVELS, '')
        .replace(INCIDENTAL, '')
        .match(/[^\s._-]+/g) ?? []
    ).join(),
    isOfLevels: name.search(LEVELS) >= 0,
  };
}

const sourceOf = ({ log }: TableFile): string => log.source ?? log.name;
const sizeOf = ({ file }: Log): number => file.endRow - file.firstRow;

/**
 * The rows of a log that other logs have too, each with such a log.
 *
 * If the times have fractions of a second, equal lines are always copies. With whole seconds, equal lines may be
 * separate events of one program or of its replicas. They then count as copies in two cases. First, if all records of
 * the shared period are also in a fuller log, in another file of the same rotation, or in a log of the same name in
 * another folder. Second, if the other log is in the same folder and is no replica's, since different programs do not
 * write equal lines.
 * @param whole the logs among `others` from which `log` may hold some levels
 */
function twinsOf(
  table: Table,
  reader: RecordReader,
  log: Log,
  others: readonly Log[],
  whole: readonly Log[],
): Map<number, Log> {
  const isShared = (timeMs: number): boolean =>
    others.some(({ period }) => !(timeMs < period.startMs || timeMs > period.endMs));
  const rows = rowsOf(log, (row) => isShared(table.timeOf(row)));
  if (rows.some((row) => table.timeOf(row) % 1000 > 0)) return equalRows(table, reader, rows, others);
  const isSameLog = ({ file, folder, owner }: Log): boolean =>
    sourceOf(file) === sourceOf(log.file) || (folder !== log.folder && owner === log.owner);
  const parts = others
    .filter((other) => isSameLog(other) && other.period !== ALL_TIME)
    .filter(({ period }) => overlap(log.period, period, -MIN_OVERLAP_MS));
  const fuller = whole.filter((other) => sizeOf(other) > rows.length);
  const twins = equalRows(table, reader, rows, distinct(fuller, parts));
  // A rotation cuts within a second, so the other file has only some records of its first and its last second.
  const edges = parts.flatMap(({ period }) => [period.startMs, period.endMs]);
  if (twins.size > 0 && rows.every((row) => twins.has(row) || edges.includes(table.timeOf(row))))
    return twins;
  const beside = others.filter(
    (other) => other.folder === log.folder && !isSameLog(other) && !areReplicas(log, other),
  );
  const timed = rows.filter((row) => !Number.isNaN(table.timeOf(row)));
  return equalRows(table, reader, timed, beside);
}

/** Whether the names of two logs differ only in a number or a letter. */
function areReplicas(a: Log, b: Log): boolean {
  return a.owner !== b.owner && a.owner.replace(INSTANCE, '') === b.owner.replace(INSTANCE, '');
}

/**
 * The rows whose time and text some other logs have, each with such a log. Each record of those logs matches at most
 * one row.
 */
function equalRows(
  table: Table,
  reader: RecordReader,
  rows: readonly number[],
  compared: readonly Log[],
): Map<number, Log> {
  const twins = new Map<number, Log>();
  if (compared.length === 0) return twins;
  // Times and levels rule out most records without reading them.
  const times = new Set(rows.map((row) => table.timeOf(row)));
  const levels = new Set(rows.map((row) => table.formOf(row).level));
  const textOf = (row: number): string => {
    if (table.formOf(row).isScanned) return `${table.timeOf(row)} ${reader.firstLine(row)}`;
    const { raw, rest = [] } = reader.event(row);
    return `${table.timeOf(row)} ${[raw, ...rest].join('\n')}`;
  };
  const holders = new Map<string, Log[]>();
  const shared = new Set<number>();
  for (const other of compared)
    for (const row of rowsOf(other, (candidate) => times.has(table.timeOf(candidate)))) {
      if (!levels.has(table.formOf(row).level)) continue;
      holders.getOrInsert(textOf(row).trimEnd(), []).push(other);
      shared.add(table.timeOf(row));
    }
  for (const row of rows) {
    const holder = shared.has(table.timeOf(row)) ? holders.get(textOf(row).trimEnd())?.pop() : undefined;
    if (holder !== undefined) twins.set(row, holder);
  }
  return twins;
}

function rowsOf({ file }: Log, isWanted: (row: number) => boolean): number[] {
  const rows: number[] = [];
  for (let row = file.firstRow; row < file.endRow; row++) if (isWanted(row)) rows.push(row);
  return rows;
}
