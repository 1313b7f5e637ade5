import { groupBy, tally } from '../common/collections.ts';
import { increment } from '../common/counting.ts';
import { isAddress } from './address.ts';
import { JOINED_LOG } from './display-names.ts';
import { baseName, isOpaqueId, workloadOf } from './names.ts';
import type { Node } from './node.ts';
import type { NodeDirectory } from './node-directory.ts';
import { type HintedStream, ownNames, type Stream } from './streams.ts';

const ANY_ID = /^#|^(?:0x)?[0-9a-f-]{8,}$/;

/**
 * Renames the nodes of concatenated logs (`pods(2)`) to the name, or else the address, that they log for themselves.
 */
export function nameJoinedLogs(
  directory: NodeDirectory,
  members: ReadonlyMap<Node, readonly HintedStream[]>,
): void {
  const joined = [...members].filter(([{ name }]) => JOINED_LOG.test(name));
  const own = joined.map(([node, streams]) => [node, ownNames(streams, node.name)] as const);
  const claims = tally(own.flatMap(([, names]) => [...names]));
  for (const [node, names] of own) {
    const isFree = (name: string): boolean =>
      !ANY_ID.test(name) && directory.resolve(name) === node && claims.get(name) === 1;
    const free = [...names].filter(isFree);
    directory.rename(node, free.find((name) => !isAddress(name)) ?? free[0] ?? node.name);
  }
}

/** A service name with Compose's instance number or a Prometheus or Loki port: `orders-1`, `orders:9100`. */
const INSTANCE = /^(.{2,}?)(?:[-_]\d{1,3}|:\d{2,5})$/;

/** Makes the name of a service an alias of its only instance, because callers use that name. */
export function addServiceNames(directory: NodeDirectory): void {
  const instances = new Map<string, number>();
  const found = directory.nodes.flatMap((node) => {
    const name = node.name.toLowerCase();
    const service = INSTANCE.exec(name)?.[1] ?? workloadOf(name);
    if (service === name || name.includes('@') || isAddress(service)) return [];
    increment(instances, service);
    return [{ node, service }];
  });
  for (const { node, service } of found) {
    if (instances.get(service) !== 1) continue;
    directory.addAlias(node, service);
    node.service = service;
    node.cluster = baseName(service);
  }
  addComposeServices(directory);
}

/** A Compose container name, PROJECT-SERVICE-NUMBER, to which a log collector may add the host. */
const CONTAINER = /^([a-z\d]{1,60})[-_]([a-z][\w-]{1,60})[-_]\d{1,3}(?:@|$)/;

function addComposeServices(directory: NodeDirectory): void {
  const partsOf = ({ name }: Node): readonly string[] => CONTAINER.exec(name) ?? [];
  if (new Set(directory.nodes.map((node) => partsOf(node)[1])).size > 1) return;
  for (const [service, [only, other]] of groupBy(directory.nodes, (node) => partsOf(node)[2]))
    if (service && only && !other) directory.addAlias(only, service);
}

/** A separator in a name, captured so that `split` keeps it. */
const SEPARATOR = /([-_])/;
/** `db1`, `etcd-a`: a name that cannot be an ordinary word. */
const HOST_LIKE = /^[a-z]{2}[a-z]{0,60}(?:\d|[-_.][a-z\d])/;
/** Parts of a file name that only describe how the log was collected. */
const COLLECTION_LABEL = /^(?:logs?|journal(?:ctl)?|syslog|docker|kubectl|dump|export|output)$/;

/**
 * Adds each name without the prefix and suffix that all names share. Log collection adds these (`journal-db1.txt`,
 * `db1_patroni.log`), and the nodes do not use them.
 */
export function addCoreNames(directory: NodeDirectory): void {
  const names = directory.nodes.map(({ name }) => name.toLowerCase().split(SEPARATOR));
  if (names.length < 2) return;
  const taken = new Set(names.map((parts) => parts.join('')));
  const [prefix, suffix] = [
    commonPrefixLength(names),
    commonPrefixLength(names.map((parts) => parts.toReversed())),
  ];
  for (const [i, node] of directory.nodes.entries()) {
    const parts = names[i] ?? [];
    for (let from = 0; from <= prefix; from += 2) {
      for (let to = parts.length - suffix; to <= parts.length; to += 2) {
        const core = parts.slice(from, to).join('');
        const added = [...parts.slice(0, from), ...parts.slice(to)].filter((part) => !SEPARATOR.test(part));
        const isName =
          HOST_LIKE.test(core) ||
          (/^[a-z]{3}/.test(core) && added.every((part) => COLLECTION_LABEL.test(part)));
        if (isName && !taken.has(core)) directory.addAlias(node, core);
      }
    }
  }
}

/** The number of leading parts that all names share, counting the separator after each. */
function commonPrefixLength([first = [], ...others]: readonly string[][]): number {
  let count = 0;
  while (
    count + 1 < first.length &&
    others.every((parts) => count + 1 < parts.length && parts[count] === first[count])
  )
    count += 2;
  return count;
}

/**
 * Adds the id in a log's path (`node2/832405f0bf85/manager.log`) as an alias, because other nodes refer to the process
 * by it. An id in the paths of several nodes belongs to a run or a job.
 */
export function addFolderIds(directory: NodeDirectory, members: ReadonlyMap<Node, readonly Stream[]>): void {
  const claims = [...members].flatMap(([node, streams]) =>
    [...new Set(streams.flatMap(({ source }) => source.split('/').filter(isOpaqueId)))].map((id) => ({
      id,
      node,
    })),
  );
  for (const [id, [only, ...others]] of groupBy(claims, (claim) => claim.id))
    if (only !== undefined && others.length === 0) directory.addAlias(only.node, id);
}
