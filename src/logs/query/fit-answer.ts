import type { Omission } from '../../common/omission.ts';
import { counted } from '../../common/plural.ts';
import { jsonBytes } from '../../common/safety/safe-output.ts';
import { type FoldedRow, formatLines } from './compact-lines.ts';
import type { GroupRow, OverallStats, RecordGroups } from './record-groups.ts';
import { groupCursor, type RecordPage } from './record-page.ts';
import type { RecordRow } from './record-row.ts';

/** The answer of `query_logs`. */
export interface QueryAnswer {
  root: string;
  records: RecordRow[];
  /** The UTC date of the times in `lines` that have none. */
  date?: string;
  lines?: string[];
  groups?: GroupRow[];
  stats?: OverallStats;
  /** The number of matching records on all pages. A multi-line record counts once. */
  total: number;
  next_cursor?: string;
  /** Why an empty answer is empty and what to try. */
  hint?: string;
  warnings?: string[];
  omissions?: Omission[];
}

interface PageLimits {
  limit: number;
  max_bytes: number;
  call: Record<string, unknown>;
  /** Appended to the cursor. */
  cursorSuffix?: string;
}

interface Layout {
  asLines: boolean;
  /** Whether each of the lines names its file. */
  withFile: boolean;
}

/** What follows a page. */
interface Remainder {
  what: string;
  count: number;
  cursor: string;
}

/** Puts rows into the answer, as records or as lines. */
export function showRows(answer: QueryAnswer, rows: FoldedRow[], { asLines, withFile }: Layout): void {
  if (asLines) Object.assign(answer, formatLines(rows, withFile));
  else answer.records = rows;
}

/** Puts as many rows of a page into the answer as fit, with a cursor for the rest. */
export function fitRecords(
  answer: QueryAnswer,
  page: RecordPage<FoldedRow>,
  limits: PageLimits,
  layout: Layout,
): void {
  const rows = page.rows();
  const what = layout.asLines ? 'more lines' : 'more matching records';
  fit(answer, rows.length, limits, (count) => {
    showRows(answer, rows.slice(0, count), layout);
    const cursor = page.cursorAfter(count);
    return cursor === undefined ? undefined : { what, count: page.countAfter(count), cursor };
  });
}

/** Puts as many groups from `offset` on into the answer as fit, with a cursor for the rest. */
export function fitGroups(
  answer: QueryAnswer,
  groups: RecordGroups,
  offset: number,
  limits: PageLimits,
): void {
  const { rows, total } = groups.page(offset, limits.limit);
  if (rows.length === 0)
    answer.hint = `The result has only ${counted(total, 'group')}; omit "cursor" to start over.`;
  fit(answer, rows.length, limits, (count) => {
    answer.groups = rows.slice(0, count);
    const next = offset + count;
    return next < total ? { what: 'more groups', count: total - next, cursor: groupCursor(next) } : undefined;
  });
}

/** Shows fewer and fewer items until the answer is within its size limit. At least one stays. */
function fit(
  answer: QueryAnswer,
  items: number,
  { max_bytes, call, cursorSuffix = '' }: PageLimits,
  show: (count: number) => Remainder | undefined,
): void {
  const omissions = answer.omissions ?? [];
  for (let count = items; ; ) {
    const remainder = show(count);
    if (remainder !== undefined) {
      const { cursor: position, ...omitted } = remainder;
      const cursor = position + cursorSuffix;
      answer.next_cursor = cursor;
      answer.omissions = [
        ...omissions,
        { ...omitted, see: { tool: 'query_logs', arguments: { ...call, cursor } } },
      ];
    }
    const excess = jsonBytes(answer) - max_bytes;
    if (excess <= 0 || count <= 1) return;
    count = Math.max(1, count - Math.max(1, Math.floor(excess / 1000)));
  }
}
