import { groupBy, memoize } from '../common/collections.ts';
import { increment } from '../common/counting.ts';
import { baseName, isOpaqueId } from './names.ts';
import { serverNamed } from './products.ts';
import { isDeclared, type Stream, sharedNames } from './streams.ts';

/** `pods(2)`: the second of several logs in one file. The name identifies no node. */
export const JOINED_LOG = /\(\d+\)$/;

const GENERIC =
  /^(?:logs?|out|output|stdout|stderr|stdin|pipe\d+|pasted|messages|syslog|system|server|service|app|application|current|console|error|errors|access|main|default|daemon|supervisord|postgresql|postgres|mysqld?|mongod|redis|etcd|kafka|zookeeper|cassandra|rabbit(?:mq)?|controller|state-change|gc|journal|export|data|events?|all|debug|info|test|prod(?:uction)?|staging|dev(?:elopment)?|f?\d+)$/i;

/** Names that describe a log, not a node, without an extension: `MasterLog`, `StarterLog.slot1`, `error_log`. */
const LOG_SUFFIX = /(?:[a-z]Log|_log)(?:\.|$)/;

const ROTATED = /(?:\d|\.gz)$/;

/**
 * The node name for each stream key. It is the label in the records if several nodes share a file, otherwise the
 * distinctive part of the path, or the label if the path is generic.
 * @param emptyFiles they also show the folder layout: `db1/repmgrd.log` belongs to db1 even if `db2/repmgrd.log` is
 * empty
 */
export function displayNames(
  streams: readonly Stream[],
  emptyFiles: readonly string[] = [],
): Map<string, string> {
  const perSource = groupBy(streams, ({ source }) => source);
  const rawSources = new Map<string, Set<string>>();
  for (const stream of streams) {
    if (stream.rawNode === undefined) continue;
    const sources = rawSources.get(stream.rawNode) ?? new Set();
    rawSources.set(stream.rawNode, sources.add(stream.source));
  }
  const sources = [...perSource.keys()];
  const pathNames = namesFromPaths(
    sources.filter((source) => taskLogFolder(source) === undefined),
    emptyFiles,
    hostFolders(streams),
  );
  for (const source of sources) {
    const taskFolder = taskLogFolder(source);
    if (taskFolder !== undefined) pathNames.set(source, taskFolder);
  }
  const shared = new Set([...sharedNames(streams).values()].flat());
  const names = new Map<string, string>();
  for (const [source, group] of perSource) {
    for (const stream of group) {
      const raw = stream.rawNode;
      const ownRaw = raw !== undefined && rawSources.get(raw)?.size === 1 ? raw : undefined;
      const pathName = pathNames.get(source) ?? source;
      if (shared.has(stream) && raw !== undefined) names.set(stream.key, raw);
      else if (group.length > 1 && raw !== undefined) names.set(stream.key, ownRaw ?? `${raw}@${pathName}`);
      else if (
        (GENERIC.test(pathName) || JOINED_LOG.test(pathName) || isExport(stream, pathName)) &&
        raw !== undefined &&
        (ownRaw !== undefined || perSource.size === 1)
      )
        names.set(stream.key, raw);
      else names.set(stream.key, pathName);
    }
  }
  return names;
}

/** Whether metadata names a stream's writer and its path does not, as with `query-results.csv`. */
function isExport(stream: Stream, pathName: string): boolean {
  return (
    isDeclared(stream) &&
    stream.rawNode?.includes(pathName) !== true &&
    stream.resources?.[0]?.service !== pathName
  );
}

/** The distinctive part of each path. Empty files can show that a folder is a machine, but not that it is none. */
function namesFromPaths(
  sources: readonly string[],
  emptyFiles: readonly string[],
  hostPaths: ReadonlySet<string>,
): Map<string, string> {
  const names = distinctiveParts(sources, hostPaths);
  const logOf = (file: string): string => `${folderOf(file)}/${stemOf(file)}`;
  const written = new Set(sources.map(logOf));
  const others = emptyFiles.filter(
    (file) => folderOf(file) !== '' && !ROTATED.test(file) && !written.has(logOf(file)),
  );
  if (others.length === 0) return names;
  for (const [source, name] of distinctiveParts([...sources, ...others], hostPaths))
    if (folderOf(source).split('/').includes(name)) names.set(source, name);
  return names;
}

/** Folders that are named like the host in one of their logs. Syslog does not count: any services may be next to it. */
function hostFolders(streams: readonly Stream[]): Set<string> {
  const own = streams.filter(
    ({ source, rawNode }) => folderOf(source).split('/').at(-1) === rawNode && !GENERIC.test(stemOf(source)),
  );
  return new Set(own.map(({ source }) => folderOf(source)));
}

