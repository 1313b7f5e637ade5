import { type Phrase, parsePhrase } from '#catalog/patterns/phrase';
import type { SignalEntry } from '#catalog/patterns/signal-schema';
import { CanonicalLine } from '#catalog/signals/canonical-line';
import { compilePhrase, PhraseFinder } from '#catalog/signals/phrase-finder';
import type { MatchedRecord } from '#catalog/signals/signal-matcher';

interface PartialMatch {
  phrase: string;
  /** How many characters of the record the matching parts cover. */
  covered: number;
  explanation: string;
}

/**
 * Explains why a record does not match a signal: which phrase cancels it, or which phrase matched furthest and
 * where it stopped. Used in the messages of failing catalog cases, and not optimized.
 */
export function explainMiss(entry: SignalEntry, record: MatchedRecord): string {
  const { raw, rest = [] } = record.own ?? record;
  const lines = [raw, ...rest];
  for (const source of entry.unless) {
    if (lines.some((line) => matchedSpan(parsePhrase(source), line) !== undefined)) {
      return `canceled by unless ${JSON.stringify(source)}`;
    }
  }
  let best: PartialMatch | undefined;
  for (const source of Object.values(entry.phrases).flat()) {
    for (const line of lines) {
      const partial = furthestMatch(source, line);
      if (partial !== undefined && partial.covered > (best?.covered ?? 0)) best = partial;
    }
  }
  return best?.explanation ?? 'the record contains no literal text from any phrase of the signal';
}

/** The longest prefix of a phrase that a line matches. */
function furthestMatch(source: string, line: string): PartialMatch | undefined {
  const phrase = parsePhrase(source);
  const steps = describeSteps(phrase);
  for (let count = steps.length; count > 0; count--) {
    const span = matchedSpan(phrasePrefix(phrase, count), line);
    if (span === undefined) continue;
    const matched = line.slice(span.start, span.end);
    const rest = JSON.stringify(line.slice(span.end, span.end + 40));
    const explanation =
      count === steps.length
        ? `phrase ${JSON.stringify(source)} matches ${JSON.stringify(matched)}`
        : `phrase ${JSON.stringify(source)} matches as far as ${JSON.stringify(matched)}; it then expects ${steps[count] ?? ''}, but found ${rest}`;
    return { phrase: source, covered: matched.length, explanation };
  }
  return undefined;
}

/** Each word and capture of a phrase, in catalog syntax. */
function describeSteps(phrase: Phrase): string[] {
  return phrase.segments.flatMap(({ parts }, index) =>
    parts.flatMap((part, position) => {
      const gap = index > 0 && position === 0 ? '... ' : '';
      if (part.kind === 'capture') return [`${gap}<${part.capture}>`];
      return splitWords(part.text).map((word, at) => (at === 0 ? gap : '') + JSON.stringify(word));
    }),
  );
}

/** The phrase with only its first steps. */
function phrasePrefix(phrase: Phrase, steps: number): Phrase {
  const segments: Phrase['segments'] = [];
  let left = steps;
  for (const segment of phrase.segments) {
    if (left === 0) break;
    const parts: typeof segment.parts = [];
    for (const part of segment.parts) {
      if (left === 0) break;
      const words = part.kind === 'text' ? splitWords(part.text) : [];
      const taken = part.kind === 'text' ? Math.min(left, words.length) : 1;
      parts.push(part.kind === 'text' ? { kind: 'text', text: words.slice(0, taken).join('') } : part);
      left -= taken;
    }
    segments.push({ ...segment, parts });
  }
  return { source: phrase.source, segments };
}

/** Splits a text before its spaces. */
function splitWords(text: string): string[] {
  return text.split(/(?= )/);
}

function matchedSpan(phrase: Phrase, line: string): { start: number; end: number } | undefined {
  const canonical = new CanonicalLine();
  canonical.fill(line);
  const finder = new PhraseFinder(canonical);
  if (!finder.findIn(compilePhrase(phrase), 0, canonical.length)) return undefined;
  return { start: canonical.indexOf(finder.start), end: canonical.indexOf(finder.end) };
}
