/**
 * Collects and renders *omissions*. An answer has a size limit, so it lists what it left out, and the tool call
 * that shows it.
 */

import type { z } from 'zod';
import type { omissions, RowOf } from './answer-fields.ts';
import type { MarkdownStyle } from './safety/markup.ts';

/** What was left out of an answer and how to see it. */
export type Omission = RowOf<z.output<typeof omissions>>;

/** Collects what is left out while an answer is built, in the order in which it is first reported. */
export class OmissionList {
  readonly items: Omission[] = [];

  /** Adds an omission, unless its count says that nothing is missing. */
  add(omission: Omission): void {
    if (omission.count === undefined || omission.count > 0) this.items.push({ ...omission });
  }

  /** Counts missing items. Counts of the same kind add up to one omission. */
  count(what: string, count: number): void {
    if (count <= 0) return;
    const known = this.items.find((omission) => omission.what === what);
    if (known === undefined) this.add({ what, count });
    else known.count = (known.count ?? 0) + count;
  }

  /** Returns the first `limit` items and counts the rest. */
  head<Item>(what: string, items: readonly Item[], limit: number): Item[] {
    this.count(what, items.length - limit);
    return items.slice(0, limit);
  }
}

/** Omissions that share a call, as one item of a Markdown list. */
function renderItem(omissions: readonly Omission[], style: MarkdownStyle): string {
  const see = omissions[0]?.see;
  const items = omissions.map(({ what, count }) => (count === undefined ? what : `${what}: ${count}`));
  return `- ${items.join(', ')}${see === undefined ? '' : `; see ${style.code(style.call(see))}`}`;
}

/** What an answer left out, as Markdown, with one line for each call that shows more. */
export function renderOmissions(omissions: readonly Omission[], style: MarkdownStyle): string {
  const byCall = Map.groupBy(omissions, ({ see }) => see && style.call(see));
  return ['Left out:', ...[...byCall.values()].map((group) => renderItem(group, style))].join('\n');
}
