import { expandPhrase } from '../patterns/phrase.ts';
import type { WordsEntry } from '../patterns/word-schema.ts';
import { splitSentences, type TextRange } from './read-text.ts';

/** A user's description, divided by how far each part can be trusted. */
export interface Description {
  /** The text with spaces in place of what is `setAside`, so that offsets stay the same. */
  observed: string;
  /** What the user guesses or has ruled out. */
  setAside: string[];
  /** What a program printed, according to the observed text. */
  quotations: string[];
}

/** Text in quotation marks or backticks. An apostrophe inside a word neither opens nor closes it. */
const IN_QUOTES = /"[^"\n]{1,600}"|“[^”\n]{1,600}”|`[^`]{1,2000}`|(?<!\w)'(?:[^'\n]|'(?=\w)){1,600}'(?!\w)/;
/** A pasted line that starts with its time, or an error from its label to the end of the sentence. */
const PASTED =
  /^[\d[][^\n]{0,24}\d:\d\d:\d\d[^\n]{0,2000}|(?:ERROR|FATAL|PANIC|Error|Exception):(?:[^\n.;]|[.;](?=\S)){1,600}/;
const QUOTATION = new RegExp(`${IN_QUOTES.source}|${PASTED.source}`, 'gm');

/** Words after which a sentence returns to what was seen: "maybe the disk, because writes hang". */
const TURN = /\b(?:but|although|though|because|since|until|yet|however|while|when|after)\b|\)/gi;
const CLAUSE_BOUNDARY = new RegExp(`${TURN.source}|\\b(?:and|so|then)\\b|[,:(]`, 'gi');

/** Finds the guesses, the dismissed causes and the quoted errors in descriptions. */
export class DescriptionReader {
  readonly #guess: RegExp;
  readonly #dismissal: RegExp;

  constructor({ guesses, dismissals }: WordsEntry) {
    this.#guess = anyPhrase(guesses);
    this.#dismissal = anyPhrase(dismissals);
  }

  read(text: string): Description {
    // A program's own "maybe" or comma is not the user's, so quotations are hidden from the search.
    const prose = text.replace(QUOTATION, (quotation) => '_'.repeat(quotation.length)).replaceAll('’', "'");
    const setAside: string[] = [];
    let observed = '';
    for (const sentence of splitSentences(prose)) {
      for (const { start, end } of this.#unobserved(prose, sentence)) {
        setAside.push(text.slice(start, end).trim());
        observed += text.slice(observed.length, start) + ' '.repeat(end - start);
      }
    }
    observed += text.slice(observed.length);
    return { observed, setAside, quotations: observed.match(QUOTATION) ?? [] };
  }

  /** The clauses of a sentence that dismiss a cause, and its guesses up to the next turn, in order. */
  *#unobserved(prose: string, sentence: TextRange): Generator<TextRange> {
    // The closing punctuation stays, so that the neighboring sentences remain apart.
    const length = prose.slice(sentence.start, sentence.end).replace(/[.;?!\n]$/, '').length;
    for (const part of split(prose, { start: sentence.start, end: sentence.start + length }, TURN)) {
      const guessAt = prose.slice(part.start, part.end).search(this.#guess);
      const end = guessAt < 0 ? part.end : part.start + guessAt;
      for (const clause of split(prose, { start: part.start, end }, CLAUSE_BOUNDARY))
        if (this.#dismissal.test(prose.slice(clause.start, clause.end))) yield clause;
      if (guessAt >= 0) yield { start: end, end: part.end };
    }
  }
}

/** The parts of a range between the matches of `boundary`. */
function* split(text: string, range: TextRange, boundary: RegExp): Generator<TextRange> {
  let { start } = range;
  for (const found of text.slice(range.start, range.end).matchAll(boundary)) {
    yield { start, end: range.start + found.index };
    start = range.start + found.index + found[0].length;
  }
  yield { start, end: range.end };
}

/** Matches any of the phrases as whole words. They hold only letters, apostrophes, spaces and `{a|b}`. */
function anyPhrase(phrases: readonly string[]): RegExp {
  return new RegExp(`\\b(?:${phrases.flatMap(expandPhrase).join('|')})\\b`, 'i');
}
