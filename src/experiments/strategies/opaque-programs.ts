/** Finds programs that may have raced where nothing could see it, such as two shell scripts that count in one file. */

import { firstOfEach } from '#common/collections';
import { type Event, isUnasked, repliesIn } from '../events/event.ts';
import { KINDS } from '../events/kinds.ts';
import { languageOf } from '../preloads/languages.ts';

/**
 * Returns the names of the programs without a preload of which two instances ran at once. An instance is ignored if a
 * new process first reported while it ran, since it may only have started that process, as `sh -c "node agent.mjs"`
 * does.
 */
export function opaqueRivalsIn(events: readonly Event[]): string[] {
  const starts = events.filter(
    ({ kind, request, words }) =>
      kind === KINDS.program && !request && !languageOf(words.split(' ', 2)[1] ?? ''),
  );
  if (starts.length < 2) return [];
  const replies = repliesIn(events);
  const endOf = (start: Event): number => replies.get(start)?.number ?? Infinity;
  const debuts = firstOfEach(
    events.filter((event) => isUnasked(event) && !event.isFromServer),
    ({ from }) => from,
  );
  const opaque = starts.filter(
    (start) => !debuts.some(({ number }) => number > start.number && number < endOf(start)),
  );
  return [...Map.groupBy(opaque, ({ to = '' }) => to)]
    .filter(([, runs]) => runs.some((run, i) => (runs[i + 1]?.number ?? Infinity) < endOf(run)))
    .map(([name]) => name);
}
