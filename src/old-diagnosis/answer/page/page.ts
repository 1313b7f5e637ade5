/** The page: an analysis as plain text. Its rows are taken in the order of their worth, as far as they fit. */

import type * as z from 'zod';
import type { RecalledMemory } from '../../../common/answer-fields.ts';
import { DEFAULT_MAX_BYTES } from '../../../common/arguments.ts';
import { partitionPoint } from '../../../common/binary-search.ts';
import { groupBy, pick, tally } from '../../../common/collections.ts';
import { increment } from '../../../common/counting.ts';
import { counted } from '../../../common/plural.ts';
import type { MarkdownStyle, SuggestedCall } from '../../../common/safety/markup.ts';
import { PLAIN_STYLE } from '../../../common/safety/markup.ts';
import { jsonBytes, sanitize, sanitizeLine } from '../../../common/safety/safe-output.ts';
import { truncateText } from '../../../common/shorten.ts';
import { MAX_ANSWER_BYTES } from '../../../common/size/fit-to-size.ts';
import { isProblem } from '../../../logs/event.ts';
import type { analyzeLogsPageOutput } from '../answer-schema.ts';
import type { FitOptions } from '../size/fit-size.ts';
import { completeCall } from '../size/fit-size.ts';
import type { Analysis } from '../types.ts';
import { detailRows } from './detail-rows.ts';
import type { PageRow } from './page-rows.ts';
import { fewOtherLines, isCalmRun, pageRows, SECTIONS, sectionTitles } from './page-rows.ts';

/** A page that is ready to print. All its text is sanitized. */
export interface Page extends Pick<Analysis, 'verdict' | 'analysis_id' | 'root'> {
  readonly sections: readonly { readonly title: string; readonly rows: readonly PageRow[] }[];
  /** What was left out, and the calls that go on. They may name parameters and tools. */
  readonly closing: readonly { readonly text: string; readonly call?: SuggestedCall | undefined }[];
}

export interface PageOptions extends FitOptions {
  readonly memories?: readonly RecalledMemory[];
  /** The path of a report that the call wrote. */
  readonly report?: string | undefined;
}

/** The default size of the answer that holds a page. */
export const PAGE_BYTES = { concise: 4_000, full: DEFAULT_MAX_BYTES } as const;
/** The highest rank that a default page shows although it has room for more. */
const LAST_RANK = 24;
/** The size of the page of a run without an incident, if it has new complaints all the same, and with its other lines. */
const CALM_BYTES = { quiet: 1_000, complaining: 1_600, whole: 2_400 };

/** The largest page whose answer takes at most `maxBytes`. The verdict and what was read are always there. */
export function fitPage(analysis: Analysis, options: PageOptions): Page {
  const { detail, memories = [] } = options;
  const isDefault = detail === 'concise' && options.maxBytes <= PAGE_BYTES.concise;
  const maxBytes =
    isDefault && isCalmRun(analysis) && !analysis.verification
      ? Math.min(options.maxBytes, calmBytes(analysis))
      : options.maxBytes;
  const all = [...pageRows(analysis, memories, isDefault), ...(isDefault ? [] : detailRows(analysis))].sort(
    (a, b) => a.rank - b.rank,
  );
  const wanted = isDefault ? all.filter(({ rank }) => rank <= LAST_RANK) : all;
  const rows = wanted.map((row) => ({ ...row, text: sanitizeLine(row.text) }));
  const head = sanitize(pick(analysis, ['verdict', 'analysis_id', 'root']));
  const titles = sectionTitles(analysis);
  const build = (count: number): Page => {
    const shown = groupBy(rows.slice(0, count), ({ section }) => section);
    return {
      ...head,
      sections: SECTIONS.flatMap((section) => {
        const own = shown.get(section)?.toSorted((a, b) => a.order - b.order);
        return own ? { title: titles[section], rows: own } : [];
      }),
      closing: sanitize(closingOf(analysis, all.slice(count), options)),
    };
  };
  const fits = (page: Page): boolean => jsonBytes(pageAnswer(page)) <= maxBytes;
  const page = build(partitionPoint(rows.length, (i) => fits(build(i + 1))));
  if (fits(page)) return page;
  const closing = [{ text: 'Left out: most of the answer. Raise "max_bytes".' }];
  const shorter = [Infinity, 300, 100].map((chars) => ({
    ...page,
    verdict: truncateText(page.verdict, chars),
    closing,
  }));
  return shorter.find(fits) ?? shorter[2] ?? page;
}

function calmBytes(analysis: Analysis): number {
  const isComplaining = analysis.changes.some(({ row, isRedundant }) => !isRedundant && isProblem(row.level));
  return (
    jsonBytes(pick(analysis, ['verdict', 'analysis_id', 'root'])) +
    CALM_BYTES[fewOtherLines(analysis).length > 0 ? 'whole' : isComplaining ? 'complaining' : 'quiet']
  );
}

/** The answer of `format: "text"`. */
export function pageAnswer(page: Page): z.output<typeof analyzeLogsPageOutput> {
  return { ...pick(page, ['verdict', 'analysis_id', 'root']), page: renderPage(page) };
}

export function renderPage({ verdict, sections, closing }: Page, style: MarkdownStyle = PLAIN_STYLE): string {
  return [
    style.heading(verdict),
    ...sections.flatMap(({ title, rows }) => [
      ...(title === '' ? [] : [style.heading(title)]),
      ...rows.map(({ text, isAdvice }) => (isAdvice ? style.advice(text) : text)),
    ]),
    ...closing.map(({ text, call }) => style.advice(text) + (call ? ` ${style.call(call)}` : '')),
  ].join('\n');
}

/** The report, the next call, and last what was left out. */
function closingOf(analysis: Analysis, omitted: readonly PageRow[], options: PageOptions): Page['closing'] {
  const {
    changes,
    steady,
    expected = [],
    totals,
    findings,
    next_steps: [own] = [],
    omissions = [],
  } = analysis;
  const counts = tally(omitted.flatMap(({ noun }) => noun ?? []));
  increment(counts, 'change', totals.changes - changes.length);
  increment(counts, 'steady error', totals.steady - steady.length - expected.length);
  const missing = [...counts].flatMap(([noun, count]) => (count > 0 ? counted(count, noun) : []));
  const step = own ?? findings[0]?.next_steps?.[0];
  const more =
    options.detail === 'concise'
      ? 'set "detail" to full'
      : options.maxBytes < MAX_ANSWER_BYTES
        ? 'raise "max_bytes"'
        : 'set "report_path"';
  return [
    ...(options.report === undefined ? [] : [{ text: `Report: ${options.report}` }]),
    ...(step ? [{ text: `Next, ${step.why}:`, call: step }] : []),
    ...omissions.map((omission) => {
      const { what, count, see } = completeCall(omission, options);
      return {
        text: `Left out: ${what}${count === undefined ? '' : ` (${count})`}${see ? '; see' : '.'}`,
        call: see,
      };
    }),
    ...(missing.length > 0 ? [{ text: `Left out: ${missing.join(', ')}. To see more, ${more}.` }] : []),
  ];
}
