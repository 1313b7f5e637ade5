import type { TemplateMiner } from '../../../logs/templates/template-miner.ts';
import type { StreamScan } from './stream-scan.ts';

/** With this many logs that have a template but do not open with it, it is not a startup line. */
const MIN_ROUTINE_LOGS = 10;

/**
 * Drops the `first-lines-again` excerpts of templates that most logs which have them do not open with. In a short log,
 * a routine line can be both first and rare, so its return looks like a restart.
 */
export function dropRoutineRecurrences(streams: readonly StreamScan[], miner: TemplateMiner): void {
  if (streams.length <= MIN_ROUTINE_LOGS) return;
  const logs = new Map<number, { opening: number; other: number }>();
  for (const { stats, firstTemplates } of streams) {
    const opening = new Set(firstTemplates.map((id) => miner.resolve(id)));
    for (const id of new Set([...stats.templates.keys()].map((id) => miner.resolve(id)))) {
      const count = logs.get(id) ?? { opening: 0, other: 0 };
      count[opening.has(id) ? 'opening' : 'other']++;
      logs.set(id, count);
    }
  }
  const isRoutine = (templateId: number): boolean => {
    const { opening = 0, other = 0 } = logs.get(miner.resolve(templateId)) ?? {};
    return other >= MIN_ROUTINE_LOGS && other > opening;
  };
  for (const { excerpts } of streams) {
    const all = excerpts.all();
    const kept = all.filter(
      ({ signal, templateId }) => signal !== 'first-lines-again' || !isRoutine(templateId),
    );
    if (kept.length < all.length) excerpts.replace(kept);
  }
}
