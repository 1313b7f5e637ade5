/**
 * Converts the bytes of a text file to UTF-8 with line feeds. Text is taken as UTF-8, or as UTF-16 if a byte order mark
 * says so. No other encoding is guessed.
 */

const LF = 10;
const CR = 13;
const EMPTY: Buffer = Buffer.alloc(0);
const UTF8_MARK = Buffer.from([0xef, 0xbb, 0xbf]);
/** The number of leading bytes that decide the style of line endings. */
const LINE_END_SAMPLE_BYTES = 64 * 1024;
/** The end of a line in a one-byte encoding, which no UTF-16 text resembles. */
const NARROW_LINE = /[ -~]{32}\r?\n/;

/** The UTF-16 encoding that the byte order mark at the start of a file names, if it has one. */
export function markedUtf16([first, second]: Buffer): 'utf-16le' | 'utf-16be' | undefined {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : undefined;
}

/** The length of the UTF-8 byte order mark at the start of some bytes; 0 if there is none. */
export function utf8MarkBytes(bytes: Buffer): number {
  return UTF8_MARK.equals(bytes.subarray(0, UTF8_MARK.length)) ? UTF8_MARK.length : 0;
}

/**
 * Converts the chunks of a text to UTF-8 without a byte order mark. Lone carriage returns become line feeds only if the
 * text begins with such lines; otherwise they are progress updates within a line. UTF-8 is not copied or validated.
 */
export class Utf8Converter {
  /** Why the text is not what was written, worded to follow the file's name. */
  problem: string | undefined;
  /** The first bytes, until they suffice to hold a byte order mark. */
  #start: Buffer | undefined = EMPTY;
  #utf16: InstanceType<typeof TextDecoder> | undefined;
  #crEndsLines: boolean | undefined;
  #afterCr = false;

  /** Converts the next bytes, which may be overwritten once the result has been used. */
  push(chunk: Buffer, isLast = false): Buffer {
    if (this.#start === undefined) return this.#convert(chunk, isLast);
    const bytes = this.#start.length === 0 ? chunk : Buffer.concat([this.#start, chunk]);
    this.#start = bytes.length < UTF8_MARK.length && !isLast ? Buffer.from(bytes) : undefined;
    if (this.#start !== undefined) return EMPTY;
    const encoding = markedUtf16(bytes);
    this.#utf16 = encoding && new TextDecoder(encoding);
    return this.#convert(bytes.subarray(utf8MarkBytes(bytes)), isLast);
  }

  /** Converts what was held back. */
  end(): Buffer {
    return this.push(EMPTY, true);
  }

  #convert(bytes: Buffer, isLast: boolean): Buffer {
    if (this.#utf16 === undefined) return this.#withLineFeeds(bytes);
    if (NARROW_LINE.test(bytes.toString('latin1')))
      this.problem = 'is UTF-16 with lines in another encoding, which were not read; save it in one encoding';
    return this.#withLineFeeds(Buffer.from(this.#utf16.decode(bytes, { stream: !isLast })));
  }

  #withLineFeeds(text: Buffer): Buffer {
    this.#crEndsLines ??= endsLinesWithCr(text);
    if (this.#crEndsLines !== true || text.length === 0) return text;
    const rest = this.#afterCr && text[0] === LF ? text.subarray(1) : text;
    this.#afterCr = text.at(-1) === CR;
    return Buffer.from(rest.toString('latin1').replace(/\r\n?/g, '\n'), 'latin1');
  }
}

/** A whole text, or its beginning, as UTF-8 with line feeds. */
export function toUtf8(bytes: Buffer): Buffer {
  return new Utf8Converter().push(bytes, true);
}

/** Whether the first line of UTF-8 text ends with a lone CR and most do; undefined while no line has ended. */
export function endsLinesWithCr(text: Buffer): boolean | undefined {
  const sample = text.subarray(0, LINE_END_SAMPLE_BYTES);
  const firstCr = sample.indexOf(CR);
  const firstLf = sample.indexOf(LF);
  if (firstLf < 0) return firstCr < 0 || firstCr === sample.length - 1 ? undefined : true;
  // A progress bar begins with CR; in CRLF and CRCRLF nothing stands between the two.
  if (firstCr <= 0 || firstLf - firstCr <= 2) return false;
  const lines = sample.toString('latin1');
  return lines.split(/\r[^\r\n]/).length > lines.split('\n').length;
}

/** Eight ASCII characters in UTF-16 at the start of a line. */
const WIDE_LINE = /^(?:\xff\xfe|\xfe\xff)?\0?(?:[\t -~]\0){8}/m;

/** Whether bytes that are read as UTF-8 have a line in UTF-16. It serves to name the cause in a message. */
export function hasUtf16Line(bytes: Buffer): boolean {
  return WIDE_LINE.test(bytes.toString('latin1'));
}
