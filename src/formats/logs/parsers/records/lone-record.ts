/**
 * Parses a line that is a whole record whatever lines surround it, so that similar lines can skip the joiner,
 * the slower code that groups lines into records. A header is the start of a record, with its time and level.
 * An envelope is what a collector such as Docker puts around each line.
 */

import { codeAt, isSpace, trimEnd } from '#common/chars';
import type { LogEvent } from '../../event.ts';
import { addDoubts, sumDoubts } from '../../misreading.ts';
import { isRunnerLine } from '../ci.ts';
import { readTrace } from '../crash.ts';
import { readHeading } from '../envelopes/origin.ts';
import { isContinuation } from '../envelopes/unwrap.ts';
import type { FormatContext } from '../format.ts';
import { readLine } from '../registry.ts';
import { hasLogLines } from '../tables/columns.ts';
import { recordOfRow } from '../tables/exports.ts';
import { stripEscapes } from '../text/escapes.ts';
import { mayStartTrace } from '../traces/joiner.ts';
import { mayBeJsonBody, postgresDetail } from './attachments.ts';
import { finishRecord, hasContinuationRules } from './open-record.ts';
import { headerlessRecord } from './record-starts.ts';

export interface LoneRecord {
  event: LogEvent;
  /**
   * Whether the line lacks a header of its own, inside an envelope or as JSON. Such a line is certain to be a
   * record only after another such line, and may otherwise continue the record before it.
   */
  isBare: boolean;
  /**
   * Whether the line is in an envelope and is never a record alone, such as a stack frame. Only its time and
   * writer count.
   */
  isPart: boolean;
}

/** The record of a line, unless it has none, has several, or may be part of a record of several lines. */
export function readAlone(raw: string, context: FormatContext): LoneRecord | undefined {
  const plain = stripEscapes(raw);
  const text = trimEnd(plain);
  if (text === '' || ((text.endsWith('=') || text.endsWith('>')) && readHeading(text, { ...context })))
    return undefined;
  Object.assign(context, BEFORE_LINE);
  const { columns } = context;
  const found = columns === undefined ? readLine(text, context) : recordOfRow(text, columns, context);
  // The first header changes how the lines without one are read, so the joiner must see it.
  const isHeaderless = context.isHeaderless === true;
  const event = isHeaderless ? (found ? undefined : readHeaderless(text)) : found;
  if (event === undefined || Array.isArray(event)) return undefined;
  // 2 stands for any line but the first, which `addDoubts` checks for being a whole log that lost its line
  // feeds.
  event.line = 2;
  event.raw = raw;
  const own = event.own?.raw;
  if (context.continues || own === '' || readTrace(own ?? text) || mayStartTrace(event))
    return own !== undefined && context.isTimedByEnvelope ? { event, isBare: true, isPart: true } : undefined;
  if ((!isHeaderless && hasContinuationRules(event.format)) || postgresDetail(event) !== undefined)
    return undefined;
  if (plain !== raw) event.own ??= { raw: plain, rest: undefined, lacksFields: false };
  if (context.heading !== undefined) event.origin ??= context.heading;
  const isBare = context.isBare === true || mayBeJsonBody(event);
  finishRecord(event, context);
  return addDoubts(event, sumDoubts([])) ? undefined : { event, isBare, isPart: false };
}

/** Fences, the directives of W3C logs, and the brackets of JSON. */
const MAY_BE_MARKUP = /^(?:```|#|[[{]$)/;

/** The record of a line in a file without headers, unless it continues another or is no text. */
function readHeaderless(text: string): LogEvent | undefined {
  const isOwn =
    !isSpace(codeAt(text, 0)) && !isContinuation(text) && !MAY_BE_MARKUP.test(text) && !isRunnerLine(text);
  return isOwn ? headerlessRecord(text, undefined) : undefined;
}

const BEFORE_LINE: Partial<FormatContext> = {
  continues: false,
  isBare: false,
  isInReport: false,
  isTimedByEnvelope: false,
  envelopeMs: undefined,
};

/**
 * What the parsers remember of earlier lines, as far as it changes how they read a line. Undefined if no line can be
 * read alone: in a document or a table without messages, or where lines leave out what they share with the one before.
 */
export function parserState(context: FormatContext): string | undefined {
  const { columns, margin, isDocument, isReversed, lastLabels, isLabelled, namesService, selfTimed } =
    context;
  if (columns !== undefined && !hasLogLines(columns)) return undefined;
  if ((margin ?? isDocument ?? isReversed ?? lastLabels) !== undefined) return undefined;
  return `${context.isHeaderless === true} ${context.json} ${isLabelled} ${namesService} ${selfTimed === undefined ? '' : [...selfTimed].join()}`;
}
