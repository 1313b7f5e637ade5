/**
 * Parses *phrases*: the small pattern language in which the catalog describes log text, as in `connect to <peer>
 * ... timed out`. `...` is a *gap* that matches any text, and `<peer>` is a *capture* that reads a value. The
 * *anchor* of a phrase is the start of its longest literal. Unlike a regular expression, a phrase always matches in
 * linear time.
 */

/**
 * The captures of a phrase. Directly after a gap, `ms` and `bytes` need a unit.
 * - `ms`: a duration in milliseconds, with or without a unit (`2.5s`, `1m2s`, `120µs`, `PT30S`, `250`)
 * - `s`: a bare number of seconds
 * - `bytes`: a size, with or without a unit
 * - `n`: a number
 * - `term`: an integer, decimal or `0x`
 * - `peer`: a host, host:port, URL, ID or name, optionally quoted
 * - `word`: a name without `:` or `/`
 * - `any`: text without white space, which is discarded
 */
const CAPTURES = ['ms', 's', 'bytes', 'n', 'term', 'peer', 'word', 'any'] as const;
export type CaptureName = (typeof CAPTURES)[number];

/** Text is in canonical form: ASCII lower case, each run of white space one space. */
type PhrasePart = { kind: 'text'; text: string } | { kind: 'capture'; capture: CaptureName };

/** Parts that follow each other directly. */
interface PhraseSegment {
  parts: PhrasePart[];
  /** Requires a word boundary at the start, if the segment starts with a letter or digit. */
  wordStart: boolean;
  /** Requires a word boundary at the end, if the segment ends with a letter or digit. */
  wordEnd: boolean;
}

/** A parsed phrase: segments with gaps of up to 80 characters between them. */
export interface Phrase {
  source: string;
  segments: PhraseSegment[];
}

/** A syntax error in a phrase. The message quotes the phrase and says what was expected. */
export class PhraseError extends Error {
  override readonly name = 'PhraseError';
}

/** The minimum length of a phrase's longest literal. A shorter anchor would occur in most lines. */
const MIN_ANCHOR_CHARS = 3;

/** Characters that are always literal. */
const PLAIN = /[^\\.<]+/y;

/**
 * Parses one phrase. Text is literal and case-insensitive, a space matches any white space, `...` matches up to 80
 * characters, `<name>` captures, and a backslash escapes the next character. White space next to `...` belongs to
 * the gap and requires a word boundary there.
 * @throws PhraseError
 */
export function parsePhrase(source: string): Phrase {
  const segments = parseSegments(source);
  check(source, segments);
  return { source, segments };
}

function parseSegments(source: string): PhraseSegment[] {
  const segments: PhraseSegment[] = [{ parts: [], wordStart: true, wordEnd: true }];
  let text = '';
  let i = 0;
  const last = () => segments[segments.length - 1] ?? fail(source, 'has no segment');
  const flush = () => {
    if (text !== '') last().parts.push({ kind: 'text', text: canonicalText(text) });
    text = '';
  };
  while (i < source.length) {
    PLAIN.lastIndex = i;
    const plain = PLAIN.exec(source)?.[0];
    if (plain !== undefined) {
      text += plain;
      i += plain.length;
    } else if (source[i] === '\\' && i + 1 < source.length) {
      text += source[i + 1];
      i += 2;
    } else if (source.startsWith('...', i)) {
      const spaceBefore = /\s$/.test(text);
      text = text.trimEnd();
      flush();
      last().wordEnd = spaceBefore;
      i += 3;
      const spaceAfter = isSpace(source[i]);
      while (isSpace(source[i])) i++;
      segments.push({ parts: [], wordStart: spaceAfter, wordEnd: true });
    } else {
      const capture = source[i] === '<' ? /^<([a-z]+)>/i.exec(source.slice(i, i + 20)) : null;
      if (capture === null) {
        text += source[i];
        i++;
      } else {
        flush();
        last().parts.push({ kind: 'capture', capture: captureNamed(source, capture[1] ?? '') });
        i += capture[0].length;
      }
    }
  }
  flush();
  return segments;
}

/** ASCII lower case with each run of white space as one space: the form in which phrases and lines are compared. */
export function canonicalText(text: string): string {
  return text.replace(/[A-Z]+/g, (letters) => letters.toLowerCase()).replace(/\s+/g, ' ');
}

function isSpace(char: string | undefined): boolean {
  return char !== undefined && /\s/.test(char);
}

function captureNamed(source: string, name: string): CaptureName {
  return (
    CAPTURES.find((capture) => capture === name) ??
    fail(
      source,
      `has the unknown capture <${name}>; valid captures are <${CAPTURES.join('>, <')}>; write \\< for a literal <`,
    )
  );
}

function check(source: string, segments: PhraseSegment[]): void {
  let longest = 0;
  for (const segment of segments) {
    if (segment.parts.length === 0)
      fail(source, 'must have text on both sides of ...; write \\... for three literal dots');
    segment.parts.forEach((part, index) => {
      if (part.kind === 'text') longest = Math.max(longest, part.text.trim().length);
      else if (segment.parts[index + 1]?.kind === 'capture')
        fail(source, 'has two captures without text between them');
    });
  }
  if (!segments[0]?.parts.some((part) => part.kind === 'text'))
    fail(source, 'must have text before the first ...');
  if (longest < MIN_ANCHOR_CHARS)
    fail(source, `needs at least ${MIN_ANCHOR_CHARS} consecutive literal characters`);
}

function fail(source: string, problem: string): never {
  throw new PhraseError(`phrase ${JSON.stringify(source)} ${problem}`);
}

/** Longer anchors would hardly be more selective. */
const MAX_ANCHOR_CHARS = 16;

/** A literal that every match of the phrase contains. Lines are searched for it first. */
export function phraseAnchor(phrase: Phrase): string {
  return literalParts(phrase).longest.slice(0, MAX_ANCHOR_CHARS);
}

/** The first literal of a phrase, and its longest literal (the earliest, if several are equally long). */
export function literalParts({ segments }: Phrase): { head: string; longest: string } {
  let head = '';
  let longest = '';
  for (const { parts } of segments) {
    for (const part of parts) {
      if (part.kind !== 'text') continue;
      if (head === '') head = part.text;
      if (part.text.length > longest.length) longest = part.text;
    }
  }
  return { head, longest };
}

/** Alternatives: `{a|b c|d}`. */
const CHOICE = /\{([^{}|]+(?:\|[^{}|]+)+)\}/;
/** A larger expansion is almost certainly a mistake. */
export const MAX_EXPANSION = 400;

/**
 * Expands the alternatives in a phrase: `{no|lost} {leader|primary}` gives four phrases. Braces without a bar are
 * literal. Expansion stops past `MAX_EXPANSION`.
 */
export function expandPhrase(source: string): string[] {
  let phrases = [source];
  for (;;) {
    const choice = CHOICE.exec(phrases[0] ?? '');
    if (choice === null || phrases.length > MAX_EXPANSION) return phrases;
    const texts = (choice[1] ?? '').split('|');
    // All phrases have the same remaining choices, but at different positions.
    phrases = phrases.flatMap((phrase) => texts.map((text) => phrase.replace(choice[0], () => text)));
  }
}
