/**
 * Summarizes the catalog's *phrases*: the wordings by which logs report a *signal*, which is an event such as
 * `peer-unreachable`. The *anchor* of a phrase is a literal that each of its matches contains. An `unless` phrase
 * cancels its signal.
 */

import { parsePhrase, phraseAnchor } from './phrase.ts';
import type { SignalEntry } from './signal-schema.ts';

/**
 * What matching needs to know about all phrases before it reads a line. Deriving it parses each of the thousands of
 * phrases, so the build stores it in the compiled catalog.
 */
export interface PhraseSummary {
  /** The anchor of each phrase: by signal, first its `matchingPhrases`, then its `unless` phrases. */
  anchors: readonly string[];
  /** The runs of ASCII letters in all phrases and messages, in lower case and with a space between them. */
  words: string;
}

/** The distinct phrases of a signal, for all systems. */
export function matchingPhrases({ phrases }: SignalEntry): string[] {
  const distinct = new Set<string>();
  for (const ofSystem of Object.values(phrases)) for (const source of ofSystem) distinct.add(source);
  return [...distinct];
}

export function summarizePhrases(signals: Iterable<SignalEntry>): PhraseSummary {
  const entries = [...signals];
  const phrases = entries.flatMap((entry) => [...matchingPhrases(entry), ...entry.unless]);
  const text = [...phrases, ...entries.flatMap(({ messages }) => messages)].join(' ').toLowerCase();
  return {
    anchors: phrases.map((source) => phraseAnchor(parsePhrase(source))),
    words: [...new Set(text.match(/[a-z]+/g))].join(' '),
  };
}
