import type { Signal } from './names.ts';
import { type CaptureName, type Phrase, parsePhrase, phraseAnchor } from './phrase.ts';
import type { SignalEntry } from './signal-schema.ts';

/**
 * What matching needs to know about all phrases before it reads a line. Deriving it parses each of the thousands of
 * phrases, so the build stores it in the compiled catalog.
 */
export interface PhraseSummary {
  /** The anchor of each phrase: by signal, first its `matchingPhrases`, then its `unless` phrases. */
  anchors: readonly string[];
  /** The lower-case words with digits that occur in phrases, and the zeros that would negate a phrase. */
  significantTokens: readonly string[];
  /** Signals with a phrase that captures attributes. */
  capturing: readonly Signal[];
}

/** The distinct phrases of a signal, for all systems. */
export function matchingPhrases({ phrases }: SignalEntry): string[] {
  const distinct = new Set<string>();
  for (const ofSystem of Object.values(phrases)) for (const source of ofSystem) distinct.add(source);
  return [...distinct];
}

export function summarizePhrases(signals: Iterable<SignalEntry>): PhraseSummary {
  const anchors: string[] = [];
  const tokens = new Set<string>();
  const capturing: Signal[] = [];
  for (const entry of signals) {
    const matching = matchingPhrases(entry).map(parsePhrase);
    for (const phrase of [...matching, ...entry.unless.map(parsePhrase)]) {
      anchors.push(phraseAnchor(phrase));
      addSignificantTokens(phrase, tokens);
    }
    if (entry.tone === 'bad') for (const zero of matching.flatMap(negatingZeros)) tokens.add(zero);
    if (matching.some(({ segments }) => segments.some(({ parts }) => parts.some(isAttribute))))
      capturing.push(entry.signal);
  }
  return { anchors, significantTokens: [...tokens], capturing };
}

function isAttribute(part: { kind: string; capture?: CaptureName }): boolean {
  return part.kind === 'capture' && part.capture !== 'any';
}

/**
 * Endings of countable things: `timeouts`, `dropped`, `queue full`. After other words a zero is a value: `lost
 * executor: 0`.
 */
export const COUNTED = '(?:[a-z]{3}s|[a-z]ed|lost|down|full|lag|skew|order)';
const LAST_COUNTED = new RegExp(`(?<![a-z])[a-z]{0,30}${COUNTED}$`);
const FIRST_COUNTED = new RegExp(`^[a-z]{0,30}${COUNTED}(?![a-z])`);

/** The zeros that would negate a phrase, each with its word (`dropped 0`). The shape hash must keep them. */
function negatingZeros({ segments }: Phrase): string[] {
  const [first, last] = [segments[0]?.parts[0], segments.at(-1)?.parts.at(-1)];
  const before = first?.kind === 'text' ? FIRST_COUNTED.exec(first.text) : null;
  const after = last?.kind === 'text' ? LAST_COUNTED.exec(last.text) : null;
  return [...(before ? [`0 ${before[0]}`] : []), ...(after ? [`${after[0]} 0`] : [])];
}

const WORD = /[a-z0-9]+/g;
/** The first number of an address is enough. Its zeros would split the shapes of all lines that have a zero. */
const LATER_OCTETS = /(?<=\d)(?:\.\d{1,3}){3}/g;
const NUMBER = /^\d+$/;
/** A shorter word is too ambiguous as the context of a number. */
const MIN_CONTEXT_CHARS = 2;

/**
 * Adds a phrase's words with digits, in lower case. The shape hash masks numbers and must keep these. A bare
 * number is paired with the word before it, or else the word after it: `e11000`, `status 503`, `0 nodes`.
 */
function addSignificantTokens(phrase: Phrase, tokens: Set<string>): void {
  for (const { parts } of phrase.segments) {
    for (const part of parts) {
      if (part.kind !== 'text' || !/[0-9]/.test(part.text)) continue;
      const words = part.text.replace(LATER_OCTETS, '').match(WORD) ?? [];
      for (const [i, word] of words.entries())
        if (/[0-9]/.test(word))
          tokens.add(NUMBER.test(word) ? withContext(word, words[i - 1], words[i + 1]) : word);
    }
  }
}

function withContext(number: string, before = '', after = ''): string {
  if (before.length >= MIN_CONTEXT_CHARS) return `${before} ${number}`;
  return after.length >= MIN_CONTEXT_CHARS ? `${number} ${after}` : number;
}
