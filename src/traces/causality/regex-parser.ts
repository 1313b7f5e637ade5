import type { Matcher, RE2JS } from 're2js';
import { errorMessage } from '../../common/problems.ts';
import { UserError } from '../../common/user-error.ts';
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
    label = (named ? namedGroup(matcher, 'trace') : undefined) ?? `${executions.length + 1}`;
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
  for (const { matcher, start } of matchesIn(text, event)) {
    line += countLines(text.slice(at, start));
    at = start;
    const host = namedGroup(matcher, 'host')?.trim() ?? '';
    const clock = readClock(namedGroup(matcher, 'clock') ?? '');
    if (clock === undefined || host === '') unreadable += 1;
    else events.push({ host, clock, text: (namedGroup(matcher, 'event') ?? '').trim(), line });
  }
  return { events, unreadable };
}

/**
 * All non-overlapping matches, leftmost first. Events are usually adjacent, so an anchored match is tried first at
 * the end of the last one and on the next line, at half the cost of a search. Patterns that depend on preceding
 * text (`^`, `\b`) always use a search.
 */
function* matchesIn(text: string, event: RE2JS): Generator<{ matcher: Matcher; start: number }> {
  const looksBack = /\^|\\[bBA]/.test(event.pattern());
  let at = 0;
  while (at < text.length) {
    const found = (looksBack ? undefined : matchNear(text, event, at)) ?? search(text, event, at, looksBack);
    if (found === undefined) return;
    yield found;
    at = found.start + Math.max(1, found.length);
  }
}

interface Match {
  matcher: Matcher;
  start: number;
  length: number;
}

function matchNear(text: string, event: RE2JS, at: number): Match | undefined {
  for (const start of text.charAt(at) === '\n' ? [at, at + 1] : [at]) {
    const matcher = event.matcher(text.slice(start));
    if (matcher.lookingAt()) return { matcher, start, length: matcher.end() };
  }
  return undefined;
}

function search(text: string, event: RE2JS, at: number, looksBack: boolean): Match | undefined {
  const from = looksBack ? 0 : at;
  const matcher = event.matcher(from === 0 ? text : text.slice(from));
  if (!(looksBack ? matcher.find(at) : matcher.find())) return undefined;
  return { matcher, start: from + matcher.start(), length: matcher.end() - matcher.start() };
}

function namedGroup(matcher: Matcher, name: string): string | undefined {
  return matcher.group(name) ?? undefined;
}

function countLines(text: string): number {
  let count = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count++;
  return count;
}
