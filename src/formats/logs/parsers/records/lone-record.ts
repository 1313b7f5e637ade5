/** Parses a line that is a whole record wherever it stands, so that lines like it need not go through the joiner. */

import { trimEnd } from '#common/chars';
import type { LogEvent } from '../../event.ts';
import { addDoubts, sumDoubts } from '../../misreading.ts';
import { readTrace } from '../crash.ts';
import { readHeading } from '../envelopes/origin.ts';
import type { FormatContext } from '../format.ts';
import { readLine } from '../registry.ts';
import { stripEscapes } from '../text/escapes.ts';
import { mayStartTrace } from '../traces/joiner.ts';
import { mayBeJsonBody, postgresDetail } from './attachments.ts';
import { finishRecord, hasContinuationRules } from './open-record.ts';

export interface LoneRecord {
  event: LogEvent;
  /**
   * Whether it lacks a header of its own, inside an envelope or as JSON. It is then a record only after another such
   * line, and may otherwise continue the record before it.
   */
  isBare: boolean;
}

/** The record of a line, unless it has none, has several, or may be part of a record of several lines. */
export function readAlone(raw: string, context: FormatContext): LoneRecord | undefined {
  const plain = stripEscapes(raw);
  const text = trimEnd(plain);
  if (text === '' || ((text.endsWith('=') || text.endsWith('>')) && readHeading(text, { ...context })))
    return undefined;
  Object.assign(context, BEFORE_LINE);
  const event = readLine(text, context);
  if (event === undefined || Array.isArray(event) || context.continues) return undefined;
  // Any line but the first, which may be a whole log that lost its line feeds.
  event.line = 2;
  event.raw = raw;
  const own = event.own?.raw;
  if (own === '' || readTrace(own ?? text) || hasContinuationRules(event.format)) return undefined;
  if (mayStartTrace(event) || postgresDetail(event) !== undefined) return undefined;
  if (plain !== raw) event.own ??= { raw: plain, rest: undefined, lacksFields: false };
  if (context.heading !== undefined) event.origin ??= context.heading;
  const isBare = context.isBare === true || mayBeJsonBody(event);
  finishRecord(event, context);
  return addDoubts(event, sumDoubts([])) ? undefined : { event, isBare };
}

const BEFORE_LINE: Partial<FormatContext> = {
  continues: false,
  isBare: false,
  isInReport: false,
  envelopeMs: undefined,
};

/**
 * What the parsers remember of earlier lines, as far as it changes how they read a line. Undefined if no line can be
 * read alone: in a table or a document, or where lines leave out what they share with the one before.
 */
export function parserState(context: FormatContext): string | undefined {
  const { columns, margin, isDocument, isReversed, lastLabels, isLabelled, namesService, selfTimed } =
    context;
  if ((columns ?? margin ?? isDocument ?? isReversed ?? lastLabels) !== undefined) return undefined;
  return `${context.json} ${isLabelled} ${namesService} ${selfTimed === undefined ? '' : [...selfTimed].join()}`;
}
