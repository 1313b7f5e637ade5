/**
 * Parses a log with vector clocks by the user's regular expressions. A vector clock has a counter for each host, and
 * shows which events happened before which. An execution is the events of one run of a system, and a log may have
 * several.
 */

import type { RE2JS } from 're2js';
import { errorMessage } from '#common/errors';
import { UserError } from '#common/user-error';
import { type ClockEvent, type Execution, readClock } from './vector-clock.ts';

/** The user's regular expressions for an event and for the delimiter between executions. */
export interface ClockParser {
  event: RE2JS;
  delimiter: RE2JS | undefined;
}

const EXAMPLE = String.raw`(?<host>\S*) (?<clock>{.*})\n(?<event>.*)`;
const GROUPS = ['host', 'clock', 'event'];

/**
 * Compiles a ShiViz-style parser: a regular expression with the named groups `host`, `clock` and `event`. RE2
 * guarantees linear time. Throws a `UserError` with the reason and a working example.
 */
export async function compileParser(parser: string, delimiter: string | undefined): Promise<ClockParser> {
  const event = await compile('parser', parser);
  const missing = GROUPS.filter((name) => !(name in event.namedGroups()));
  if (missing.length > 0)
    throw new UserError(
      `"parser" has no group named ${missing.join(', ')}; it needs (?<host>...), (?<clock>...) and (?<event>...), for example ${EXAMPLE}`,
    );
  return {
    event,
    delimiter: delimiter === undefined ? undefined : await compile('execution_delimiter', delimiter),
  };
}

async function compile(parameter: string, source: string): Promise<RE2JS> {
  const { RE2JS } = await import('re2js');
  try {
    return RE2JS.compile(source, RE2JS.MULTILINE);
  } catch (error) {
    throw new UserError(
      `"${parameter}" is not a valid RE2 regular expression: ${errorMessage(error)}. ` +
        `RE2 does not support lookaround or backreferences. Example parser: ${EXAMPLE}`,
    );
  }
}

/** Splits a text into executions at the delimiter, if there is one, and parses their events. */
export function parseWithRegex(text: string, { event, delimiter }: ClockParser): Execution[] {
  if (delimiter === undefined) return [{ label: '', ...parseEvents(text, event, 1) }];
  const executions: Execution[] = [];
  let from = 0;
  let line = 1;
  let label = '';
  const named = 'trace' in delimiter.namedGroups();
  const matcher = delimiter.matcher(text);
  const take = (to: number): void => {
    const part = text.slice(from, to);
    const found = parseEvents(part, event, line);
    if (found.events.length > 0 || found.unreadable > 0) executions.push({ label, ...found });
    line += countLines(part);
  };
  while (matcher.find()) {
    take(matcher.start());
    label = (named ? matcher.group('trace') : undefined) ?? `${executions.length + 1}`;
    line += countLines(text.slice(matcher.start(), matcher.end()));
    from = matcher.end();
  }
  take(text.length);
  return executions;
}

function parseEvents(
  text: string,
  event: RE2JS,
  firstLine: number,
): Pick<Execution, 'events' | 'unreadable'> {
  const events: ClockEvent[] = [];
  let unreadable = 0;
  let line = firstLine;
  let at = 0;
  for (const matcher = event.matcher(text); matcher.find();) {
    line += countLines(text.slice(at, matcher.start()));
    at = matcher.start();
    const host = matcher.group('host')?.trim() ?? '';
    const clock = readClock(matcher.group('clock') ?? '');
    if (clock === undefined || host === '') unreadable += 1;
    else events.push({ host, clock, text: (matcher.group('event') ?? '').trim(), line });
  }
  return { events, unreadable };
}

function countLines(text: string): number {
  let count = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count++;
  return count;
}
