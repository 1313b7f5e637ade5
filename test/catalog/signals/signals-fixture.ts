import type { SignalEntry } from '#catalog/patterns/signal-schema';
import type { SignalMatch } from '#catalog/signals/signal';
import { SignalMatcher } from '#catalog/signals/signal-matcher';

/** A small catalog for matcher tests, with the phrases and the unless phrases of each signal. */
export function matcherOf(
  phrases: Record<string, string[]>,
  unless: Record<string, string[]> = {},
): SignalMatcher {
  const signals = new Map<string, SignalEntry>();
  for (const [signal, any] of Object.entries(phrases)) {
    signals.set(signal, {
      signal,
      summary: signal,
      tone: 'bad',
      about: 'either',
      phrases: { any },
      unless: unless[signal] ?? [],
      messages: [],
      cases: { says: ['-'], silent: ['-'] },
    });
  }
  return new SignalMatcher({ signals });
}

/** A record of one or several lines. */
export function recordOf(text: string): { raw: string; rest: string[] | undefined; message: string } {
  const [raw = '', ...rest] = text.split('\n');
  return { raw, rest: rest.length > 0 ? rest : undefined, message: raw };
}

/** The match of one phrase in a text. */
export function find(phrase: string, text: string): SignalMatch | undefined {
  return matcherOf({ fact: [phrase] }).match(recordOf(text))[0];
}

/** The words of a text that one phrase matches. */
export function words(phrase: string, text: string): string | undefined {
  const match = find(phrase, text);
  return match === undefined ? undefined : text.split('\n')[match.lineOffset]?.slice(match.start, match.end);
}
