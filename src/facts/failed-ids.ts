import { isProblem } from '../logs/event.ts';
import type { IdLink } from './compare-streams.ts';
import type { FactCollector } from './fact-collector.ts';
import { hashOfId } from './id-set.ts';
import type { Kind } from './kind.ts';
import { valuesOf } from './values-of.ts';

/** Kinds with no more records than this have no columns of ids. */
const RARE_RECORDS = 10;

/** The hashes of the ids that any stream names in a warning or an error: what failed on its way is not lost without a word. */
export function failedIds(links: readonly IdLink[]): Set<number> {
  const streams = [...new Set(links.map(({ stream }) => stream))];
  const often = links.filter(({ stream, templateId }) => isProblem(stream.kinds.get(templateId)?.level));
  return new Set([
    ...often.flatMap(({ set }) => [...set.ids.keys()]),
    ...streams.flatMap(({ kinds }) => idsOfRare([...kinds.values()].filter(({ level }) => isProblem(level)))),
  ]);
}

const rareIds = new WeakMap<FactCollector, Set<number>>();

/** What a stream names in rare kinds of record: each way to fail has words of its own. */
export function rareIdsOf(stream: FactCollector): Set<number> {
  const ids = rareIds.get(stream) ?? new Set(idsOfRare([...stream.kinds.values()]));
  rareIds.set(stream, ids);
  return ids;
}

function idsOfRare(kinds: readonly Kind[]): number[] {
  return kinds
    .flatMap(({ count, kept }) => (count <= RARE_RECORDS ? kept : []))
    .flatMap(({ event }) => [...valuesOf(event).values()])
    .filter((value) => typeof value === 'string')
    .map(hashOfId);
}
