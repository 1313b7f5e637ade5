import type { Fact } from '../fact.ts';
import type { FactCollector } from '../fact-collector.ts';
import { sentHoles, sentInOrder } from './counters.ts';
import type { IdSource, ServiceOf } from './id-sources.ts';
import { lateTransfers } from './late-transfers.ts';
import { missingAnswers } from './missing-answers.ts';
import { queues } from './queues.ts';

/** The cost of comparison is quadratic in this. */
const MAX_SOURCES = 64;
const MIN_IDS = 10;

/**
 * Derives the facts that need two streams or two templates, from the ids and sequences they share. By default each
 * stream is its own service.
 */
export function crossStreamFacts(
  collectors: readonly FactCollector[],
  serviceOf: ServiceOf = (stream) => stream,
): Fact[] {
  const sources: IdSource[] = [];
  const recurring: IdSource[] = [];
  const all: IdSource[] = [];
  for (const collector of collectors) {
    for (const [templateId, template] of collector.templates) {
      if (template.columns === undefined) continue;
      template.columns.finishWarmUp();
      for (const column of template.columns.columns) {
        const { ids: set, recurringIds, label: field } = column;
        if (recurringIds !== undefined) recurring.push({ collector, templateId, field, set: recurringIds });
        if (set === undefined) continue;
        const source = { collector, templateId, field, set };
        all.push(source);
        if (set.sampled || column.sequence !== undefined) continue;
        // If ids recur many times (attempts, steps), the absence of one record does not show a loss.
        if (set.ids.size * (set.mask + 1) < set.total / 3) recurring.push(source);
        else if (set.ids.size >= MIN_IDS) sources.push(source);
      }
    }
  }
  sources.sort((a, b) => b.set.total - a.set.total);
  const kept = sources.slice(0, MAX_SOURCES);
  return [
    ...sentHoles(collectors),
    ...sentInOrder(collectors),
    ...missingAnswers(kept, sources),
    ...lateTransfers(kept),
    ...queues(all, recurring, serviceOf),
  ];
}
