import { groupBy } from '../statistics/collections.ts';
import { isAddress } from './address.ts';
import { baseName } from './names.ts';
import { serverNamed } from './products.ts';
import type { HintedStream } from './streams.ts';
import { ownNames } from './streams.ts';

/** Logs of one name that make two folders copies of one layout; hosts that make a folder more than a machine. */
const MIN_COUNT = 2;
/** A machine may well have two logs that name none but its own callers. */
const MIN_LOGS = 3;

/** A top folder, and what its logs tell of addresses. */
interface Folder {
  /** Its sources, from the folder on. */
  paths: ReadonlySet<string>;
  own: ReadonlySet<string>;
  named: ReadonlySet<string>;
}

/**
 * The streams of each installation, where the top folders hold one system several times under the same names (`eu/db-0.log`,
 * `us/db-0.log`) and none speaks of the hosts of another: a name then means the node of the stream's own folder. None where
 * the folders may be the machines of one system.
 */
export function sitesOf<T extends HintedStream>(streams: readonly T[]): T[][] {
  const byFolder = groupBy(streams, ({ source }) => siteOf(source));
  if (byFolder.size < MIN_COUNT || byFolder.has('')) return [];
  // `etcd/db1.log`, `kafka/db1.log`: the servers of the same machines.
  if (new Set([...byFolder.keys()].flatMap((site) => serverNamed(site) ?? [])).size >= MIN_COUNT) return [];
  const folders = [...byFolder.values()].map(describeFolder);
  const othersOf = (one: Folder): Folder[] => folders.filter((other) => other !== one);
  const areSites = folders.every(
    (one) =>
      othersOf(one).some(({ paths }) => intersection(one.paths, paths).length >= MIN_COUNT) &&
      othersOf(one).every((other) => areIndependent(one, other)),
  );
  return areSites ? [...byFolder.values()] : [];
}

/** The top folder of a source with its slash; empty where it lies in none. */
export function siteOf(source: string): string {
  return source.slice(0, source.indexOf('/') + 1);
}

/** A stream as it would be if its site were all that was given. */
export function withinSite(stream: HintedStream): HintedStream {
  return { ...stream, source: stream.source.slice(siteOf(stream.source).length), isStatusStream: false };
}

function describeFolder(streams: readonly HintedStream[]): Folder {
  return {
    paths: new Set(streams.map((stream) => withinSite(stream).source)),
    own: new Set(streams.flatMap((stream) => [...ownNames([stream], '')].filter(isAddress))),
    named: new Set(streams.flatMap(({ hints }) => [...hints.addresses.keys()])),
  };
}

/** Two installations may use the same private addresses: then each has them as its own. */
function areIndependent(one: Folder, other: Folder): boolean {
  const shared = intersection(one.named, other.named);
  if (one.own.size >= MIN_COUNT) return shared.every((host) => one.own.has(host) || !other.own.has(host));
  return (
    shared.length === 0 && one.paths.size >= MIN_LOGS && (one.named.size >= MIN_COUNT || hasMembers(one))
  );
}

/** Whether two of the files or folders in it are numbered members of one kind. */
function hasMembers({ paths }: Folder): boolean {
  const names = new Set([...paths].map((path) => path.split(/[./]/)[0] ?? ''));
  return new Set([...names].map(baseName)).size < names.size;
}

function intersection(some: ReadonlySet<string>, others: ReadonlySet<string>): string[] {
  return [...some].filter((each) => others.has(each));
}
