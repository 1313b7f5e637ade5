import { StringDecoder } from 'node:string_decoder';

type Encoding = 'utf8' | 'utf16le' | 'utf16be';

/** The number of leading bytes that decide whether a file is text. */
export const HEAD_BYTES = 4096;
/** A run of this many NULs is a hole in the file, not text. */
const HOLE_BYTES = 16;
/** At most this share of a text's bytes are control characters that no text editor writes. */
const CONTROL_SHARE_OF_TEXT = 0.05;
/** At least this share of one half of the bytes of UTF-16 text in a Western script is NUL. */
const NUL_SHARE_OF_UTF16 = 0.6;
/** How many bytes at the start of a line decide whether the encoding changes there. */
const LOOKAHEAD_BYTES = 32;
/** The minimum, at the end of a file. */
const MIN_LOOKAHEAD_BYTES = 8;
/** The number of leading bytes that decide the style of line endings. */
const LINE_END_SAMPLE_BYTES = 64 * 1024;

const LF = 10;
const CR = 13;
const EMPTY: Buffer = Buffer.alloc(0);
const UTF8_MARK = Buffer.from([0xef, 0xbb, 0xbf]);
const LINE_FEEDS: Readonly<Record<Encoding, Buffer>> = {
  utf8: Buffer.from([LF]),
  utf16le: Buffer.from([LF, 0]),
  utf16be: Buffer.from([0, LF]),
};

/**
 * Converts arbitrary chunks of text to UTF-8 with line feeds. The text may be UTF-8 or UTF-16 and switch between them
 * at the start of any line, as when PowerShell appends to a log. Lone carriage returns end lines only if the text
 * begins that way; otherwise they are progress updates within a line. A leading byte order mark is kept. Chunks that
 * need no change are returned without copying.
 */
export class Utf8Converter {
  /** Whether the output so far equals the input. */
  isVerbatim = true;
  #encoding: Encoding | undefined;
  #decoder = new StringDecoder('utf16le');
  /** Input that cannot be converted until more has come. */
  #held = EMPTY;
  #atLineStart = false;
  #crEndsLines: boolean | undefined;
  #afterCr = false;

