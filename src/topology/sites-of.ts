import { groupBy } from '../statistics/collections.ts';
import { isAddress } from './address.ts';
import { familyOf } from './family-of.ts';
import type { HintedStream } from './group-streams.ts';
import { serverCalled } from './known-servers.ts';
import { ownNames } from './own-names.ts';

/** Logs of one name that make two folders copies of one layout; hosts that make a folder more than a machine. */
const SEVERAL = 2;
/** A machine may well have two logs that name none but its own callers. */
const MANY_LOGS = 3;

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
  if (byFolder.size < SEVERAL || byFolder.has('')) return [];
  // `etcd/db1.log`, `kafka/db1.log`: the servers of the same machines.
  if (new Set([...byFolder.keys()].flatMap((site) => serverCalled(site) ?? [])).size >= SEVERAL) return [];
  const folders = [...byFolder.values()].map(folderOf);
  const othersOf = (one: Folder): Folder[] => folders.filter((other) => other !== one);
  const areSites = folders.every(
    (one) =>
      othersOf(one).some(({ paths }) => sharedBy(one.paths, paths).length >= SEVERAL) &&
      othersOf(one).every((other) => areApart(one, other)),
  );
  return areSites ? [...byFolder.values()] : [];
}

/** The top folder of a source with its slash; empty where it lies in none. */
export function siteOf(source: string): string {
  return source.slice(0, source.indexOf('/') + 1);
}

/** A stream as it would be if its site were all that was given. */
export function withinSite(stream: HintedStream): HintedStream {
  return { ...stream, source: stream.source.slice(siteOf(stream.source).length), isSpokenFor: false };
}

function folderOf(streams: readonly HintedStream[]): Folder {
  return {
    paths: new Set(streams.map((stream) => withinSite(stream).source)),
    own: new Set(streams.flatMap((stream) => [...ownNames([stream], '')].filter(isAddress))),
    named: new Set(streams.flatMap(({ hints }) => [...hints.addresses.keys()])),
  };
}

/** Two installations may use the same private addresses: then each has them as its own. */
function areApart(one: Folder, other: Folder): boolean {
  const shared = sharedBy(one.named, other.named);
  if (one.own.size >= SEVERAL) return shared.every((host) => one.own.has(host) || !other.own.has(host));
  return shared.length === 0 && one.paths.size >= MANY_LOGS && (one.named.size >= SEVERAL || hasMembers(one));
}

/** Whether two of the files or folders in it are numbered members of one kind. */
function hasMembers({ paths }: Folder): boolean {
  const names = new Set([...paths].map((path) => path.split(/[./]/)[0] ?? ''));
  return new Set([...names].map(familyOf)).size < names.size;
}

function sharedBy(some: ReadonlySet<string>, others: ReadonlySet<string>): string[] {
  return [...some].filter((each) => others.has(each));
}
