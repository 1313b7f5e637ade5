/** Searches all rows for the records about claimed tasks, by the hashes of their ids. */

import { LIMITS } from '../../read/limits.ts';
import { completeUntilMs, type Source } from '../../records/table/sources.ts';
import type { Choice, Entry } from '../entries.ts';
import { rowsOfRareIds } from '../ids/choose-ids.ts';
import { IdRows, type Mentions } from '../ids/id-records.ts';

/** The search applies if the table holds the id of this share of the claims. */
const MIN_WITH_ID = 0.95;

/**
 * The mentions of the ids that are claimed anywhere. Undefined if the table does not hold those ids.
 * @param claims some claims, at least one of each template
 */
export function mentionsOfTasks(
  claims: readonly Entry[],
  idName: string,
  sources: readonly Source[],
): Mentions | undefined {
  const hasId = ({ source, row }: Entry): boolean =>
    source.stats.table.formOf(row).fields.some(({ role, name }) => role === 'id' && name === idName);
  if (claims.filter(hasId).length < claims.length * MIN_WITH_ID) return undefined;
  const templates = new Set(claims.map(({ templateId }) => templateId));
  const { rows, fields } = new IdRows().mentionsOf(undefined, sources, completeUntilMs(sources));
  const hashes = fields.map(({ source, at }, i) => source.stats.table.valueAt(rows[i] ?? 0, at));
  const claimed = new Set(
    hashes.filter((_, i) => fields[i]?.name === idName && templates.has(fields[i].source.templateId)),
  );
  const isOfTask = (_: unknown, i: number): boolean => claimed.has(hashes[i] ?? 0);
  return { rows: rows.filter(isOfTask), fields: fields.filter(isOfTask) };
}

/** All of the mentions, or those of the tasks with rare steps and of some others. Undefined if even those are too many. */
export function chooseTasks(mentions: Mentions): Choice | undefined {
  if (mentions.rows.length > LIMITS.followed) {
    const choice = rowsOfRareIds(mentions);
    return choice.rows.length > 2 * LIMITS.followed ? undefined : choice;
  }
  const sourceOf = new Map(mentions.fields.map(({ source }, i) => [mentions.rows[i] ?? 0, source]));
  return { rows: Array.from(sourceOf, ([row, source]) => ({ source, row })), hasAllUnusual: true };
}
