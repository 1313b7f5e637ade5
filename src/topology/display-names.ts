import { familyOf } from './family-of.ts';
import { JOINED } from './name-joined-logs.ts';
import { isOpaqueId } from './opaque-ids.ts';
import { sharedNames } from './shared-names.ts';
import { folderOf, isOfProgram, stemOf, stemsOf } from './stems-of.ts';

/** A source of records: a file (rotated parts together), or one of several nodes that share a file. */
export interface Stream {
  /** Opaque key. */
  key: string;
  /** The file's name relative to the root, without rotation suffix. */
  source: string;
  /** What its records call their stream, if they do. */
  rawNode: string | undefined;
  records: number;
  /** Whether its records are what Kubernetes or Docker says of it: its name is sure, however few they are and whatever file holds them. */
  isSpokenFor?: boolean;
  /** When it wrote its first and its last record, where that is known. */
  facts?: { activity: { firstMs: number | undefined; lastMs: number | undefined } };
}

const GENERIC =
  /^(?:logs?|out|output|stdout|stderr|stdin|pipe\d+|pasted|messages|syslog|system|server|service|app|application|current|console|error|errors|access|main|default|daemon|supervisord|postgresql|postgres|mysqld?|mongod|redis|etcd|kafka|zookeeper|cassandra|rabbit(?:mq)?|controller|state-change|gc|journal|export|data|events?|all|debug|info|test|prod(?:uction)?|staging|dev(?:elopment)?|f?\d+)$/i;

/** Without an ending that says so, a name itself tells that it is a log, and of what: `MasterLog`, `StarterLog.slot1`, `error_log`. */
const OF_LOG = /(?:[a-z]Log|_log)(?:\.|$)/;

const ROTATED = /(?:\d|\.gz)$/;

/**
 * One name a stream, as a person would call it: the name its records give where several share a file, else the
 * distinctive part of the path, else what its records say. Empty files (`unwritten`) show as well as any what the folders are:
 * `db1/repmgrd.log` is db1's, though `db2/repmgrd.log` has no line.
 */
export function displayNames(
  streams: readonly Stream[],
  unwritten: readonly string[] = [],
): Map<string, string> {
  const perSource = new Map<string, Stream[]>();
  for (const stream of streams) push(perSource, stream.source, stream);
  const rawSources = new Map<string, Set<string>>();
  for (const stream of streams) {
    if (stream.rawNode === undefined) continue;
    const sources = rawSources.get(stream.rawNode) ?? new Set();
    rawSources.set(stream.rawNode, sources.add(stream.source));
  }
  const sources = [...perSource.keys()];
  const pathNames = withUnwritten(
    sources.filter((source) => worksOf(source) === undefined),
    unwritten,
    hostFolders(streams),
  );
  for (const source of sources) {
    const works = worksOf(source);
    if (works !== undefined) pathNames.set(source, works);
  }
  const shared = new Set([...sharedNames(streams).values()].flat());
  const names = new Map<string, string>();
  for (const [source, group] of perSource) {
    for (const stream of group) {
      const raw = stream.rawNode;
      const ownRaw = raw !== undefined && rawSources.get(raw)?.size === 1 ? raw : undefined;
      const pathName = pathNames.get(source) ?? source;
      if ((stream.isSpokenFor === true || shared.has(stream)) && raw !== undefined)
        names.set(stream.key, raw);
      else if (group.length > 1 && raw !== undefined) names.set(stream.key, ownRaw ?? `${raw}@${pathName}`);
      else if (
        (GENERIC.test(pathName) || JOINED.test(pathName)) &&
        raw !== undefined &&
        (ownRaw !== undefined || perSource.size === 1)
      )
        names.set(stream.key, raw);
      else names.set(stream.key, pathName);
    }
  }
  return names;
}

/** The distinctive parts of some paths, where empty logs may show that a folder is a machine, but never that it is none. */
function withUnwritten(
  sources: readonly string[],
  unwritten: readonly string[],
  ofHosts: ReadonlySet<string>,
): Map<string, string> {
  const names = distinctiveParts(sources, ofHosts);
  const logOf = (file: string): string => `${folderOf(file)}/${stemOf(file)}`;
  const written = new Set(sources.map(logOf));
  const others = unwritten.filter(
    (file) => folderOf(file) !== '' && !ROTATED.test(file) && !written.has(logOf(file)),
  );
  if (others.length === 0) return names;
  for (const [source, name] of distinctiveParts([...sources, ...others], ofHosts))
    if (folderOf(source).split('/').includes(name)) names.set(source, name);
  return names;
}

