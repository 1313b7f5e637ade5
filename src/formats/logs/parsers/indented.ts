/** Decides whether an indented line starts a record of its own, and parses the line if so. */

import { rejectEnvelope } from './envelopes/unwrap.ts';
import type { FormatContext, LogFormat, ReadResult } from './format.ts';
import { readUntimed } from './header/record.ts';
import { leadingLevel } from './text/levels.ts';

/** The start of a timestamp in any usual form, or a label of Compose. */
const HEADER_START =
  /^(?:\[?\d\d:\d\d:|[IWEF]\d{4} |[A-Z][a-z]{2} [ \d]\d \d|t\w{0,8}="?\d|[\w.-]{1,80} {1,80}\| )/;

/** A level in brackets, or in capitals before a sentence. A setting or a line of code has none: `DEBUG: false`. */
const LEVEL_LABEL = /^(?:\[[A-Za-z]{3,8} {0,3}\]:? {1,8}[^\s=]|[A-Z]{4,8}:? {1,8}[A-Za-z[]\S{0,120} [^\s=])/;

function readIndented(text: string, context: FormatContext): ReadResult {
  const indent = /^[ \t]{1,64}(?=\S)/.exec(text)?.[0].length;
  if (indent === undefined) return undefined;
  const line = text.slice(indent);
  const isDate = /^\[?\d{4}[-/]/.test(line) && context.time.readAt(line, line[0] === '[' ? 1 : 0);
  if (isDate) return context.readLine(line, context);
  const hasLabel = LEVEL_LABEL.test(line);
  const isLevelFirst =
    (hasLabel || /^.[A-Z]/.test(line)) && leadingLevel(line.replace(/^\[/, '')) !== undefined;
  const record = isLevelFirst
    ? readUntimed(text, indent, context)
    : (line[0] === '{' || HEADER_START.test(line)) && context.readLine(line, context);
  if (!record || Array.isArray(record)) return undefined;
  const isOwn = record.level !== undefined && (record.timeMs !== undefined || (isLevelFirst && hasLabel));
  return isOwn ? record : rejectEnvelope(context);
}

/** An indented line usually continues a record. It starts one if it has a full date, a level and a time, or a level as its label. */
export const indentedFormat: LogFormat = {
  name: 'indented',
  parse: readIndented,
  samples: [
    {
      text: '2024-01-15 10:30:44,000 INFO up\n  2024-01-15 10:30:45,123 ERROR boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      message: 'boom',
    },
  ],
};
