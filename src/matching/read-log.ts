import type { LogEvent } from '../logs/event.ts';
import { stripEscapes } from '../logs/formats/text/escapes.ts';
import { eventsOfText } from '../logs/read-events.ts';
import type { SignalMatcher } from '../signals/signal-matcher.ts';

/** One time that a record states a signal. */
export interface SignalHit {
  signal: string;
  /** Line of the excerpt, from 1. */
  line: number;
  /** The whole line. */
  text: string;
  /** Who speaks, as far as the record says. */
  stream: string;
}

/** An excerpt of a log, read. */
export interface ParsedExcerpt {
  hits: SignalHit[];
  /** The messages of its records without their headers: where some have a level, only of those that complain. */
  messages: { line: number; text: string }[];
  records: number;
}

/** What a program tells at other levels is its ordinary work, in whatever words. */
const SEVERE_LEVELS = new Set(['warn', 'error', 'fatal']);

/** Reads the records of an excerpt and what each states. The excerpt may be of any format and of several nodes. */
export function readLog(
  text: string,
  matcher: SignalMatcher,
  isBad: (signal: string) => boolean,
): ParsedExcerpt {
  const { events } = eventsOfText(stripEscapes(text), { asLines: true });
  const hits: SignalHit[] = [];
  const messages: ParsedExcerpt['messages'] = [];
  const hasLevels = events.some(({ level }) => level !== undefined);
  for (const event of events) {
    const found = matcher.match(event);
    if (!hasLevels || SEVERE_LEVELS.has(event.level ?? '') || found.some(({ signal }) => isBad(signal)))
      messages.push({ line: event.line, text: event.message });
    for (const { signal, lineOffset } of found) {
      hits.push({
        signal,
        line: event.line + lineOffset,
        text: rawLine(event, lineOffset),
        stream: event.node ?? '',
      });
    }
  }
  return { hits, messages, records: events.length };
}

function rawLine(event: LogEvent, offset: number): string {
  return offset === 0 ? event.raw : (event.rest?.[offset - 1] ?? event.raw);
}

/** What the sentences of a person's account state in the words of logs, such as a quoted error. */
export function findQuotedSignals(
  text: string,
  passages: readonly { start: number; end: number }[],
  matcher: SignalMatcher,
): SignalHit[] {
  return passages.flatMap(({ start, end }, index) => {
    const sentence = text.slice(start, end);
    return matcher
      .match({ raw: sentence, rest: undefined, message: sentence })
      .map(({ signal }) => ({ signal, line: index + 1, text: sentence, stream: '' }));
  });
}
