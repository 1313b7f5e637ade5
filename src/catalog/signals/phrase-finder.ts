/**
 * Matches one *phrase* against one log line. A phrase is a pattern of log text such as `connect to <peer> ... timed
 * out` (see `patterns/phrase.ts`). `<peer>` is a *capture*, `...` is a *gap*, and the text between gaps is a
 * *segment*. The *anchor* is the literal by which `phrase-index.ts` finds candidates. A *canonical* line is in
 * lower case, with single spaces.
 */

import { sumBy } from '#common/counting';
import { type CaptureName, literalParts, type Phrase, phraseAnchor } from '../patterns/phrase.ts';
import { type CanonicalLine, isAlphanumeric } from './canonical-line.ts';
import { type CaptureValue, MAX_CAPTURE_CHARS, scanCapture } from './captures.ts';

/** Text as UTF-16 codes, or a capture. */
type CompiledPart = Uint16Array | CaptureName;

interface CompiledSegment {
  parts: readonly CompiledPart[];
  /** The character before must not be a letter or digit. */
  boundaryBefore: boolean;
  /** The character after must not be a letter or digit. */
  boundaryAfter: boolean;
}

/** A phrase compiled for `PhraseFinder`. */
export interface CompiledPhrase {
  source: string;
  segments: readonly CompiledSegment[];
  /** The capture before the first literal, if there is one. */
  lead: CaptureName | undefined;
  /** The first literal. */
  head: Uint16Array;
  /**
   * The offset of the anchor's end from the start of the first literal. Undefined if the anchor is in a later
   * literal.
   */
  anchorEnd: number | undefined;
  /** No match is longer. */
  maxChars: number;
}

/** Makes a parsed phrase ready for matching. */
export function compilePhrase(phrase: Phrase): CompiledPhrase {
  const segments = phrase.segments.map((segment): CompiledSegment => {
    const first = segment.parts[0];
    const last = segment.parts[segment.parts.length - 1];
    return {
      parts: segment.parts.map((part) => (part.kind === 'text' ? toCodes(part.text) : part.capture)),
      boundaryBefore:
        segment.wordStart && (first?.kind !== 'text' || isAlphanumeric(first.text.charCodeAt(0))),
      boundaryAfter:
        segment.wordEnd &&
        last?.kind === 'text' &&
        isAlphanumeric(last.text.charCodeAt(last.text.length - 1)),
    };
  });
  const { head, longest } = literalParts(phrase);
  const first = phrase.segments[0]?.parts[0];
  return {
    source: phrase.source,
    segments,
    lead: first?.kind === 'capture' ? first.capture : undefined,
    head: toCodes(head),
    anchorEnd: longest === head ? phraseAnchor(phrase).length : undefined,
    maxChars: sumBy(
      segments,
      ({ parts }) =>
        MAX_GAP_CHARS + sumBy(parts, (part) => (typeof part === 'string' ? MAX_CAPTURE_CHARS : part.length)),
    ),
  };
}

function toCodes(text: string): Uint16Array {
  const codes = new Uint16Array(text.length);
  for (let i = 0; i < text.length; i++) codes[i] = text.charCodeAt(i);
  return codes;
}

/** The maximum number of characters that `...` matches. */
const MAX_GAP_CHARS = 80;
/** The maximum length of a leading capture. */
const MAX_LEAD_CHARS = 128;

interface FoundCapture extends CaptureValue {
  capture: CaptureName;
}

/**
 * Finds phrases in one canonical line. Each part matches at a position in at most one way, and no position is
 * tried twice for the same segment, so the cost is linear in the line's length.
 */
export class PhraseFinder {
  start = 0;
  end = 0;
  /** The captures of the last match, in order. Only the first `captureCount` are valid. */
  readonly captures: FoundCapture[] = [];
  captureCount = 0;
  readonly #line: CanonicalLine;
  /** For each segment of the current phrase, the first position not yet tried. */
  readonly #untried: number[] = [];

  constructor(line: CanonicalLine) {
    this.#line = line;
  }

  /** Looks for the leftmost match whose first literal begins in `[from, to)`. */
  findIn(phrase: CompiledPhrase, from: number, to: number): boolean {
    this.#resetTried(phrase);
    const { codes, length } = this.#line;
    const head = phrase.head;
    const first = head[0];
    for (let at = from; at < to && at + head.length <= length; at++) {
      if (codes[at] === first && this.#findAtHead(phrase, at)) return true;
    }
    return false;
  }

  /** Looks for a match whose first literal begins at `headAt`. */
  findAt(phrase: CompiledPhrase, headAt: number): boolean {
    this.#resetTried(phrase);
    return this.#findAtHead(phrase, headAt);
  }

  #resetTried(phrase: CompiledPhrase): void {
    for (let i = 1; i < phrase.segments.length; i++) this.#untried[i] = 0;
  }

