/** Fits one page of a `query_logs` answer into `max_bytes`, and gives a cursor for what is left out. */

import { jsonBytes } from '#common/safety/safe-output';
import { fitToSize } from '#common/size/fit-to-size';
import type { QueryAnswer } from './answer-schema.ts';

/** The items of a page, of which the first few are shown. */
export interface Page {
  items: number;
  /** The name of the remaining items in the note on omissions, such as `more groups`. */
  what: string;
  show(count: number): Partial<QueryAnswer>;
  /** How many records or groups remain after the first `count` items. */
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
/** This many warnings are kept until only one item is left. */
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
      // Items give way first, down to a quarter of the page, and only then the warnings.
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
