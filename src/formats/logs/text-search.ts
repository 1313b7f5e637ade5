/** Substrings and regular expressions that users give, for queries and for a project's patterns. */

import type { RE2JS } from 're2js';
import { errorMessage } from '#common/errors';
import { UserError } from '#common/user-error';
import type { LogEvent } from './event.ts';
import { requiredTexts } from './required-text.ts';

/** A compiled substring or regular expression. */
export interface TextSearch {
  test(line: string): boolean;
  /** Where the first match starts, or -1. */
  indexIn(line: string): number;
  /** A line that matches has all the words of one of these. */
  required: readonly string[];
  /** The size of a compiled regular expression. */
  instructions?: number;
}

const SLASHES = /^\/(.+)\/([a-z]*)$/s;

/**
 * Compiles `/regex/` with the flags i, m and s in RE2 syntax, linear in the length of the line. Anything else is a
 * substring that ignores case.
 * @param parameter names the option in the `UserError` thrown for a bad regular expression.
 */
export async function textSearch(text: string, parameter: string): Promise<TextSearch> {
  const slashes = SLASHES.exec(text);
  return slashes ? regexSearch(slashes[1] ?? '', slashes[2] ?? '', parameter) : substringSearch(text);
}

/** `/api/health` has the form of a regular expression with flags, but is a path. */
export function isRegex(entry: string): boolean {
  return /^[imsgu]*$/.test(SLASHES.exec(entry)?.[2] ?? '-');
}

/** Like `textSearch`, for an entry of a list. One with unknown flags is a substring. */
export async function entrySearch(entry: string, parameter: string): Promise<TextSearch> {
  return isRegex(entry) ? textSearch(entry, parameter) : substringSearch(entry);
}

/** Whether the message or any line of a record passes a test. */
export function matchesRecord(event: LogEvent, test: TextSearch['test']): boolean {
  if (test(event.raw) || (event.message !== event.raw && test(event.message))) return true;
  // An indented record has its attributes on other lines than its message.
  if (/^\s{1,64}"/.test(event.raw) && event.envelope && test(JSON.stringify([event.fields, event.envelope])))
    return true;
  return event.rest?.some(test) ?? false;
}

function substringSearch(text: string): TextSearch {
  const wanted = text.toLowerCase();
  const indexIn = (line: string): number => line.toLowerCase().indexOf(wanted);
  return { test: (line) => indexIn(line) >= 0, indexIn, required: [text] };
}

async function regexSearch(source: string, flagText: string, parameter: string): Promise<TextSearch> {
  const { RE2JS } = await import('re2js');
  const known: Record<string, number> = {
    i: RE2JS.CASE_INSENSITIVE,
    m: RE2JS.MULTILINE,
    s: RE2JS.DOTALL,
    g: 0,
    u: 0,
  };
  let flags = 0;
  for (const flag of flagText) {
    const bit = known[flag];
    if (bit === undefined)
      throw new UserError(`"${parameter}": unknown regular expression flag "${flag}"; use i, m or s`);
    flags |= bit;
  }
  const regex = await compileRegex(
    source,
    flags,
    parameter,
    ' Remove the slashes to search for the literal text.',
  );
  return {
    required: requiredTexts(source),
    instructions: regex.programSize(),
    test: (line) => regex.test(line),
    indexIn(line) {
      const matcher = regex.matcher(line);
      return matcher.find() ? matcher.start() : -1;
    },
  };
}

/** @throws UserError that names the parameter and ends with the advice, if the source is not valid */
export async function compileRegex(
  source: string,
  flags: number,
  parameter: string,
  advice: string = '',
): Promise<RE2JS> {
  const { RE2JS } = await import('re2js');
  try {
    return RE2JS.compile(source, flags);
  } catch (error) {
    throw new UserError(
      `"${parameter}" is not a valid RE2 regular expression: ${errorMessage(error)}. ` +
        `RE2 does not support lookaround or backreferences.${advice}`,
    );
  }
}
