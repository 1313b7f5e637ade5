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
  /**
   * A matching line has all the words of at least one of these texts, which allows a quick test before the
   * search.
   */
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
  return SLASHES.test(text) ? (await loadRegexSearch())(text, parameter) : substringSearch(text);
}

/** Loads the engine, and returns a function that compiles `/regex/` at once. */
export async function loadRegexSearch(): Promise<(text: string, parameter: string) => TextSearch> {
  const { RE2JS } = await import('re2js');
  return (text, parameter) => {
    const [, source = '', flags = ''] = SLASHES.exec(text) ?? [];
    return regexSearch(RE2JS, source, flags, parameter);
  };
}

/** `/api/health` has the form of a regular expression with flags, but is a path. */
export function isRegex(entry: string): boolean {
  return /^[imsgu]*$/.test(SLASHES.exec(entry)?.[2] ?? '-');
}

/** Like `textSearch`, for an entry of a list. An entry with unknown flags is a substring. */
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

function regexSearch(engine: typeof RE2JS, source: string, flagText: string, parameter: string): TextSearch {
  const known: Record<string, number> = {
    i: engine.CASE_INSENSITIVE,
    m: engine.MULTILINE,
    s: engine.DOTALL,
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
  const regex = compileWith(
    engine,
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
  return compileWith((await import('re2js')).RE2JS, source, flags, parameter, advice);
}

function compileWith(
  engine: typeof RE2JS,
  source: string,
  flags: number,
  parameter: string,
  advice: string,
): RE2JS {
  try {
    return engine.compile(source, flags);
  } catch (error) {
    throw new UserError(
      `"${parameter}" is not a valid RE2 regular expression: ${errorMessage(error)}. ` +
        `RE2 does not support lookaround or backreferences.${advice}`,
    );
  }
}
