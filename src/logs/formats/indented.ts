import type { FormatContext, LogFormat, ReadResult } from './format.ts';
import { readUntimed } from './header/record.ts';
import { readJson } from './json-lines.ts';
import { leadingLevel } from './text/levels.ts';

function readIndented(text: string, context: FormatContext): ReadResult {
  const indent = /^ [ \t]{0,7}(?=\S)/.exec(text)?.[0].length;
  if (indent === undefined) return undefined;
  const line = text.slice(indent);
  if (/^.{4}[-/]/.test(line) && context.time.readAt(line, 0)) return context.readLine(line, context);
  const isLevelFirst = /^.[A-Z]/.test(line) && leadingLevel(line) !== undefined;
  const record = isLevelFirst
    ? readUntimed(text, indent, context)
    : line[0] === '{' && readJson(line, context);
  if (!record || Array.isArray(record)) return undefined;
  return record.timeMs === undefined || record.level === undefined ? undefined : record;
}

/** An indented line usually continues a record. It starts one if it has a full date, or a level and a time. */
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