  #findAtHead(phrase: CompiledPhrase, headAt: number): boolean {
    const { lead, head } = phrase;
    if (lead === undefined) return this.#matchFrom(phrase, headAt);
    const codes = this.#line.codes;
    for (let i = 0; i < head.length; i++) if (codes[headAt + i] !== head[i]) return false;
    for (let start = this.#leadStart(lead, headAt); start < headAt; start++) {
      if (this.#matchFrom(phrase, start)) return true;
    }
    return false;
  }

  /** The leftmost possible start of a capture that ends at `end`. */
  #leadStart(lead: CaptureName, end: number): number {
    const codes = this.#line.codes;
    // A duration or a size may be two words, as in `3024 ms`.
    let words = lead === 'ms' || lead === 'bytes' ? 2 : 1;
    let start = end;
    while (start > 0 && end - start < MAX_LEAD_CHARS) {
      if (codes[start - 1] === 32 && --words === 0) break;
      start--;
    }
    return start;
  }

  #matchFrom(phrase: CompiledPhrase, start: number): boolean {
    this.captureCount = 0;
    const end = this.#matchSegments(phrase, 0, start);
    if (end < 0) return false;
    this.start = start;
    this.end = end;
    return true;
  }

  /** Matches the segments from `index` on, the first of them at `start`; returns where the last ends, or -1. */
  #matchSegments(phrase: CompiledPhrase, index: number, start: number): number {
    const segment = phrase.segments[index];
    if (segment === undefined) return start;
    const known = this.captureCount;
    const end = this.#matchSegment(segment, start, index > 0);
    if (end < 0 || index + 1 === phrase.segments.length) {
      if (end < 0) this.captureCount = known;
      return end;
    }
    const limit = Math.min(this.#line.length, end + MAX_GAP_CHARS);
    for (let next = Math.max(end, this.#untried[index + 1] ?? 0); next <= limit; next++) {
      const found = this.#matchSegments(phrase, index + 1, next);
      if (found >= 0) return found;
      this.#untried[index + 1] = next + 1;
    }
    this.captureCount = known;
    return -1;
  }

  #matchSegment(segment: CompiledSegment, start: number, afterGap: boolean): number {
    const codes = this.#line.codes;
    if (segment.boundaryBefore && start > 0 && isAlphanumeric(codes[start - 1])) return -1;
    const parts = segment.parts;
    let at = start;
    for (let i = 0; i < parts.length; i++) {
      const part = parts[i];
      if (part === undefined) return -1;
      if (typeof part === 'string') {
        const next = parts[i + 1];
        at = this.#matchCapture(part, at, typeof next === 'string' ? undefined : next, afterGap && i === 0);
        if (at < 0) return -1;
      } else {
        for (let k = 0; k < part.length; k++) if (codes[at + k] !== part[k]) return -1;
        at += part.length;
      }
    }
    if (segment.boundaryAfter && isAlphanumeric(codes[at])) return -1;
    return at;
  }

  /** Reads a capture. A name is shortened until the next literal follows it. */
  #matchCapture(capture: CaptureName, at: number, next: Uint16Array | undefined, afterGap: boolean): number {
    const codes = this.#line.codes;
    const found = this.#freeCapture();
    found.capture = capture;
    // After a gap any number in the line would match, so durations and sizes need a unit there.
    if (afterGap && at > 0 && isPartOfToken(codes[at - 1])) return -1;
    let end = scanCapture(capture, codes, at, found);
    if (end < 0 || (afterGap && (capture === 'ms' || capture === 'bytes') && !found.unit)) return -1;
    if (next !== undefined && isName(capture) && !matchesAt(next, codes, end)) {
      let cut = end - 1;
      while (cut > found.from && !matchesAt(next, codes, cut)) cut--;
      if (cut <= found.from) return -1;
      end = cut;
      found.to = cut;
    }
    this.captureCount++;
    return end;
  }

  #freeCapture(): FoundCapture {
    let capture = this.captures[this.captureCount];
    if (capture === undefined) {
      capture = { capture: 'any', from: 0, to: 0, value: 0, unit: false };
      this.captures.push(capture);
    }
    return capture;
  }
}

function matchesAt(text: Uint16Array, codes: Uint16Array, at: number): boolean {
  for (let i = 0; i < text.length; i++) if (codes[at + i] !== text[i]) return false;
  return true;
}

function isName(capture: CaptureName): boolean {
  return capture === 'peer' || capture === 'word' || capture === 'any';
}

/** Letters, digits, `.`, `-` and `_`. */
function isPartOfToken(code: number | undefined): boolean {
  return isAlphanumeric(code) || code === 45 || code === 46 || code === 95;
}