const KEY_VALUE = /^\w+=/;

/**
 * The parent folder of per-task logs (`worker-1/tasks/dag_id=bake/run_id=7/attempt=1.log`). A task is not a node, and
 * its log ends with it.
 */
function taskLogFolder(source: string): string | undefined {
  const parts = source.split('/');
  const first = parts.findIndex((part) => KEY_VALUE.test(part));
  return first > 0 && first < parts.length - 1 && KEY_VALUE.test(parts.at(-1) ?? '')
    ? parts.slice(0, first).join('/')
    : undefined;
}

/**
 * The shortest part of each path that distinguishes it: the stem, or else a folder. Files with the same folder and stem
 * (`a.log`, `a.stderr.log`) are one node. If several folders each hold several nodes, the name has both (`good/db-1`,
 * `bad/db-1`).
 */
function distinctiveParts(sources: readonly string[], hostPaths: ReadonlySet<string>): Map<string, string> {
  const stems = stemsOf(sources);
  const foldersByStem = new Map<string, Set<string>>();
  const stemsByFolder = new Map<string, Set<string>>();
  for (const source of sources) {
    const stem = stems.get(source) ?? source;
    const folder = folderOf(source);
    foldersByStem.set(stem, (foldersByStem.get(stem) ?? new Set<string>()).add(folder));
    stemsByFolder.set(folder, (stemsByFolder.get(folder) ?? new Set<string>()).add(stem));
  }
  const isCommon = (stem: string): boolean => (foldersByStem.get(stem)?.size ?? 0) > 1;
  const isCommonLog = (stem: string): boolean => LOG_SUFFIX.test(stem) && isCommon(stem);
  const stemsIn = (folder: string): string[] => [...(stemsByFolder.get(folder) ?? [])];
  const hasCommon = memoize((folder: string) => stemsIn(folder).some(isCommon));
  const hasCommonLog = memoize((folder: string) => stemsIn(folder).some(isCommonLog));
  const hasMembers = memoize((folder: string) => holdsMembers(folder, stemsByFolder.get(folder)));
  const layoutOf = memoize((stem: string) => {
    const folders = [...(foldersByStem.get(stem) ?? [])];
    return { values: valuesByDepth(folders), isAmongMembers: folders.some(hasMembers) };
  });
  const names = new Map<string, string>();
  /** The folders that distinguish files of the same name, and how many such files each holds. */
  const machines = new Map<string, number>();
  for (const source of sources) {
    const stem = stems.get(source) ?? source;
    const own = folderOf(source).split('/');
    // `node1_log` may be named after its node. The folder is a machine only if other folders hold one of its logs too.
    const isMachineLog = LOG_SUFFIX.test(stem)
      ? hasCommonLog(folderOf(source))
      : isProgramLog(stem) && hasCommon(folderOf(source));
    if (!isCommon(stem) && !((GENERIC.test(stem) || isMachineLog) && own[0] !== '')) {
      names.set(source, stem);
      continue;
    }
    const { values, isAmongMembers } = layoutOf(stem);
    const depth = namingDepth(own, values);
    const folder = own[depth] ?? own.at(-1) ?? '';
    // Below a machine, a folder named by an id belongs to one process and its children.
    const isProcessFolder = MACHINE.test(folder) && own.slice(depth + 1).some(isOpaqueId);
    const hasSeveralNodes = !isProcessFolder && isAmongMembers;
    names.set(source, hasSeveralNodes ? `${folder}/${stem}`.replace(/^\//, '') : folder || stem);
    const path = own.slice(0, depth + 1).join('/');
    if (!hasSeveralNodes && depth >= 0) increment(machines, path);
  }
  const isSingleNode = (folder: string): boolean =>
    stemsByFolder.get(folder)?.size === 1 || (hostPaths.has(folder) && !hasMembers(folder));
  return disambiguate(
    joinConsoles(joinMachines(nameAsSiblings(names, machines, isSingleNode), machines), stemsByFolder),
  );
}

const CONSOLE = /(?:\.out|\/(?:stdout|stderr|console)(?:\.\w+)?)$/;

/**
 * Makes one node of a folder with console output and at most two other logs (`db/console.log`, `db/engine.log`), if
 * there are also logs at the top level.
 */
function joinConsoles(
  names: ReadonlyMap<string, string>,
  stemsByFolder: ReadonlyMap<string, ReadonlySet<string>>,
): Map<string, string> {
  const folders = new Set(
    [...names].flatMap(([source, name]) => (CONSOLE.test(source) && folderOf(source) === name ? name : [])),
  );
  const isProcessFolder = (folder: string): boolean =>
    stemsByFolder.has('') && folders.has(folder) && (stemsByFolder.get(folder)?.size ?? 0) <= 3;
  return new Map(
    [...names].map(([source, name]) => [source, isProcessFolder(folderOf(source)) ? folderOf(source) : name]),
  );
}

/** The number of distinct path segments at each depth of some folders. A missing segment counts as a value. */
function valuesByDepth(folders: readonly string[]): number[] {
  const paths = folders.map((folder) => folder.split('/'));
  const length = paths.reduce((max, path) => Math.max(max, path.length), 0);
  return Array.from({ length }, (_, i) => new Set(paths.map((path) => path[i])).size);
}

/** The folders above a source, outermost first. */
export function foldersAbove(source: string): string[] {
  const parts = source.split('/').slice(0, -1);
  return parts.map((_, i) => parts.slice(0, i + 1).join('/'));
}

/**
 * The index of the path segment that distinguishes a folder: the last of those with the most distinct values. Runs
 * (`n1/run-7`, `n2/run-8`) are fewer than nodes. A number or id (`n1/work/3`) is the last resort, and a machine name
 * (`node1/block-0`) wins a tie.
 */
function namingDepth(own: readonly string[], valuesAt: readonly number[]): number {
  let best = -1;
  let maxValues = 1;
  own.forEach((part, i) => {
    const values = valuesAt[i] ?? 0;
    const held = own[best] ?? '';
    const isFewer = values < maxValues || (values === maxValues && MACHINE.test(held) && !MACHINE.test(part));
    const isWorse = best >= 0 && (isMeaningless(part) || isFewer) && !isMeaningless(held);
    if (part === '' || values < 2 || isWorse) return;
    best = i;
    maxValues = values;
  });
  return best;
}

const MACHINE = /^(?:node|host|server|machine|vm|ip)[-_]?\d/i;
const isMeaningless = (part: string): boolean => /^\d+$/.test(part) || isOpaqueId(part);
const MIN_SIBLINGS = 2;

/** Names a single-node folder's logs after it if its siblings are machines: `web1/`, `web2/`, `pool1/pgbouncer.log`. */
function nameAsSiblings(
  names: ReadonlyMap<string, string>,
  machines: ReadonlyMap<string, number>,
  isSingleNode: (folder: string) => boolean,
): Map<string, string> {
  const siblings = new Map<string, number>();
  for (const path of machines.keys()) increment(siblings, parentOf(path));
  return new Map(
    [...names].map(([source, name]) => {
      const folder = folderOf(source);
      const isMachine =
        folder !== '' && isSingleNode(folder) && (siblings.get(parentOf(folder)) ?? 0) >= MIN_SIBLINGS;
      return [source, isMachine ? folder.slice(folder.lastIndexOf('/') + 1) : name];
    }),
  );
}

function parentOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}

/** A folder that shares this many file names with other folders is the log bundle of a machine. */
const MIN_BUNDLE_FILES = 3;

/** Assigns everything in a machine's bundle, at any depth, to that machine. */
function joinMachines(
  names: ReadonlyMap<string, string>,
  machines: ReadonlyMap<string, number>,
): Map<string, string> {
  const isBundle = (path: string): boolean => (machines.get(path) ?? 0) >= MIN_BUNDLE_FILES;
  return new Map(
    [...names].map(([source, name]) => {
      const bundle = foldersAbove(source).find(isBundle);
      return [source, bundle?.split('/').at(-1) ?? name];
    }),
  );
}

/**
 * Whether a folder's files are named after nodes: it is the root, or two of them share a base name (`db-1`, `db-2`).
 */
function holdsMembers(folder: string, stems: ReadonlySet<string> = new Set()): boolean {
  if (folder === '') return true;
  const baseNames = [...stems]
    .filter((stem) => baseName(stem) !== stem.toLowerCase() && !LOG_SUFFIX.test(stem))
    .map(baseName);
  return new Set(baseNames).size < baseNames.length;
}

/** Uses the full path where different folders got the same name. */
function disambiguate(names: Map<string, string>): Map<string, string> {
  const folders = new Map<string, Set<string>>();
  for (const [source, name] of names)
    folders.set(name, (folders.get(name) ?? new Set<string>()).add(nodePath(source, name)));
  for (const [source, name] of names) {
    if ((folders.get(name)?.size ?? 0) > 1) names.set(source, `${folderOf(source)}/${stemOf(source)}`);
  }
  return names;
}

/** The path that a folder with the node's name has or would have, so `web1.log` goes with `web1/`. */
function nodePath(source: string, name: string): string {
  const parts = folderOf(source)
    .split('/')
    .filter((part) => part !== '');
  const at = parts.indexOf(name);
  return [...(at < 0 ? parts : parts.slice(0, at)), name].join('/');
}

/**
 * Renames the logs below a machine's folder (`lb1/nginx/error.log`, `mq1/rabbit@mq1.log`) to that machine. A folder is
 * a machine if one of its logs has the folder's name as its host (`lb1/syslog`).
 */
export function underMachines(
  streams: readonly Stream[],
  names: ReadonlyMap<string, string>,
): Map<string, string> {
  const machines = new Map<string, string>();
  for (const { key, source, rawNode } of streams) {
    const folders = source.split('/').slice(0, -1);
    if (rawNode !== undefined && folders.at(-1) === rawNode && names.get(key) === rawNode)
      machines.set(folders.join('/'), rawNode);
  }
  return new Map(
    streams.map(({ key, source }) => {
      const own = names.get(key) ?? key;
      const folder = foldersAbove(source).find(
        (path) =>
          machines.has(path) &&
          (source.startsWith(`${path}/${own}/`) ||
            own.endsWith(`@${machines.get(path)}`) ||
            serverNamed(own) !== undefined),
      );
      return [key, folder === undefined ? own : (machines.get(folder) ?? own)];
    }),
  );
}

/** A stem with the suffix of one of a process's several logs: `web1-access`, `web1-error`. */
const ROLE_SUFFIX = /^(.+?)[._-](?:access|errors?|err|out|gc|slow|audit|general|query|console)$/i;

/** Whether a stem is a program with a role suffix (`php-error`, `mysql-slow`), not a numbered member. */
function isProgramLog(stem: string): boolean {
  const base = ROLE_SUFFIX.exec(stem)?.[1];
  return base !== undefined && baseName(base) === base.toLowerCase();
}

/** The stem of either log that pm2 writes for a process, next to its own `pm2.log`: `shop-out-1`, `shop-error-1`. */
const PM2_LOG = /^(.+)-(?:out|error)-\d+$/;

/** The stem of each source. A role suffix is dropped if the folder holds another file with the same base. */
function stemsOf(sources: readonly string[]): Map<string, string> {
  const bases = new Map<string, number>();
  const underPm2 = new Set(sources.filter((source) => stemOf(source) === 'pm2').map(folderOf));
  const baseOf = (source: string): string =>
    ((underPm2.has(folderOf(source)) && PM2_LOG.exec(stemOf(source))) ||
      ROLE_SUFFIX.exec(stemOf(source)))?.[1] ?? stemOf(source);
  for (const source of sources) {
    const key = `${folderOf(source)}/${baseOf(source)}`;
    increment(bases, key);
  }
  return new Map(
    sources.map((source) => {
      const shared = (bases.get(`${folderOf(source)}/${baseOf(source)}`) ?? 0) > 1;
      return [source, shared || underPm2.has(folderOf(source)) ? baseOf(source) : stemOf(source)];
    }),
  );
}

/** `sosreport-HOST-CASE-DATE-RANDOM`: the support bundle of a machine. */
const SUPPORT_BUNDLE = /(?<=^|\/)sosreport-([^/]{1,120}?)(?:-\d{5,12})?-20\d\d-\d\d-\d\d-[a-z]{7}(?=\/|$)/;

/** The folder of a log, without leading or trailing slash. A support bundle's folder is shortened to its host. */
function folderOf(source: string): string {
  return source
    .slice(0, Math.max(0, source.lastIndexOf('/')))
    .replace(SUPPORT_BUNDLE, '$1')
    .replace(/^\//, '');
}

/** `NODE.log#PROGRAM`: one of several programs in a file. */
const PROGRAM_SUFFIX = /#[^#/]*$/;

/** The stem of a Docker log, which is the container id. Its first twelve characters are the container's host name. */
const CONTAINER = /^([0-9a-f]{12})[0-9a-f]{52}-json$/;

/** A file name without extensions and `stdout` or `stderr` suffix. */
function stemOf(source: string): string {
  const base = source.slice(source.lastIndexOf('/') + 1).replace(PROGRAM_SUFFIX, '');
  return (
    base
      .replace(/\.(?:log|syslog|txt|out|err|jsonl?|ndjson|ya?ml|gz|zst|bz2|xz)(?=\.|$)/gi, '')
      .replace(/[._-]?(?:stdout|stderr)$/i, '')
      .replace(CONTAINER, '$1') || base
  );
}
