import { append, groupBy, tally } from '../common/collections.ts';
import { isAddress } from './address.ts';
import { baseName } from './names.ts';
import { serverNamed } from './products.ts';
import { type HintedStream, ownNames } from './streams.ts';

/** The minimum of sites, of log names that two sites share, and of hosts that make a folder more than a machine. */
const MIN_COUNT = 2;
/** The logs that a site needs if it claims under two addresses. One machine may have two that name only its clients. */
const MIN_LOGS = 3;

/** A top-level folder and the addresses in its logs. */
interface Folder {
  /** Its sources, relative to the folder. */
  paths: ReadonlySet<string>;
  own: ReadonlySet<string>;
  named: ReadonlySet<string>;
}

/**
 * The streams of each site, if the top-level folders are separate installations with the same node names
 * (`eu/db-0.log`, `us/db-0.log`) and none mentions the hosts of another. A name then refers to the node at the writer's
 * site. Empty if the folders may be the machines of one system.
 */
export function sitesOf<T extends HintedStream>(streams: readonly T[]): T[][] {
  const byFolder = groupBy(streams, ({ source }) => siteOf(source));
  if (byFolder.size < MIN_COUNT || byFolder.has('')) return [];
  // `etcd/db1.log` and `kafka/db1.log` are servers on the same machines.
  if (new Set([...byFolder.keys()].flatMap((site) => serverNamed(site) ?? [])).size >= MIN_COUNT) return [];
  const folders = [...byFolder.values()].map(describeFolder);
  const namedBy = tally(folders.flatMap(({ named }) => [...named]));
  const claimed = new Set(folders.flatMap(({ own, named }) => [...own].filter((host) => named.has(host))));
  const areSites = folders.every((one) => isIndependent(one, namedBy, claimed)) && haveCommonLayouts(folders);
  return areSites ? [...byFolder.values()] : [];
}

/** The top-level folder of a source with a trailing slash, or an empty string. */
export function siteOf(source: string): string {
  return source.slice(0, source.indexOf('/') + 1);
}

/** A stream with its source relative to its site. */
export function withinSite(stream: HintedStream): HintedStream {
  return { ...stream, source: stream.source.slice(siteOf(stream.source).length) };
}

function describeFolder(streams: readonly HintedStream[]): Folder {
  return {
    paths: new Set(streams.map((stream) => withinSite(stream).source)),
    own: new Set(streams.flatMap((stream) => [...ownNames([stream], '')].filter(isAddress))),
    named: new Set(streams.flatMap(({ hints }) => [...hints.addresses.keys()])),
  };
}

/**
 * Whether a folder mentions no host of another. Two sites may use the same private addresses. Then both claim them as
 * their own.
 * @param namedBy the number of folders that mention each address
 * @param claimed the addresses that some folder mentions as its own
 */
function isIndependent(
  one: Folder,
  namedBy: ReadonlyMap<string, number>,
  claimed: ReadonlySet<string>,
): boolean {
  const shared = [...one.named].filter((host) => (namedBy.get(host) ?? 0) > 1);
  if (one.own.size >= MIN_COUNT) return shared.every((host) => one.own.has(host) || !claimed.has(host));
  return (
    shared.length === 0 && one.paths.size >= MIN_LOGS && (one.named.size >= MIN_COUNT || hasMembers(one))
  );
}

/** Whether every folder shares several log names with another. */
function haveCommonLayouts(folders: readonly Folder[]): boolean {
  const byPath = new Map<string, Folder[]>();
  for (const folder of folders) for (const path of folder.paths) append(byPath, path, folder);
  const areAlike = (one: Folder, other: Folder): boolean =>
    other !== one && [...one.paths].filter((path) => other.paths.has(path)).length >= MIN_COUNT;
  return folders.every((one) =>
    [...one.paths].some((path) => byPath.get(path)?.some((other) => areAlike(one, other))),
  );
}

/** Whether two entries of a folder have the same base name. */
function hasMembers({ paths }: Folder): boolean {
  const names = new Set([...paths].map((path) => path.split(/[./]/)[0] ?? ''));
  return new Set([...names].map(baseName)).size < names.size;
}
