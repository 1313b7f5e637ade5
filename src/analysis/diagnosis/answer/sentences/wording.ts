/**
 * Helpers for describing facts. Each fact has two texts: a short sentence for the verdict, which opens an
 * answer, and a row for the page, which is the answer as plain text.
 */

import type { Period } from '#common/interval';
import { counted } from '#common/plural';
import { keepStart, listAndCount } from '#common/shorten';
import { quoteReason } from '#telemetry/table/quote-record';
import type { Run } from '../../run/run.ts';
import { quotedEvent } from '../../run/run.ts';
import { explainAliases } from './aliases.ts';

/** Both texts are masked, true as they stand, and have no full stop. */
export interface Wording {
  /** For the verdict and the title of a finding: what, where, when and how much. */
  readonly sentence: string;
  /** For the page, which adds the section and the place. */
  readonly row: string;
}

export const NAMES_SHOWN = 3;
/** The length of a quote in a sentence. The page has the whole quote in a row. */
export const SHORT_QUOTE_CHARS = 140;
/**
 * The length to which `plain` cuts a sentence, so that a verdict of two sentences has about 300 characters.
 */
const MAX_CHARS = 200;

/** A row that is its own sentence. A long one loses its end, after a word. */
export function plain(row: string): Wording {
  const wordEnd = row.lastIndexOf(' ', MAX_CHARS);
  const sentence =
    row.length <= MAX_CHARS ? row : keepStart(row, wordEnd > MAX_CHARS / 2 ? wordEnd : MAX_CHARS);
  return { sentence, row };
}

export function nameAll(nodes: readonly string[], ifNone: string = 'The process'): string {
  return nodes.length > 0 ? listAndCount(nodes, NAMES_SHOWN) : ifNone;
}

/** The end of a sentence, with its leading space. Empty without a time. */
export function during({ clock }: Run, period: Period | undefined): string {
  return period ? ` ${clock.during(period)}` : '';
}

export function quoted(run: Run, row: number, maxChars?: number): string {
  const quote = quoteReason(quotedEvent(run, row), maxChars);
  return `"${quote}"${explainAliases(run, quote, row)}`;
}

/** `once`, `9 times` */
export function times(count: number): string {
  return count === 1 ? 'once' : counted(count, 'time');
}
