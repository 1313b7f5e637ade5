import type { Excerpt } from '../facts/excerpt.ts';
import { type LogEvent, lineIn } from '../logs/event.ts';
import { cut } from './excerpt-log.ts';

/** So many characters tell where an escaped line begins. */
const FOUND_BY = 12;

/**
 * What is to be quoted of a record's line (0: the first): the line as its file holds it, in colours or escaped, from where
 * its program's words begin. What a shipper says of the machine would fill a quotation before them.
 */
export function quotedOf(event: LogEvent, offset: number): Pick<Excerpt, 'line' | 'text'> {
  const held = lineOf(event, offset);
  const written = lineOf(event.own ?? event, offset);
  const line = lineIn(event, offset);
  if (held.includes(written)) return { line, text: cut(written) };
  const start = held.indexOf(JSON.stringify(written.slice(0, FOUND_BY)).slice(1, -1));
  return { line, text: cut(held.slice(Math.max(0, start))) };
}

function lineOf({ raw, rest }: Pick<LogEvent, 'raw' | 'rest'>, offset: number): string {
  return rest?.[offset - 1] ?? raw;
}
