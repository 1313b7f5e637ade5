import { maxBy } from '../../../common/collections.ts';
import { shapeOf } from '../../../logs/templates/shape.ts';
import type { Node } from '../../../system/node.ts';
import type { EvidenceLine, Pair } from '../../causes/detectors/detector.ts';
import type { Excerpt } from '../../read/excerpt.ts';
import { placeOf } from '../../records/nodes/evidence.ts';
import { describeNote, describePair } from './notes.ts';

/** A line to quote. */
export interface Quote extends Omit<Excerpt, 'note'> {
  readonly note?: string | undefined;
  /** The name of the node that wrote it. */
  readonly writer: string;
  /** The first line of its record, if it is a later one. */
  readonly head?: string | undefined;
  /** The end of the matched phrase, which is kept if the line is shortened. */
  readonly words?: string | undefined;
  readonly inferredSubject?: Node | undefined;
}

type Weighted = Quote & { readonly weight: number; readonly shape: number };

const MAX_QUOTES = 12;
const MAX_CONSIDERED = 4 * MAX_QUOTES;
const MAX_PAIRS = 2;
/** The quotes of one template or node before further ones lose weight. Two can show what one cannot, such as a gap. */
const MAX_ALIKE = 2;
const PENALTY = { sameTemplate: 2.5, sameNode: 1.2, sameInstant: 1.5 };
const INSTANT_MS = 10;
/** The length of the kept end of a matched phrase, enough to find it in its line. */
const WORDS_CHARS = 32;

/** The end of the phrase that a line matched, if it matched one. */
export function matchedWords(
  line: Excerpt & Pick<EvidenceLine, 'observation'> & { wordsEnd?: number },
): string | undefined {
  const { text, wordsEnd } = line.observation ?? line;
  return wordsEnd === undefined ? undefined : text.slice(Math.max(0, wordsEnd - WORDS_CHARS), wordsEnd);
}

/** The lines to quote, best first: pairs, then the other lines by weight, preferring those that add something. */
export function chooseQuotes(evidence: readonly EvidenceLine[], pairs: readonly Pair[]): Quote[] {
  const chosen = eachOnce(pairs.slice(0, MAX_PAIRS).flatMap(pairQuotes));
  const singles = evidence
    .toSorted((a, b) => b.weight - a.weight)
    .slice(0, MAX_CONSIDERED)
    .map(toQuote)
    .map((quote, _, all) => preferErrorLine(quote, all));
  let left = eachOnce([...chosen, ...singles])
    .slice(chosen.length)
    .filter(({ shape, note }) => note !== undefined || !chosen.some((other) => other.shape === shape));
  while (chosen.length < MAX_QUOTES) {
    const best = maxBy(left, (quote) => worthOf(quote, chosen));
    if (best === undefined) break;
    chosen.push(best);
    left = left.filter((other) => other !== best && !isDuplicate(other, best));
  }
  return chosen;
}

/** The two quotes of a pair, the later line first, because its note refers to the other. */
function pairQuotes(pair: Pair): Omit<Weighted, 'shape'>[] {
  const notes = describePair(pair);
  return pair.lines
    .map(({ stream, ...line }, i) => ({ ...line, note: notes[i], writer: stream, weight: 0 }))
    .reverse();
}

function toQuote(line: EvidenceLine): Omit<Weighted, 'shape'> {
  const { node, note, observation, head = observation?.head, ...rest } = line;
  return {
    ...rest,
    note: note && describeNote(note),
    writer: node.name,
    head,
    words: matchedWords(line),
    inferredSubject: observation?.inferredSubject,
  };
}

/** Replaces a record's first line by a cited later line of that record, whose quote includes the first. */
function preferErrorLine<T extends Omit<Weighted, 'shape'>>(quote: T, all: readonly T[]): T {
  if (quote.note !== undefined) return quote;
  const inner = all.find(
    ({ file, timeMs, head }) => head === quote.text && file === quote.file && timeMs === quote.timeMs,
  );
  return inner ? { ...inner, weight: quote.weight } : quote;
}

function eachOnce(quotes: readonly Omit<Weighted, 'shape'>[]): Weighted[] {
  const once = new Map<string, Weighted>();
  for (const quote of quotes.filter(({ text }) => text.trim() !== '')) {
    const known = once.get(placeOf(quote)) ?? { ...quote, shape: shapeOf(quote.text) };
    once.set(placeOf(quote), { ...known, words: known.words ?? quote.words });
  }
  return [...once.values()];
}

function worthOf(quote: Weighted, chosen: readonly Weighted[]): number {
  const own = chosen.filter(({ writer }) => writer === quote.writer);
  const alike = own.filter(({ shape }) => shape === quote.shape);
  const isRepeated = alike.length >= MAX_ALIKE || alike.some((other) => areSimultaneous(quote, other));
  return (
    quote.weight -
    (isRepeated ? PENALTY.sameTemplate : 0) -
    (own.length >= MAX_ALIKE ? PENALTY.sameNode : 0) -
    (own.some((other) => areSimultaneous(quote, other)) ? PENALTY.sameInstant : 0)
  );
}

/** Whether a node wrote the same text twice, and no timestamp tells the two apart. */
function isDuplicate(a: Quote, b: Quote): boolean {
  const areUntimed = a.writer === b.writer && a.timeMs === undefined && b.timeMs === undefined;
  return a.text === b.text && (areUntimed || areSimultaneous(a, b));
}

function areSimultaneous(a: Quote, b: Quote): boolean {
  if (a.writer !== b.writer || a.timeMs === undefined || b.timeMs === undefined) return false;
  return Math.abs(a.timeMs - b.timeMs) <= INSTANT_MS;
}