  /** @param resumes whether the text is the continuation of UTF-8 with line feeds, from the start of a line */
  constructor(resumes: boolean = false) {
    if (resumes) [this.#encoding, this.#crEndsLines, this.#atLineStart] = ['utf8', false, true];
  }

  /** Converts the next bytes, which may be overwritten once the result has been used. */
  push(chunk: Buffer): Buffer {
    const bytes = this.#held.length === 0 ? chunk : Buffer.concat([this.#held, chunk]);
    return this.#normalizeLineEnds(this.#convert(bytes, false));
  }

  /** Converts what was held back. */
  end(): Buffer {
    return this.#normalizeLineEnds(this.#convert(this.#held, true));
  }

  #convert(bytes: Buffer, isLast: boolean): Buffer {
    this.#held = EMPTY;
    if (this.#encoding === undefined && bytes.length < LOOKAHEAD_BYTES && !isLast) {
      this.#held = Buffer.from(bytes);
      return EMPTY;
    }
    this.#encoding ??= encodingAtStart(bytes.subarray(0, HEAD_BYTES));
    if (this.#encoding === 'utf8' && !mayHoldUtf16(bytes, this.#atLineStart)) {
      if (bytes.length > 0) this.#atLineStart = bytes[bytes.length - 1] === LF;
      return bytes;
    }
    const parts: Buffer[] = [];
    let encoding = this.#encoding;
    let from = 0;
    let at = this.#atLineStart ? 0 : nextLineStart(bytes, 0, encoding);
    while (at >= 0 && (isLast ? at < bytes.length : at + LOOKAHEAD_BYTES <= bytes.length)) {
      const changed = changeAt(bytes.subarray(at), encoding);
      if (changed !== undefined) {
        parts.push(this.#decode(bytes.subarray(from, at), encoding));
        encoding = changed.encoding;
        from = at + changed.markBytes;
        at = from;
        this.isVerbatim = false;
      }
      at = nextLineStart(bytes, at, encoding);
    }
    const oddByte = encoding === 'utf8' ? 0 : (bytes.length - from) % 2;
    const end = at >= 0 ? at : bytes.length - oddByte;
    parts.push(this.#decode(bytes.subarray(from, end), encoding));
    [this.#encoding, this.#atLineStart, this.#held] = [encoding, at >= 0, Buffer.from(bytes.subarray(end))];
    return parts.length === 1 ? (parts[0] ?? EMPTY) : Buffer.concat(parts);
  }

  #decode(bytes: Buffer, encoding: Encoding): Buffer {
    if (encoding === 'utf8') return bytes;
    this.isVerbatim = false;
    return Buffer.from(this.#decoder.write(encoding === 'utf16le' ? bytes : Buffer.from(bytes).swap16()));
  }

  #normalizeLineEnds(text: Buffer): Buffer {
    this.#crEndsLines ??= endsLinesWithCr(text.subarray(0, LINE_END_SAMPLE_BYTES));
    if (this.#crEndsLines !== true || text.length === 0) return text;
    this.isVerbatim = false;
    const rest = this.#afterCr && text[0] === LF ? text.subarray(1) : text;
    this.#afterCr = text[text.length - 1] === CR;
    return Buffer.from(rest.toString('latin1').replace(/\r\n?/g, '\n'), 'latin1');
  }
}

/** A whole text, or a part of one, as UTF-8 with line feeds. */
export function toUtf8(bytes: Buffer): Buffer {
  const converter = new Utf8Converter();
  const text = converter.push(bytes);
  const rest = converter.end();
  return rest.length === 0 ? text : Buffer.concat([text, rest]);
}

/**
 * Whether the first bytes of a file are text. A few stray NULs, or long runs of them (the holes that `copytruncate` and
 * a loss of power leave), are still text.
 */
export function isText(head: Buffer): boolean {
  const { length, nuls, controls } = countBytes(toUtf8(head.subarray(0, HEAD_BYTES)));
  return Math.max(controls, nuls[0] + nuls[1]) <= length * CONTROL_SHARE_OF_TEXT;
}

/** Detects the encoding from the first line, else from the positions of NULs in the entire head. */
function encodingAtStart(head: Buffer): Encoding {
  const first = head.subarray(0, LOOKAHEAD_BYTES);
  const changed = changeAt(head, 'utf8');
  if (changed !== undefined) return changed.encoding;
  if (looksLikeUtf8(first.subarray(0, first.indexOf(LF) + 1 || undefined))) return 'utf8';
  const { length, nuls, controls } = countBytes(head);
  const few = length * CONTROL_SHARE_OF_TEXT;
  const many = (length / 2) * NUL_SHARE_OF_UTF16;
  if (controls <= few && nuls[1] > many && nuls[0] <= few) return 'utf16le';
  return controls <= few && nuls[0] > many && nuls[1] <= few ? 'utf16be' : 'utf8';
}

/** False for ordinary UTF-8: no NUL, and no partial last line that could be the start of UTF-16. */
function mayHoldUtf16(bytes: Buffer, atLineStart: boolean): boolean {
  const lastLine = bytes.lastIndexOf(LF) + 1;
  const isUndecided = bytes.length - lastLine === 1 || (bytes[lastLine] ?? 0) >= 0xfe;
  return (isUndecided && (lastLine > 0 || atLineStart)) || bytes.includes(0);
}

/** The position after the next line feed; -1 where there is none. */
function nextLineStart(bytes: Buffer, from: number, encoding: Encoding): number {
  const lineFeed = LINE_FEEDS[encoding];
  let at = bytes.indexOf(lineFeed, from);
  while (at >= 0 && (at - from) % lineFeed.length !== 0) at = bytes.indexOf(lineFeed, at + 1);
  return at < 0 ? -1 : at + lineFeed.length;
}

/** The encoding that begins with these bytes, if they have a byte order mark or are not in the current one. */
function changeAt(start: Buffer, current: Encoding): { encoding: Encoding; markBytes: number } | undefined {
  if (start[0] === 0xff && start[1] === 0xfe) return { encoding: 'utf16le', markBytes: 2 };
  if (start[0] === 0xfe && start[1] === 0xff) return { encoding: 'utf16be', markBytes: 2 };
  if (start.length < MIN_LOOKAHEAD_BYTES) return undefined;
  if (current !== 'utf16le' && isWideLine(start, 0)) return { encoding: 'utf16le', markBytes: 0 };
  if (current !== 'utf16be' && isWideLine(start, 1)) return { encoding: 'utf16be', markBytes: 0 };
  if (current === 'utf8') return undefined;
  if (start.subarray(0, 3).equals(UTF8_MARK)) return { encoding: 'utf8', markBytes: 3 };
  return looksLikeUtf8(start.subarray(0, LOOKAHEAD_BYTES)) ? { encoding: 'utf8', markBytes: 0 } : undefined;
}

/**
 * Whether a line begins with eight ASCII characters in UTF-16, with the low byte at the given position of each pair,
 * and is not ended by a one-byte line feed, as captured output of another program would be.
 */
function isWideLine(bytes: Buffer, low: 0 | 1): boolean {
  for (let at = 0; at + 1 < Math.min(bytes.length, 16); at += 2) {
    const byte = bytes[at + low] ?? 0;
    if (bytes[at + 1 - low] !== 0 || byte > 126 || isBinaryControl(byte)) return false;
  }
  const end = bytes.indexOf(LF);
  return end < 0 || (end % 2 === low && (bytes[low === 0 ? end + 1 : end - 1] ?? 0) === 0);
}

/** Valid UTF-8 without control characters; the last character may be incomplete. */
function looksLikeUtf8(bytes: Buffer): boolean {
  return (
    bytes.length >= MIN_LOOKAHEAD_BYTES &&
    !bytes.some(isBinaryControl) &&
    !bytes.toString('utf8').slice(0, -1).includes('\ufffd')
  );
}

/** Whether the first line ends with a lone CR and most do; undefined while no line has ended. */
function endsLinesWithCr(text: Buffer): boolean | undefined {
  const firstCr = text.indexOf(CR);
  const firstLf = text.indexOf(LF);
  if (firstLf < 0 && (firstCr < 0 || firstCr === text.length - 1)) return undefined;
  if (firstLf < 0) return true;
  // A progress bar begins with CR; in CRLF and CRCRLF nothing stands between the two.
  if (firstCr <= 0 || firstLf - firstCr <= 2) return false;
  const sample = text.toString('latin1');
  return sample.split(/\r[^\r\n]/).length > sample.split('\n').length;
}

/** A control character other than tab, line and page breaks, and the escape of terminal colors. */
function isBinaryControl(byte: number): boolean {
  return byte < 9 || (byte > 13 && byte < 32 && byte !== 27);
}

/** Counts the bytes outside holes, the NULs among them at even and odd positions, and the other control characters. */
function countBytes(bytes: Buffer): { length: number; nuls: [number, number]; controls: number } {
  const nuls: [number, number] = [0, 0];
  let controls = 0;
  let length = 0;
  for (let i = afterHole(bytes, 0); i < bytes.length; i = afterHole(bytes, i + 1)) {
    const byte = bytes[i] ?? 0;
    length++;
    if (byte === 0) nuls[i % 2 === 0 ? 0 : 1]++;
    else if (isBinaryControl(byte)) controls++;
  }
  return { length, nuls, controls };
}

/** The position after the hole that begins at `at`; that position itself where none does. */
function afterHole(bytes: Buffer, at: number): number {
  let end = at;
  while (bytes[end] === 0) end++;
  return end - at >= HOLE_BYTES ? end : at;
}
