import { isProblem } from '../../logs/event.ts';
import type { IdLink } from '../compare-streams.ts';
import type { Hop } from './hops-of.ts';
import type { Queue } from './queue.ts';
import { streamsOf } from './steps-of.ts';

/** Queues that give up do so after fewer tries. */
const TRIES = 6;
const NEAR_MS = 5_000;

/** The message of which a receiver complains again and again from when its queue begins to grow, where it does so of no other. */
export function stuckAt({ from, to }: Hop, links: readonly IdLink[], startMs: number): Queue['stuckAt'] {
  const receivers = streamsOf(to);
  const complaints = links.filter(
    ({ stream, templateId }) =>
      receivers.includes(stream.stream) && isProblem(stream.kinds.get(templateId)?.level),
  );
  const tried = complaints.flatMap(({ stream, set }) =>
    [...set.ids].flatMap(([hash, { count, firstMs, seen }]) =>
      from.visits.has(hash) && count >= TRIES && Math.abs(firstMs - startMs) <= NEAR_MS && seen
        ? { hash, tries: count, first: { ...seen, stream: stream.stream } }
        : [],
    ),
  );
  const [one] = tried;
  return one && tried.every(({ hash }) => hash === one.hash)
    ? { tries: one.tries, first: one.first }
    : undefined;
}
