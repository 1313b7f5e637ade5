/**
 * Tells from file names which files are rotated parts of one log, such as `app.log.2.gz` and `app.log`, and orders them
 * oldest first. The log that the parts form is called their source.
 */
import { posix } from 'node:path';

/** The position of a file among the rotated files of one log, derived from its name. */
export interface Rotation {
  /** The path without rotation and compression. */
  source: string;
  /** Sorts the files of a source, oldest first. */
  rank: [generation: number, date: string, index: number];
}

const COMPRESSED = /\.(?:gz|zst|zstd|bz2|xz)$/i;
/**
 * A delimited date with an optional time and sequence number: `-2026-11-01T10-20-30.123`, `.20261101`, `_2026-11-01.3`.
 */
const DATED =
  /(?:^|[-._@])(20\d\d([-_.]?)[01]\d\2[0-3]\d(?:[T_.-]?[0-2]\d(?:[-_:.]?[0-5]\d(?:[-_:.]?[0-5]\d(?:[.,]\d{1,9})?)?)?Z?)?)(?:[.-](\d{1,3}))?(?=$|[-._@])/;
/**
 * Folders that name a time, not a node: `2026/11/21/10/`, `2026-11-21/`, `2026-11-21T10/`. After the second form, `10/`
 * may be a node.
 */
const DATE_FOLDER =
  /(?<=^|\/)20\d\d(?:\/[01]\d\/[0-3]\d(?:\/[0-2]\d)?|([-_.]?)[01]\d\1[0-3]\d(?:[T_-][0-2]\d(?:[-_:]?[0-5]\d){0,2}Z?)?)\//;
/** The start of such a folder path. If all files share it, it is in the root and not in their names. */
const DATE_FOLDER_START = /(?<=^|\/)20\d\d(?:\/\d\d){0,2}$/;
const NUMBERED = /\.(\d{1,4})$/;
const NUMBERED_BEFORE_EXTENSION = /\.(\d{1,4})(\.[a-z]+)$/i;
const OLD = /\.(?:old|bak|prev|previous)$/i;
/** `web-0.previous.log`, as `kubectl logs --previous` is saved beside `web-0.log`. */
const OLD_BEFORE_EXTENSION = /[._-](?:prev|previous)(?=\.[a-z]+$)/i;
/** `web-0 (1).log`, as a browser names a repeated download. The number is kept only to distinguish namesakes. */
const DOWNLOAD_NUMBER = / \(\d\)(?=\.[a-z]+$)/i;
const COPIES = [1, 2, 3, 4, 5, 6, 7, 8, 9];
const KNOWN_EXTENSION = /\.(?:log|txt|out|err|json|jsonl|ndjson|csv|trace|audit|info|warn|error)$/i;

/**
 * The generations of a rank, oldest first: numbered or dated files, copies such as `.old`, and the file still being
 * written.
 */
const PAST = 0;
const OLDER_COPY = 1;
const LIVE = 2;

/**
 * Parses a rotated file's name (logrotate, logback, log4j, lumberjack, Postgres, Kubernetes). `node.1` and `node.2` may
 * be two nodes, so a bare number counts as rotation only after a log extension or if the file without it exists.
 * @param path with forward slashes
 * @param exists whether a path is among the files found
 * @param root the folder that the path is relative to, with forward slashes
 */
export function readRotation(path: string, exists: (path: string) => boolean, root = ''): Rotation {
  const { source, rank } = readName(path, exists);
  const fullPath = posix.join(DATE_FOLDER_START.exec(root)?.[0] ?? '', source);
  const dateFolder = DATE_FOLDER.exec(fullPath)?.[0];
  if (dateFolder === undefined) return { source, rank };
  return rotation(
    fullPath.replace(DATE_FOLDER, ''),
    rank[0],
    dateFolder.replace(/\D/g, '') + rank[1],
    rank[2],
  );
}

