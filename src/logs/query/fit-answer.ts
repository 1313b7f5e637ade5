import { counted } from '../../common/plural.ts';
import { jsonBytes } from '../../common/safety/safe-output.ts';
import { fitToSize } from '../../common/size/fit-to-size.ts';
import type { QueryAnswer } from './answer-schema.ts';
import { type FoldedRow, formatLines } from './compact-lines.ts';
import type { RecordGroups } from './record-groups.ts';
import { groupCursor, type RecordPage } from './record-page.ts';

export interface PageLimits {
  limit: number;
  max_bytes: number;
  call: Record<string, unknown>;
  /** The cursor of the call that shows a page. */
  cursorOf: (page: string) => string;
}

interface Layout {
  asLines: boolean;
  /** Whether each of the lines names its file. */
  withFile: boolean;
}

/** The first items of a page, and what follows them. */
interface PagePart {
  shown: Partial<QueryAnswer>;
  rest: { what: string; count: number; cursor: string | undefined };
}

/** The fields of an answer that show rows, as records or as lines. */
export function showRows(rows: FoldedRow[], { asLines, withFile }: Layout): Partial<QueryAnswer> {
  return asLines ? formatLines(rows, withFile) : { records: rows };
}

/** The answer with as many rows of a page as fit, and a cursor for the rest. */
export function fitRecords(
  answer: QueryAnswer,
  page: RecordPage<FoldedRow>,
  limits: PageLimits,
  layout: Layout,
): QueryAnswer {
  const rows = page.rows();
  const what = layout.asLines ? 'more lines' : 'more matching records';
  return fitPage({ ...answer, ...showRows(rows, layout) }, rows.length, limits, (count) => ({
    shown: showRows(rows.slice(0, count), layout),
    rest: { what, count: page.countAfter(count), cursor: page.cursorAfter(count) },
  }));
}

/** The answer with as many groups from `offset` on as fit, and a cursor for the rest. */
export function fitGroups(
  answer: QueryAnswer,
  groups: RecordGroups,
  offset: number,
  limits: PageLimits,
): QueryAnswer {
  const { rows, total } = groups.page(offset, limits.limit);
  const hint = `The result has only ${counted(total, 'group')}; omit "cursor" to start over.`;
  return fitPage({ ...answer, ...(rows.length === 0 && { hint }) }, rows.length, limits, (count) => {
    const next = offset + count;
    return {
      shown: { groups: rows.slice(0, count) },
      rest: {
        what: 'more groups',
        count: total - next,
        cursor: next < total ? groupCursor(next) : undefined,
      },
    };
  });
}

function fitPage(
  answer: QueryAnswer,
  items: number,
  { max_bytes: maxBytes, call, cursorOf }: PageLimits,
  take: (count: number) => PagePart,
): QueryAnswer {
  return fitToSize(maxBytes, {
    caps: { items },
    reductions: [{ shrink: 'items', to: 1 }],
    build(caps, omitted): QueryAnswer {
      const { shown, rest } = take(caps.items);
      if (rest.cursor === undefined) return { ...answer, ...shown };
      const cursor = cursorOf(rest.cursor);
      const see = { tool: 'query_logs', arguments: { ...call, cursor } };
      omitted.add({ what: rest.what, count: rest.count, see });
      return { ...answer, ...shown, next_cursor: cursor };
    },
    measure: jsonBytes,
  });
}

/** The answer with as many of the rows around a line as fit. The farthest go first, and of two the later one. */
export function fitAround(
  answer: QueryAnswer,
  rows: readonly FoldedRow[],
  { line, maxBytes }: { line: number; maxBytes: number },
  layout: Layout,
): QueryAnswer {
  const nearestFirst = rows.toSorted((a, b) => Math.abs(a.line - line) - Math.abs(b.line - line));
  const what = 'outer context lines (lower "around.before" and "around.after", or raise "max_bytes")';
  return fitToSize(maxBytes, {
    caps: { rows: rows.length },
    reductions: [{ shrink: 'rows', to: 1 }],
    build(caps, omitted): QueryAnswer {
      const shown = omitted.head(what, nearestFirst, caps.rows).sort((a, b) => a.line - b.line);
      return { ...answer, ...showRows(shown, layout) };
    },
    measure: jsonBytes,
  });
}
