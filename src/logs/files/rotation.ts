import { posix } from 'node:path';

/** What a file's name says about its place among the pieces of one log. */
export interface Rotation {
  /** The path without rotation and compression. */
  source: string;
  /** Sorts the pieces of a source, oldest first. */
  rank: [generation: number, date: string, index: number];
}

const COMPRESSED = /\.(?:gz|zst|zstd|bz2|xz)$/i;
/** A day, perhaps with a time of day and a running number, set off from the rest of the name: `-2026-11-01T10-20-30.123`, `.20261101`, `_2026-11-01.3`. */
const DATED =
  /(?:^|[-._@])(20\d\d([-_.]?)[01]\d\2[0-3]\d(?:[T_.-]?[0-2]\d(?:[-_:.]?[0-5]\d(?:[-_:.]?[0-5]\d(?:[.,]\d{1,9})?)?)?Z?)?)(?:[.-](\d{1,3}))?(?=$|[-._@])/;
/** Folders of days and hours say when, not where: `2026/11/21/10/`, `2026-11-21/`, `2026-11-21T10/`. Behind the second, `10/` may be a node. */
const WHEN =
  /(?<=^|\/)20\d\d(?:\/[01]\d\/[0-3]\d(?:\/[0-2]\d)?|([-_.]?)[01]\d\1[0-3]\d(?:[T_-][0-2]\d(?:[-_:]?[0-5]\d){0,2}Z?)?)\//;
/** The beginning of such folders, where it is all files' and so no part of their names. */
const WHEN_BEGUN = /(?<=^|\/)20\d\d(?:\/\d\d){0,2}$/;
const NUMBERED = /\.(\d{1,4})$/;
const NUMBERED_BEFORE_EXTENSION = /\.(\d{1,4})(\.[a-z]+)$/i;
const OLD = /\.(?:old|bak|prev|previous)$/i;
/** `web-0.previous.log`, as `kubectl logs --previous` is saved beside `web-0.log`. */
const OLD_BEFORE_EXTENSION = /[._-](?:prev|previous)(?=\.[a-z]+$)/i;
/** `web-0 (1).log`: a browser's number for a name that was taken; beside its namesakes it tells them apart. */
const SAVED_AGAIN = / \(\d\)(?=\.[a-z]+$)/i;
const COPIES = [1, 2, 3, 4, 5, 6, 7, 8, 9];
const KNOWN_EXTENSION = /\.(?:log|txt|out|err|json|jsonl|ndjson|csv|trace|audit|info|warn|error)$/i;

const PAST = 0;
const OLDER_COPY = 1;
const LIVE = 2;

/**
 * Reads a rotated file's name (logrotate, logback, log4j, lumberjack, Postgres, Kubernetes). `node.1`, `node.2` may be nodes as
 * well as pieces: a bare number counts as rotation only after a log's extension or beside the file without it.
 * @param path with forward slashes
 * @param exists whether a path is among the files found
 * @param root the folder that the path is relative to, with forward slashes
 */
export function readRotation(path: string, exists: (path: string) => boolean, root = ''): Rotation {
  const { source, rank } = readName(path, exists);
  const whole = posix.join(WHEN_BEGUN.exec(root)?.[0] ?? '', source);
  const when = WHEN.exec(whole)?.[0];
  if (when === undefined) return { source, rank };
  return piece(whole.replace(WHEN, ''), rank[0], when.replace(/\D/g, '') + rank[1], rank[2]);
}

function readName(path: string, exists: (path: string) => boolean): Rotation {
  const run = readRunFile(path.replace(COMPRESSED, ''));
  if (run !== undefined) return run;
  const folder = posix.dirname(path);
  const name = posix.basename(path).replace(COMPRESSED, '');
  const at = (base: string): string => (folder === '.' ? base : posix.join(folder, base));

  const numbered = NUMBERED.exec(name);
  const dated = DATED.exec(name);
  if (dated !== null) return datedPiece(name, dated, at);
  if (numbered !== null) {
    const stem = name.slice(0, numbered.index);
    if (KNOWN_EXTENSION.test(stem) || exists(at(stem)))
      return piece(at(stem), PAST, '', -Number(numbered[1]));
  }
  const before = NUMBERED_BEFORE_EXTENSION.exec(name);
  if (before !== null && before.index > 0) {
    const stem = name.slice(0, before.index) + (before[2] ?? '');
    if (exists(at(stem))) return piece(at(stem), PAST, '', -Number(before[1]));
  }
  if (OLD.test(name)) return piece(at(name.replace(OLD, '')), OLDER_COPY, '', 0);
  const first = name.replace(SAVED_AGAIN, '');
  const namesakes = [first, ...COPIES.map((copy) => name.replace(SAVED_AGAIN, ` (${copy})`))];
  if (first !== name && !namesakes.some((other) => other !== name && exists(at(other))))
    return piece(at(first), LIVE, '', 0);
  const current = name.replace(OLD_BEFORE_EXTENSION, '');
  if (current !== name) return piece(at(current), OLDER_COPY, '', 0);
  return piece(at(name), LIVE, '', 0);
}

