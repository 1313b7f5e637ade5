/**
 * Fits the text answer of `reconstruct_trace`, its *page*, into `max_bytes`, and prints it. A page has a *verdict* that
 * sums it up, sections of rows, and closing lines.
 */

import { partitionPoint } from '#common/binary-search';
import { memoize, tally } from '#common/collections';
import { type MarkdownStyle, PLAIN_STYLE, type SuggestedCall } from '#common/safety/markup';
import { jsonBytes, sanitize, sanitizeLine, sanitizeRow } from '#common/safety/safe-output';
import { truncateText } from '#common/shorten';
import { MAX_ANSWER_BYTES } from '#common/size/fit-to-size';
import type { TracePageAnswer } from '../answer-schema.ts';
import type { Section } from './section.ts';

/** A line at the end of the page. */
export interface Closing {
  readonly text: string;
  readonly call?: SuggestedCall | undefined;
}

interface Draft {
  readonly verdict: string;
  readonly root: string;
  readonly sections: readonly Section[];
  readonly closing: readonly Closing[];
  /** The call that shows the rows that did not fit. */
  readonly forMore: SuggestedCall | undefined;
}

/** A page that is ready to print. All its text is sanitized. */
export interface TextPage extends Pick<Draft, 'verdict' | 'root' | 'closing'> {
  readonly sections: readonly (Pick<Section, 'title' | 'isAdvice'> & { lines: readonly string[] })[];
}

/** The largest share of an answer for the verdict, which appears twice, and for one suggested call. */
const SHARE = { verdict: 1 / 8, call: 1 / 6 };
/** No row is shorter, which bounds the rows worth trying. */
const MIN_ROW_BYTES = 20;

/**
 * The sections take turns by their weight, each with its most important row first, until the answer is full.
 * @param isUsual whether each section ends at its `usualRows`
 */
export function fitPage(draft: Draft, maxBytes: number, isUsual: boolean): TextPage {
  const turns = draft.sections
    .flatMap((section) => {
      const rows = Math.min(
        section.rows,
        (isUsual ? section.usualRows : undefined) ?? maxBytes / MIN_ROW_BYTES,
      );
      return Array.from({ length: rows }, (_, row) => ({ section, at: (row + 0.5) / section.weight }));
    })
    .sort((a, b) => a.at - b.at)
    .map(({ section }) => section);
  const safe = memoize(sanitizeRow);
  const verdict = withinBytes(sanitizeLine(draft.verdict), maxBytes * SHARE.verdict);
  const close = ({ text, call }: Closing): Closing =>
    call && jsonBytes(call) <= maxBytes * SHARE.call
      ? { text: safe(text), call: sanitize(call) }
      : { text: safe(call ? `${text} (the call is too long to show)` : text) };
  const advice = maxBytes < MAX_ANSWER_BYTES ? ' Raise "max_bytes":' : draft.forMore ? ' Write a file:' : '';
  const layOut = (rows: number): TextPage => {
    const counts = tally(turns.slice(0, rows));
    const missing = draft.sections.flatMap((section) => section.leftOut(counts.get(section) ?? 0) ?? []);
    const text = `Left out: ${missing.join(', ')}.`;
    // The rows beyond the usual ones are minor, and not worth the bytes of a call.
    const leftOut =
      isUsual && rows === turns.length
        ? { text: `${text} Raise "max_bytes".` }
        : { text: text + advice, call: draft.forMore };
    return {
      verdict,
      root: draft.root,
      sections: draft.sections.flatMap((section) => {
        const count = counts.get(section) ?? 0;
        const lines = count > 0 ? section.lines(count).map((line) => safe(line)) : [];
        return lines.length > 0
          ? { title: safe(section.title), isAdvice: section.isAdvice === true, lines }
          : [];
      }),
      closing: [...draft.closing, ...(missing.length > 0 ? [leftOut] : [])].map(close),
    };
  };
  const fits = (page: TextPage): boolean => jsonBytes(pageAnswer(page)) <= maxBytes;
  // A complete page needs no "Left out" line, so it may fit although a page with fewer rows does not.
  const whole = layOut(turns.length);
  if (fits(whole)) return whole;
  const page = layOut(partitionPoint(turns.length, (rows) => fits(layOut(rows + 1))));
  if (fits(page)) return page;
  const closing = [{ text: 'Left out: everything else. Raise "max_bytes".' }];
  return { verdict, root: withinBytes(draft.root, maxBytes / 2), sections: [], closing };
}

function withinBytes(text: string, maxBytes: number): string {
  const chars = partitionPoint(text.length, (last) => jsonBytes(truncateText(text, last + 1)) <= maxBytes);
  return jsonBytes(text) <= maxBytes ? text : truncateText(text, chars);
}

export function renderPage(
  { verdict, sections, closing }: TextPage,
  style: MarkdownStyle = PLAIN_STYLE,
): string {
  return [
    style.heading(verdict),
    ...sections.flatMap(({ title, lines, isAdvice }) => [
      style.heading(title),
      ...(isAdvice ? lines.map((line) => style.advice(line)) : lines),
    ]),
    ...closing.map(({ text, call }) => style.advice(text) + (call ? ` ${style.call(call)}` : '')),
  ].join('\n');
}

/** The answer of `format: "text"`. */
export function pageAnswer(page: TextPage): TracePageAnswer {
  return { verdict: page.verdict, root: page.root, page: renderPage(page) };
}
