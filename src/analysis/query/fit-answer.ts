/** Fits a page of records, lines or groups into `max_bytes`. */

import { jsonBytes } from '#common/safety/safe-output';
import { fitToSize } from '#common/size/fit-to-size';
import type { QueryAnswer } from './answer-schema.ts';

/** The items of a page, of which the first few are shown. */
export interface Page {
  items: number;
  /** What an omission calls those that follow. */
  what: string;
  show(count: number): Partial<QueryAnswer>;
  /** How many follow the first `count` items. */
  countAfter(count: number): number;
}

export interface PageLimits {
  maxBytes: number;
  /** The arguments that follow-up calls repeat. */
  call: Record<string, unknown>;
  /** The cursor for what follows the first `count` items. */
  cursorAfter(count: number): string;
}

const MAX_WARNINGS = 10;
/** Warnings give way to records, but these stay. */
const MIN_WARNINGS = 2;

/** The answer with as many items of a page as fit, and a cursor for the rest. */
export function fitPage(
  answer: QueryAnswer,
  page: Page,
  { maxBytes, call, cursorAfter }: PageLimits,
): QueryAnswer {
  return fitToSize(maxBytes, {
    caps: { items: page.items, warnings: MAX_WARNINGS },
    reductions: [
      { shrink: 'items', to: Math.ceil(page.items / 4) },
      { shrink: 'warnings', to: MIN_WARNINGS },
      { shrink: 'items', to: 1 },
      { warnings: 0 },
    ],
    build(caps, omitted): QueryAnswer {
      const warnings = omitted.head(
        'more warnings (pass fewer paths to see them)',
        answer.warnings ?? [],
        caps.warnings,
      );
      const shown = { ...answer, ...page.show(caps.items), warnings };
      const count = page.countAfter(caps.items);
      if (count <= 0) return shown;
      const cursor = cursorAfter(caps.items);
      omitted.add({ what: page.what, count, see: { tool: 'query_logs', arguments: { ...call, cursor } } });
      return { ...shown, next_cursor: cursor };
    },
    measure: jsonBytes,
  });
}