/** Folders that are called as a log in them calls its stream. Not by a machine's syslog: what lies beside that may be any number of services. */
function hostFolders(streams: readonly Stream[]): Set<string> {
  const own = streams.filter(
    ({ source, rawNode }) => folderOf(source).split('/').at(-1) === rawNode && !GENERIC.test(stemOf(source)),
  );
  return new Set(own.map(({ source }) => folderOf(source)));
}

const VALUE = /^\w+=/;

/**
 * The folder of logs that are kept a file a piece of work, `worker-1/tasks/dag_id=bake/run_id=7/attempt=1.log`: what was
 * worked on is no node, and its log ends with it.
 */
function worksOf(source: string): string | undefined {
  const parts = source.split('/');
  const first = parts.findIndex((part) => VALUE.test(part));
  return first > 0 && first < parts.length - 1 && VALUE.test(parts.at(-1) ?? '')
    ? parts.slice(0, first).join('/')
    : undefined;
}

/**
 * For each path the shortest part that tells it from the others: its stem, else the folder above it. Files of one
 * folder with one stem (`a.log`, `a.stderr.log`) belong to one node and share a name. Where a folder holds the logs of
 * several nodes, and others hold theirs or those of another run, each has both names (`good/db-1`, `bad/db-1`).
 */
function distinctiveParts(sources: readonly string[], ofHosts: ReadonlySet<string>): Map<string, string> {
  const stems = stemsOf(sources);
  const foldersOf = new Map<string, Set<string>>();
  const stemsIn = new Map<string, Set<string>>();
  for (const source of sources) {
    const stem = stems.get(source) ?? source;
    const folder = folderOf(source);
    foldersOf.set(stem, (foldersOf.get(stem) ?? new Set<string>()).add(folder));
    stemsIn.set(folder, (stemsIn.get(folder) ?? new Set<string>()).add(stem));
  }
  const isCommon = (stem: string): boolean => (foldersOf.get(stem)?.size ?? 0) > 1;
  const isCommonLog = (stem: string): boolean => OF_LOG.test(stem) && isCommon(stem);
  const names = new Map<string, string>();
  /** Folders by which files of one name in several were told apart, and how many such files each holds. */
  const machines = new Map<string, number>();
  for (const source of sources) {
    const stem = stems.get(source) ?? source;
    const folders = [...(foldersOf.get(stem) ?? [])].map((folder) => folder.split('/'));
    const own = folderOf(source).split('/');
    // `node1_log` may be named after its node: only a log that other folders hold too shows that this one is a machine's.
    const beside = [...(stemsIn.get(folderOf(source)) ?? [])];
    const isOfMachine = OF_LOG.test(stem)
      ? beside.some(isCommonLog)
      : isOfProgram(stem) && beside.some(isCommon);
    if (folders.length < 2 && !((GENERIC.test(stem) || isOfMachine) && own[0] !== '')) {
      names.set(source, stem);
      continue;
    }
    const depth = depthOfNames(own, folders);
    const folder = own[depth] ?? own.at(-1) ?? '';
    // Below a machine, the folder with an id is that of one process and its children.
    const isOfProcess = MACHINE.test(folder) && own.slice(depth + 1).some(isOpaqueId);
    const ofSeveral =
      !isOfProcess && [...(foldersOf.get(stem) ?? [])].some((each) => holdsMembers(each, stemsIn.get(each)));
    names.set(source, ofSeveral ? `${folder}/${stem}`.replace(/^\//, '') : folder || stem);
    const path = own.slice(0, depth + 1).join('/');
    if (!ofSeveral && depth >= 0) machines.set(path, (machines.get(path) ?? 0) + 1);
  }
  const isOfOne = (folder: string): boolean =>
    stemsIn.get(folder)?.size === 1 || (ofHosts.has(folder) && !holdsMembers(folder, stemsIn.get(folder)));
  return tellApart(joinConsoles(joinMachines(nameAsSiblings(names, machines, isOfOne), machines), stemsIn));
}

const CONSOLE = /(?:\.out|\/(?:stdout|stderr|console)(?:\.\w+)?)$/;

/** Beside files that are nodes, a folder with a log or two and what a process printed is one too: `db/console.log`, `db/engine.log`. */
function joinConsoles(
  names: ReadonlyMap<string, string>,
  stemsIn: ReadonlyMap<string, ReadonlySet<string>>,
): Map<string, string> {
  const folders = new Set(
    [...names].flatMap(([source, name]) => (CONSOLE.test(source) && folderOf(source) === name ? name : [])),
  );
  const isOfProcess = (folder: string): boolean =>
    stemsIn.has('') && folders.has(folder) && (stemsIn.get(folder)?.size ?? 0) <= 3;
  return new Map(
    [...names].map(([source, name]) => [source, isOfProcess(folderOf(source)) ? folderOf(source) : name]),
  );
}

/**
 * Which part of a folder's path tells it from the others: the last one of those that have most values. Runs of one program
 * (`n1/run-7`, `n2/run-8`) are fewer than the nodes. A mere number or an id (`n1/work/3`) names only what nothing else tells
 * apart, and what is called a machine (`node1/block-0`) is one.
 */
function depthOfNames(own: readonly string[], folders: readonly string[][]): number {
  let best = -1;
  let most = 1;
  own.forEach((part, i) => {
    const values = new Set(folders.map((folder) => folder[i])).size;
    const held = own[best] ?? '';
    const isFewer = values < most || (values === most && MACHINE.test(held) && !MACHINE.test(part));
    const isWorse = best >= 0 && (isNoName(part) || isFewer) && !isNoName(held);
    if (part === '' || values < 2 || isWorse) return;
    best = i;
    most = values;
  });
  return best;
}

const MACHINE = /^(?:node|host|server|machine|vm|ip)[-_]?\d/i;
const isNoName = (part: string): boolean => /^\d+$/.test(part) || isOpaqueId(part);
const SEVERAL = 2;

/** Where folders beside it are machines, so is one with the logs of one, whatever they are called: `web1/`, `web2/`, `pool1/pgbouncer.log`. */
function nameAsSiblings(
  names: ReadonlyMap<string, string>,
  machines: ReadonlyMap<string, number>,
  isOfOne: (folder: string) => boolean,
): Map<string, string> {
  const siblings = new Map<string, number>();
  for (const path of machines.keys()) siblings.set(parentOf(path), (siblings.get(parentOf(path)) ?? 0) + 1);
  return new Map(
    [...names].map(([source, name]) => {
      const folder = folderOf(source);
      const isMachine = folder !== '' && isOfOne(folder) && (siblings.get(parentOf(folder)) ?? 0) >= SEVERAL;
      return [source, isMachine ? folder.slice(folder.lastIndexOf('/') + 1) : name];
    }),
  );
}

function parentOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}

/** So many files that other folders hold as well make a folder all that was collected from a machine. */
const BUNDLE = 3;

/** Whatever else is in the folder of a machine, however deep, is that machine's. */
function joinMachines(
  names: ReadonlyMap<string, string>,
  machines: ReadonlyMap<string, number>,
): Map<string, string> {
  const bundles = [...machines].flatMap(([path, shared]) => (shared >= BUNDLE ? path : []));
  return new Map(
    [...names].map(([source, name]) => {
      const bundle = bundles.find((path) => source.startsWith(`${path}/`));
      return [source, bundle?.split('/').at(-1) ?? name];
    }),
  );
}

/** Whether the files of a folder are named after nodes: it is the topmost one, or two are members of a family (`db-1`, `db-2`). */
function holdsMembers(folder: string, stems: ReadonlySet<string> = new Set()): boolean {
  if (folder === '') return true;
  const families = [...stems]
    .filter((stem) => familyOf(stem) !== stem.toLowerCase() && !OF_LOG.test(stem))
    .map(familyOf);
  return new Set(families).size < families.length;
}

/** Folders in different places may still have come to one name: those keep their whole path. */
function tellApart(names: Map<string, string>): Map<string, string> {
  const folders = new Map<string, Set<string>>();
  for (const [source, name] of names)
    folders.set(name, (folders.get(name) ?? new Set<string>()).add(placeOf(source, name)));
  for (const [source, name] of names) {
    if ((folders.get(name)?.size ?? 0) > 1) names.set(source, `${folderOf(source)}/${stemOf(source)}`);
  }
  return names;
}

/** Where the folder of that name is, or would be: `web1.log` goes with `web1/`. */
function placeOf(source: string, name: string): string {
  const parts = folderOf(source)
    .split('/')
    .filter((part) => part !== '');
  const at = parts.indexOf(name);
  return [...(at < 0 ? parts : parts.slice(0, at)), name].join('/');
}

function push<V>(map: Map<string, V[]>, key: string, value: V): void {
  const list = map.get(key);
  if (list) list.push(value);
  else map.set(key, [value]);
}
