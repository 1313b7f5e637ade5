import { END_BYTES } from './file-ends.ts';
import type { FormatContext } from './format.ts';
import { timesIn } from './times-in.ts';

/** `12:` and `13-` of `grep -n`; `    12<tab>` of `cat -n` and `nl`; `12→` and `12 | ` of editors. */
const NUMBER = /^ {0,8}(\d{1,9})(?:[:\t→-]| [|│] ?|$)/;
/** Of the lines around a match; where there is no match, that is a year. */
const AROUND = /^\d{1,9}-/;
/** What a paste into a ticket or a mail puts before each line. */
const INDENT = /^[ \t>]{1,16}/;
/** What `grep` writes between two places. */
const BETWEEN = '--';

/**
 * What stands before every line at the end of a log and is no part of it: numbers that rise, or an indentation. It is a
 * margin where no fewer records have a time without it.
 */
export function marginOf(tail: string, context: FormatContext): RegExp | undefined {
  const lines = tail
    .slice(-END_BYTES)
    .split('\n')
    .slice(tail.length < END_BYTES ? 0 : 1)
    .filter((line) => line.trim() !== '' && line !== BETWEEN);
  const margin = numbersOf(lines) ?? indentOf(lines);
  if (margin === undefined) return undefined;
  const isMargin =
    timesIn(lines, { ...context, margin }).length >= Math.max(1, timesIn(lines, context).length);
  context.time.forgetLines();
  return isMargin ? margin : undefined;
}

function numbersOf(lines: readonly string[]): RegExp | undefined {
  let last = 0;
  for (const line of lines) {
    const number = Number(NUMBER.exec(line)?.[1] ?? 0);
    if (number <= last) return undefined;
    last = number;
  }
  return lines.length > 1 && !lines.every((line) => AROUND.test(line)) ? NUMBER : undefined;
}

function indentOf(lines: readonly string[]): RegExp | undefined {
  let common = INDENT.exec(lines[0] ?? '')?.[0] ?? '';
  for (const line of lines) while (!`${line} `.startsWith(common)) common = common.slice(0, -1);
  return common === '' ? undefined : new RegExp(`^${common}`);
}
