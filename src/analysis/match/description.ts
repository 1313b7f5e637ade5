/**
 * Separates what a user observed from what they guess or have ruled out, so that "maybe the disk" and "DNS
 * resolves fine" are no evidence for those causes. It also finds quoted errors. While the prose is searched,
 * each quotation is hidden: replaced by underscores.
 */

import { expandPhrase } from '#catalog/patterns/phrase';
import type { WordsEntry } from '#catalog/patterns/word-schema';
import type { TextRange } from '#common/text-range';
import { splitSentences } from './read-text.ts';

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

/** A hidden quotation that the user did not see: `there is no "x"`, `we never saw "x"`. */
const UNSEEN =
  /(?:\b(?:no|not|never|nor|without)|n't)(?: (?:see|seen|saw|find|found|get|got|show|shows|log|logs|any|an?|the|error)){0,3} _/i;
/** A search for a hidden quotation that found nothing. */
const VAIN_SEARCH =
  /\b(?:i |we )?(?:grep|search|look|check)\w{0,4} (?:\w{1,20} ){0,3}for _[^\n]{0,600}?\b(?:nothing|none|no|not|zero)\b/i;
/** A clause that says of any action that it goes well: `DNS resolves fine`, `the clocks sync without problems`. */
const GOES_WELL =
  /\b(?:fine|normally|correctly|properly|as expected|without (?:any )?(?:problem|issue|error)s?)(?: (?:too|everywhere|(?:from|on|in|for)(?: [\w-]{1,20}){1,3}))?\s?$/i;
const NEGATION =
  /\b(?:not|no|never|nothing|none|cannot|unable|only|fail\w{0,3}|stop\w{0,4}|refus\w{1,3})\b|n't/i;
/** `not a DNS problem`, `nothing to do with the disk`. */
const DENIED_CAUSE =
  /(?:\bnot|n't) an? (?:[\w-]{1,30} ){1,2}(?:problem|issue)\b|\b(?:nothing to do with|unrelated to)\b/i;
/** What precedes a quotation that is somebody's name for the problem, and no output: `they say it is "x"`. */
const NAMING = /\b(?:it is|it's|it was|this is|called|calls? it)(?: an?)? $/i;
const NAMING_CHARS = 16;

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
    const quotations = [...observed.matchAll(QUOTATION)]
      .filter(({ index }) => !NAMING.test(observed.slice(Math.max(0, index - NAMING_CHARS), index)))
      .map(([quotation]) => quotation);
    return { observed, setAside, quotations };
  }

  /** The clauses of a sentence that dismiss a cause, and its guesses up to the next turn, in order. */
  *#unobserved(prose: string, sentence: TextRange): Generator<TextRange> {
    // The closing punctuation stays, so that the neighboring sentences remain apart.
    const length = prose.slice(sentence.start, sentence.end).replace(/[.;?!\n]$/, '').length;
    const end = sentence.start + length;
    const search = VAIN_SEARCH.exec(prose.slice(sentence.start, end));
    const searchStart = search ? sentence.start + search.index : end;
    yield* this.#inParts(prose, { start: sentence.start, end: searchStart });
    if (search === null) return;
    yield { start: searchStart, end: searchStart + search[0].length };
    yield* this.#inParts(prose, { start: searchStart + search[0].length, end });
  }

  *#inParts(prose: string, range: TextRange): Generator<TextRange> {
    for (const part of split(prose, range, TURN))
      for (const clause of split(prose, part, CLAUSE_BOUNDARY)) {
        const text = prose.slice(clause.start, clause.end);
        const isDismissed =
          this.#dismissal.test(text) ||
          UNSEEN.test(text) ||
          DENIED_CAUSE.test(text) ||
          (GOES_WELL.test(text) && !NEGATION.test(text));
        const guessAt = text.search(this.#guess);
        if (guessAt >= 0) {
          yield { start: clause.start + (isDismissed ? 0 : guessAt), end: part.end };
          break;
        }
        if (isDismissed) yield clause;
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