/** Order of the pieces of logs: by source, numbers in it by value, and each source oldest first. */
export function compareRotations(a: Rotation, b: Rotation): number {
  if (a.source !== b.source) return byName.compare(a.source, b.source) || (a.source < b.source ? -1 : 1);
  if (a.rank[0] !== b.rank[0]) return a.rank[0] - b.rank[0];
  if (a.rank[1] !== b.rank[1]) return a.rank[1] < b.rank[1] ? -1 : 1;
  return a.rank[2] - b.rank[2];
}

const byName = new Intl.Collator('en', { numeric: true });

function datedPiece(name: string, dated: RegExpExecArray, at: (base: string) => string): Rotation {
  const rest = name.slice(0, dated.index) + name.slice(dated.index + dated[0].length);
  const base = rest.replace(/^[-._@]+/, '');
  const date = (dated[1] ?? '').replace(/\D/g, '');
  return piece(at(base === '' ? 'log' : base), PAST, date, Number(dated[3] ?? -1));
}

function piece(source: string, generation: number, date: string, index: number): Rotation {
  return { source, rank: [generation, date, index] };
}

/**
 * Names by which each run of a process has files of its own: who writes, and where. In this order, Kubernetes' pods
 * (`NAMESPACE_POD_UID/CONTAINER/RUN.log`) and containers (`POD_NAMESPACE_CONTAINER-ID.log`), glog
 * (`PROGRAM.HOST.USER.log.LEVEL.TIME.PID`), CockroachDB (`PROGRAM.HOST.USER.TIME.PID.log`), and the
 * Kubernetes Dashboard (`logs-from-CONTAINER-in-POD.log`).
 */
const RUN_FILES = [
  /(?:^|\/)[a-z0-9-]+_(?<node>[a-z0-9.-]+)_[0-9a-f-]{32,36}\/(?<program>[a-z0-9.-]+)\/(?<run>\d+)\.log(?:\.(?<date>\d{8}-\d{6}))?$/,
  /(?:^|\/)(?<node>[a-z0-9.-]+)_[a-z0-9-]+_(?<program>[a-z0-9.-]+)-[0-9a-f]{64}\.log$/,
  /(?:^|\/)(?<program>[\w-]+)\.(?<node>[\w.-]+)\.[\w$-]+\.log\.(?<level>INFO|WARNING|ERROR|FATAL)\.(?<date>\d{8}-\d{6})\.\d+$/,
  /(?:^|\/)(?<program>[\w-]+)\.(?<node>[\w.-]+)\.[\w$-]+\.(?<date>20\d\d-\d\d-\d\dT\d\d_\d\d_\d\dZ)\.\d+\.log$/,
  /(?:^|\/)logs-from-(?<program>[a-z0-9-]{1,63}?)-in-(?<node>[a-z0-9.-]{1,253})\.(?:log|txt)$/,
];
/** Sorts behind every date. */
const UNDATED = '~';

/**
 * Reads the name of a file that holds one run of a process, or a part of one. The runs of a program on one node are one
 * log, `NODE.log#PROGRAM`; undefined for other names.
 */
export function readRunFile(path: string): Rotation | undefined {
  for (const names of RUN_FILES) {
    const found = names.exec(path);
    if (found?.groups === undefined) continue;
    const { node, program, run, level, date = UNDATED } = found.groups;
    const source = `${node}.log#${level === undefined ? program : `${program}.${level}`}`;
    return { source: posix.join(path.slice(0, found.index), source), rank: [Number(run ?? 0), date, 0] };
  }
  return undefined;
}
