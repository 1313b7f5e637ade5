/**
 * Reads the log excerpt given to `match_failure_pattern`, and extracts its signals, messages and errors. A
 * signal is what a log phrase of the catalog states. It is bad if it states a problem, as
 * `connection-refused` does.
 */

import type { Signal } from '#catalog/patterns/names';
import type { SignalMatcher } from '#catalog/signals/signal-matcher';
import { type LogEvent, lineNumberAt } from '#formats/logs/event';
import { stripEscapes } from '#formats/logs/parsers/text/escapes';
import { eventsOfText } from '#formats/logs/text-events';

/** One occurrence of a signal in a record. */
export interface SignalHit {
  signal: Signal;
  /** Line of the excerpt, from 1. */
  line: number;
  /** The whole line. */
  text: string;
  /** The node that wrote the record; empty if unknown. */
  stream: string;
}

/** The first record of one kind of error. */
export type LoggedError = Pick<SignalHit, 'line' | 'text'> & { signals: Signal[] };

export interface ParsedExcerpt {
  hits: SignalHit[];
  /** Record messages without headers. If the log has levels, only severe records and those with a bad signal. */
  messages: string[];
  /** Records at error level or with a bad signal. Those that differ only in numbers and ids count once. */
  errors: LoggedError[];
  /** Whether the log has levels, and a severe record or a bad signal. */
  hasWarnings: boolean;
  records: number;
}

/** Records at other levels describe normal operation, whatever words they use. */
const SEVERE_LEVELS = new Set(['warn', 'error', 'fatal']);

/** Parses an excerpt and matches signals in it. It may have any format and mix several nodes. */
export function readLog(
  text: string,
  matcher: SignalMatcher,
  isBad: (signal: Signal) => boolean,
): ParsedExcerpt {
  const { events } = eventsOfText(stripEscapes(text));
  const hits: SignalHit[] = [];
  const messages: string[] = [];
  const errors = new Map<string, LoggedError>();
  const hasLevels = events.some(({ level }) => level !== undefined);
  for (const event of events) {
    const found = matcher.match(event);
    const signals = found.map(({ signal }) => signal);
    const isSevere = SEVERE_LEVELS.has(event.level ?? '');
    const isError = (isSevere && event.level !== 'warn') || signals.some(isBad);
    if (!hasLevels || isSevere || isError) messages.push(event.message);
    if (isError) {
      const kind = [...signals, ...event.message.split(' ').filter((word) => !/\d/.test(word))].join(' ');
      errors.getOrInsert(kind, { line: event.line, text: event.raw, signals });
    }
    for (const { signal, lineOffset } of found) {
      hits.push({
        signal,
        line: lineNumberAt(event, lineOffset),
        text: rawLine(event, lineOffset),
        stream: event.node ?? '',
      });
    }
  }
  const hasWarnings = hasLevels && messages.length > 0;
  return { hits, messages, errors: [...errors.values()], hasWarnings, records: events.length };
}

function rawLine(event: LogEvent, offset: number): string {
  return offset === 0 ? event.raw : (event.rest?.[offset - 1] ?? event.raw);
}

/** Matches log signals in parts of a description, as if each were a record. */
export function findSignals(texts: readonly string[], matcher: SignalMatcher): SignalHit[] {
  return texts.flatMap((text, index) =>
    matcher
      .match({ raw: text, rest: undefined, message: text })
      .map(({ signal }) => ({ signal, line: index + 1, text, stream: '' })),
  );
}
