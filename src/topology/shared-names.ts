import { groupBy } from '../statistics/collections.ts';
import type { Stream } from './display-names.ts';
import { isPod } from './family-of.ts';

/** Names that any machine may have before it is configured. */
const PLACEHOLDER = /^(?:localhost(?:\.localdomain)?|127\.0\.0\.1|::1|\(none\)|unknown)$/i;

/**
 * The log streams that are one node with a stream of the same name in another file, grouped by that name.
 *
 * A file with several nodes has to tell them apart, so a name that occurs in several such files identifies a node. The name in
 * a single-node file may be a default (`vm`, `myid:1`) and does not, unless it is a pod's, which is unique: such a file joins
 * the pod's streams in multi-node files, or else files of its series (`08_44.csv`, `08_45.csv`) that cover other times.
 * @param streams one for each node of a file
 */
export function sharedNames<T extends Stream>(streams: readonly T[]): Map<string, T[]> {
  const written = streams.filter(({ isSpokenFor }) => isSpokenFor !== true);
  const bySource = groupBy(written, ({ source }) => source);
  const isInMultiNodeFile = ({ source }: T): boolean => (bySource.get(source)?.length ?? 0) > 1;
  const shared = new Map<string, T[]>();
  for (const [name, all] of groupBy(written, ({ rawNode = '' }) => rawNode)) {
    if (name === '' || PLACEHOLDER.test(name)) continue;
    const inMultiNodeFiles = all.filter(isInMultiNodeFile);
    const isOnePod = isPod(name) && (inMultiNodeFiles.length > 0 || isSeries(all));
    const same = isOnePod ? all : inMultiNodeFiles;
    if (same.length > 1) shared.set(name, same);
  }
  return shared;
}

/** The streams that start only after another of them has ended. */
export function continuations<T extends Stream>(streams: readonly T[]): T[] {
  const firstEndMs = Math.min(...streams.map(({ facts }) => facts?.activity.lastMs ?? Infinity));
  const firstMs = Math.min(...streams.map(({ facts }) => facts?.activity.firstMs ?? Infinity));
  return streams.filter(({ facts }) => {
    const startMs = facts?.activity.firstMs ?? -Infinity;
    return startMs >= firstEndMs && startMs > firstMs;
  });
}

/** Whether the files' names differ only in their numbers, and the first file ends before the others start. */
function isSeries(streams: readonly Stream[]): boolean {
  const patterns = new Set(streams.map(({ source }) => source.replace(/\d+/g, '0')));
  return patterns.size === 1 && continuations(streams).length === streams.length - 1;
}
