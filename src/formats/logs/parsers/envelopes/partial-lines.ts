/**
 * Rejoins the long lines that a container runtime split into chunks. The envelope is what the runtime writes
 * around each chunk. A stream is stdout or stderr. CRI, the log format of Kubernetes runtimes, tags a chunk
 * `P` (partial) or `F` (final).
 */
import { codeAt, LETTER_T, SPACE } from '#common/chars';

/** A line of a container log, divided into the runtime's envelope and the program's text. */
interface LineChunk {
  stream: string;
  prefix: string;
  text: string;
  suffix: string;
  isPartial: boolean;
}

interface HeldLine {
  line: number;
  text: string;
  /** The end of the envelope, which follows the last chunk. */
  suffix: string;
}

/** Bounds the memory for a line whose last chunk never comes. */
const MAX_HELD_MIB = 4;
const MAX_HELD_CHARS = MAX_HELD_MIB * 2 ** 20;
/** A partial line is not continued by a line further away than this. */
const MAX_SPAN_LINES = 1_000;

/**
 * Joins the chunks into which container runtimes split long lines: CRI's `P` lines up to the next `F` of the same
 * stream, and the 16 KiB entries of Docker's json-file driver. The result is the first chunk's line with the text of all.
 * Lines of the other stream are held meanwhile, so that the order of first lines is kept.
 */
export class PartialLines {
  /** First lines of the records that were split because they exceeded the size limit. */
  readonly oversized: number[] = [];
  readonly #onLine: (text: string, line: number) => void;
  readonly #held: HeldLine[] = [];
  /** The unfinished line of each stream. */
  readonly #open = new Map<string, HeldLine>();
  #chars = 0;

  constructor(onLine: (text: string, line: number) => void) {
    this.#onLine = onLine;
  }

  /** Whether lines are being held. */
  get isOpen(): boolean {
    return this.#held.length > 0;
  }

  /**
   * Takes a line that is or follows an unfinished chunk. False if the caller should process the line itself.
   */
  take(text: string, line: number): boolean {
    if (this.#held.length > 0) this.#enforceLimits(text, line);
    if (this.#held.length === 0 && !mayBePartial(text)) return false;
    const chunk = criChunk(text) ?? dockerChunk(text);
    const open = chunk && this.#open.get(chunk.stream);
    const held = open ?? { line, text: chunk?.prefix ?? text, suffix: chunk?.suffix ?? '' };
    if (open === undefined) this.#held.push(held);
    this.#chars += text.length;
    if (chunk !== undefined) {
      held.text += chunk.text;
      if (chunk.isPartial) this.#open.set(chunk.stream, held);
      else this.#open.delete(chunk.stream);
    }
    this.#releaseFinished();
    return true;
  }

  /** Passes on all held lines, finished or not. */
  flush(): void {
    this.#open.clear();
    this.#releaseFinished();
  }

  #enforceLimits(text: string, line: number): void {
    const first = this.#held[0]?.line ?? line;
    const isOversized = this.#chars + text.length > MAX_HELD_CHARS;
    if (isOversized) this.oversized.push(first);
    if (isOversized || Math.abs(line - first) > MAX_SPAN_LINES) this.flush();
  }

  #releaseFinished(): void {
    const open = [...this.#open.values()];
    for (let held = this.#held[0]; held !== undefined && !open.includes(held); held = this.#held[0]) {
      this.#held.shift();
      this.#chars -= held.text.length;
      this.#onLine(held.text + held.suffix, held.line);
    }
    if (this.#held.length === 0) this.#chars = 0;
  }
}

/** The warning about the records in `PartialLines.oversized`, if there are any. */
export function oversizedWarnings(fileName: string, lines: readonly number[]): string[] {
  if (lines.length === 0) return [];
  return [
    `${fileName}: the partial lines starting at line ${lines[0]} add up to more than ${MAX_HELD_MIB} MiB and were read as several records.`,
  ];
}

/** `2024-01-15T10:30:45.123456789Z stdout P text` */
const CRI = /^\d{4}-\d\d-\d\dT\S{9,24} (stdout|stderr) ([PF])(?: |$)/;
const CRI_TIME = { letterAt: 10, minLength: 20, maxLength: 35 };
/** Distance of the tag from the space after the time. */
const CRI_TAG_OFFSET = ' stdout '.length;
const LETTER_P = 80;
const DOCKER_START = '{"log":"';
const DOCKER_STREAM = '","stream":"';
const DOCKER_CHUNK_BYTES = 16_384;

/** A quick test, since it runs on every line of every log. */
function mayBePartial(text: string): boolean {
  // A character of a string takes at most 3 bytes in UTF-8, so a shorter line cannot hold a full chunk.
  if (text.length >= DOCKER_CHUNK_BYTES / 3 && text.startsWith(DOCKER_START)) return true;
  if (codeAt(text, CRI_TIME.letterAt) !== LETTER_T) return false;
  return codeAt(text, text.indexOf(' ', CRI_TIME.minLength) + CRI_TAG_OFFSET) === LETTER_P;
}

/** Whether the undecoded line in `[start, end)` has CRI's `P` tag. */
export function isPartialCriLine(bytes: Buffer, start: number, end: number): boolean {
  if (bytes[start + CRI_TIME.letterAt] !== LETTER_T) return false;
  const last = Math.min(start + CRI_TIME.maxLength, end - CRI_TAG_OFFSET - 1);
  let at = start + CRI_TIME.minLength;
  while (at < last && bytes[at] !== SPACE) at++;
  const tag = at + CRI_TAG_OFFSET;
  return bytes[tag] === LETTER_P && CRI.test(bytes.toString('latin1', start, Math.min(end, tag + 2)));
}

function criChunk(line: string): LineChunk | undefined {
  const [envelope, stream, tag] = CRI.exec(line) ?? [];
  if (envelope === undefined || stream === undefined) return undefined;
  const prefix = `${envelope.trimEnd()} `;
  return { stream, prefix, text: line.slice(envelope.length), suffix: '', isPartial: tag === 'P' };
}

/** The text stays JSON-escaped. A short entry without a line feed is a program's last output, not a chunk. */
function dockerChunk(line: string): LineChunk | undefined {
  const end = line.startsWith(DOCKER_START) ? line.indexOf(DOCKER_STREAM, DOCKER_START.length) : -1;
  if (end < 0) return undefined;
  const text = line.slice(DOCKER_START.length, end);
  const streamAt = end + DOCKER_STREAM.length;
  return {
    stream: line.slice(streamAt, line.indexOf('"', streamAt)),
    prefix: DOCKER_START,
    text,
    suffix: line.slice(end),
    isPartial: !endsWithLineFeed(text) && Buffer.byteLength(text) >= DOCKER_CHUNK_BYTES,
  };
}

/** `\n` ends JSON-escaped text only after an odd number of backslashes. */
function endsWithLineFeed(escaped: string): boolean {
  if (!escaped.endsWith('n')) return false;
  let backslashes = 0;
  while (escaped[escaped.length - 2 - backslashes] === '\\') backslashes++;
  return backslashes % 2 === 1;
}
