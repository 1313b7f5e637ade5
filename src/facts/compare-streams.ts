import { clockOffsets } from './clock-offsets.ts';
import type { Fact } from './fact.ts';
import type { FactCollector } from './fact-collector.ts';
import { failingWork } from './failing-work.ts';
import { queues } from './flows/queues.ts';
import type { ServiceOf } from './flows/steps-of.ts';
import { handedBack } from './handed-back.ts';
import type { IdSet } from './id-set.ts';
import { lateTransfers } from './late-transfers.ts';
import { missingAnswers } from './missing-answers.ts';
import { racingUpdates } from './racing-updates.ts';
import { sentHoles, sentInOrder } from './sent-sequences.ts';
import { sharedIds } from './shared-ids.ts';
import { versionFacts } from './version-facts.ts';

/** One id field of one kind of record of one stream. */
export interface IdLink {
  stream: FactCollector;
  templateId: number;
  field: string;
  set: IdSet;
}

/** Comparing grows with the square of this. */
const MAX_LINKS = 64;
const MIN_IDS = 10;

/**
 * Facts that only two streams (or two kinds of record) together show, by the ids and sequences they share. Without
 * `serviceOf` each is a service of its own.
 */
export function crossStreamFacts(
  collectors: readonly FactCollector[],
  serviceOf: ServiceOf = (stream) => stream,
): Fact[] {
  const links: IdLink[] = [];
  const restless: IdLink[] = [];
  const all: IdLink[] = [];
  for (const stream of collectors) {
    for (const [templateId, kind] of stream.kinds) {
      if (kind.columns === undefined) continue;
      kind.columns.settle();
      for (const column of kind.columns.columns) {
        const { ids: set, things, label: field } = column;
        if (things !== undefined) restless.push({ stream, templateId, field, set: things });
        if (set === undefined) continue;
        const link = { stream, templateId, field, set };
        all.push(link);
        if (set.sampled || column.sequence !== undefined) continue;
        // Where ids come again and again (attempts, steps), nothing is missing when one does not come.
        if (set.ids.size * (set.mask + 1) < set.total / 3) restless.push(link);
        else if (set.ids.size >= MIN_IDS) links.push(link);
      }
    }
  }
  links.sort((a, b) => b.set.total - a.set.total);
  const kept = links.slice(0, MAX_LINKS);
  return [
    ...sentHoles(collectors),
    ...sentInOrder(collectors),
    ...missingAnswers(kept, links),
    ...lateTransfers(kept),
    ...queues(all, restless, serviceOf),
    ...sharedIds(kept),
    ...clockOffsets(kept),
    ...racingUpdates(collectors),
    ...versionFacts(collectors),
    ...handedBack(restless.slice(0, MAX_LINKS), kept, serviceOf),
    ...failingWork(restless, kept),
  ];
}