function readName(path: string, exists: (path: string) => boolean): Rotation {
  const run = readRunFile(path.replace(COMPRESSED, ''));
  if (run !== undefined) return run;
  const folder = posix.dirname(path);
  const name = posix.basename(path).replace(COMPRESSED, '');
  const at = (base: string): string => (folder === '.' ? base : posix.join(folder, base));

  const numbered = NUMBERED.exec(name);
  const dated = DATED.exec(name);
  if (dated !== null) return datedRotation(name, dated, at);
  if (numbered !== null) {
    const stem = name.slice(0, numbered.index);
    if (KNOWN_EXTENSION.test(stem) || exists(at(stem)))
      return rotation(at(stem), PAST, '', -Number(numbered[1]));
  }
  const before = NUMBERED_BEFORE_EXTENSION.exec(name);
  if (before !== null && before.index > 0) {
    const stem = name.slice(0, before.index) + (before[2] ?? '');
    if (exists(at(stem))) return rotation(at(stem), PAST, '', -Number(before[1]));
  }
  if (OLD.test(name)) return rotation(at(name.replace(OLD, '')), OLDER_COPY, '', 0);
  const first = name.replace(DOWNLOAD_NUMBER, '');
  const namesakes = [first, ...COPIES.map((copy) => name.replace(DOWNLOAD_NUMBER, ` (${copy})`))];
  if (first !== name && !namesakes.some((other) => other !== name && exists(at(other))))
    return rotation(at(first), LIVE, '', 0);
  const current = name === 'previous.log' ? 'current.log' : name.replace(OLD_BEFORE_EXTENSION, '');
  if (current !== name) return rotation(at(current), OLDER_COPY, '', 0);
  return rotation(at(name), LIVE, '', 0);
}

/** Orders files by source, comparing numbers by value, then oldest first. */
export function compareRotations(a: Rotation, b: Rotation): number {
  if (a.source !== b.source) return byName.compare(a.source, b.source) || (a.source < b.source ? -1 : 1);
  if (a.rank[0] !== b.rank[0]) return a.rank[0] - b.rank[0];
  if (a.rank[1] !== b.rank[1]) return a.rank[1] < b.rank[1] ? -1 : 1;
  return a.rank[2] - b.rank[2];
}

const byName = new Intl.Collator('en', { numeric: true });

function datedRotation(name: string, dated: RegExpExecArray, at: (base: string) => string): Rotation {
  const rest = name.slice(0, dated.index) + name.slice(dated.index + dated[0].length);
  const base = rest.replace(/^[-._@]+/, '');
  const date = (dated[1] ?? '').replace(/\D/g, '');
  return rotation(at(base === '' ? 'log' : base), PAST, date, Number(dated[3] ?? -1));
}

function rotation(source: string, generation: number, date: string, index: number): Rotation {
  return { source, rank: [generation, date, index] };
}

/**
 * Naming schemes with separate files for each run of a process. In order: Kubernetes pods
 * (`NAMESPACE_POD_UID/CONTAINER/RUN.log`) and containers (`POD_NAMESPACE_CONTAINER-ID.log`), glog
 * (`PROGRAM.HOST.USER.log.LEVEL.TIME.PID`), CockroachDB (`PROGRAM.HOST.USER.TIME.PID.log`), and the Kubernetes
 * Dashboard (`logs-from-CONTAINER-in-POD.log`).
 */
const RUN_FILES = [
  /(?:^|\/)[a-z0-9-]+_(?<node>[a-z0-9.-]+)_[0-9a-f-]{32,36}\/(?<program>[a-z0-9.-]+)\/(?<run>\d+)\.log(?:\.(?<date>\d{8}-\d{6}))?$/,
  /(?:^|\/)(?<node>[a-z0-9.-]+)_[a-z0-9-]+_(?<program>[a-z0-9.-]+)-[0-9a-f]{64}\.log$/,
  /(?:^|\/)(?<program>[\w-]+)\.(?<node>[\w.-]+)\.[\w$-]+\.log\.(?<level>INFO|WARNING|ERROR|FATAL)\.(?<date>\d{8}-\d{6})\.\d+$/,
  /(?:^|\/)(?<program>[\w-]+)\.(?<node>[\w.-]+)\.[\w$-]+\.(?<date>20\d\d-\d\d-\d\dT\d\d_\d\d_\d\dZ)\.\d+\.log$/,
  /(?:^|\/)logs-from-(?<program>[a-z0-9-]{1,63}?)-in-(?<node>[a-z0-9.-]{1,253})\.(?:log|txt)$/,
];
/** Sorts after every date. */
const UNDATED = '~';

/**
 * Reads the name of a file that holds one run of a process, or a part of one. The runs of a program on one node are one
 * log, `NODE.log#PROGRAM`; undefined for other names.
 */
function readRunFile(path: string): Rotation | undefined {
  for (const names of RUN_FILES) {
    const found = names.exec(path);
    if (found?.groups === undefined) continue;
    const { node, program, run, level, date = UNDATED } = found.groups;
    const source = `${node}.log#${level === undefined ? program : `${program}.${level}`}`;
    return { source: posix.join(path.slice(0, found.index), source), rank: [Number(run ?? 0), date, 0] };
  }
  return undefined;
}
