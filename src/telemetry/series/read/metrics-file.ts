/**
 * `MetricsFile` is what the reader of each format works with: it supplies the text of one file, opens the file's
 * series in the shared store, and collects warnings. read-metrics.ts creates one for each input file.
 */

import { counted } from '#common/plural';
import { keepStart } from '#common/shorten';
import { type LineReceiver, LineSplitter } from '#formats/files/line-splitter';
import { type ReadBytesOptions, readText } from '#formats/files/read-bytes';
import type { LogFile } from '#formats/logs/event';
import type { SeriesIdentity } from './identity.ts';
import type { Origin } from './origins.ts';
import type { SeriesStore, Track } from './series-store.ts';
import type { StateStore } from './states.ts';

/** The header of a wide table can be long. */
const MAX_LINE_BYTES = 16 * 1024 * 1024;
const MAX_EXAMPLE_CHARS = 40;

/** What all files of one `readMetricsFiles` call share. */
export interface MetricsLoad {
  /** Whether OTLP files that begin with logs or spans are searched for metrics too. */
  readonly mayBeMixed?: boolean | undefined;
  readonly store: SeriesStore;
  readonly states: StateStore;
  readonly timezone: string;
  readonly signal: AbortSignal | undefined;
  readonly deadlineMs: number;
  readonly onBytes: (bytes: number) => void;
  /** Reports a problem of a file. Equal problems are grouped. */
  readonly warn: (problem: string, file: string) => void;
  /** The calls in each file that is a call graph. */
  readonly graphs: (readonly [caller: string, callee: string])[][];
  /** Whether some input was not read. */
  isPartial: boolean;
}

/** One input file, with access to its text, the series store and the warnings. */
export class MetricsFile {
  readonly file: LogFile;
  readonly origin: Origin;
  readonly load: MetricsLoad;
  /** Whether a reader found a series, selected or not. */
  hasSeries = false;
  /**
   * Set if the file is a panel of a dashboard: the names of the columns that another panel has too. See
   * tables/panels.ts.
   */
  repeatedColumns: ReadonlySet<string> | undefined;
  readonly #tallies = new Map<string, { count: number; noun: string; line: number; example: string }>();

  constructor(file: LogFile, origin: Origin, load: MetricsLoad) {
    this.file = file;
    this.origin = origin;
    this.load = load;
  }

  /** See `SeriesStore.open`. */
  open(identity: SeriesIdentity): Track | undefined {
    this.hasSeries = true;
    return this.load.store.open(identity, this.origin, this.file.name);
  }

  warn(problem: string): void {
    this.load.warn(problem, this.file.name);
  }

  /** Warns that some of the input was not read, which makes the result partial. */
  lack(problem: string): void {
    this.warn(problem);
    this.load.isPartial = true;
  }

  /** Counts a recurring problem. All occurrences become one warning, which quotes the first example. */
  tally(noun: string, problem: string, line: number, example: string): void {
    const known = this.#tallies.get(problem);
    if (known === undefined) this.#tallies.set(problem, { count: 1, noun, line, example: quote(example) });
    else known.count++;
  }

  /** The counted problems, worded as warnings. */
  describeTallies(): string[] {
    return Array.from(
      this.#tallies,
      ([problem, { count, noun, line, example }]) =>
        `${counted(count, noun)} ${problem} (${count > 1 ? 'first on ' : ''}line ${line}: ${example})`,
    );
  }

  /** Reads the text until the deadline, and reports progress. Returns whether the whole file was read. */
  async readChunks(onChunk: (chunk: Buffer) => void): Promise<boolean> {
    const { signal, deadlineMs, onBytes } = this.load;
    const sink = (chunk: Buffer): boolean => {
      onChunk(chunk);
      return true;
    };
    const problem = await readText(this.file, sink, { ...(signal && { signal }), deadlineMs, onBytes });
    if (problem !== undefined) this.lack(problem);
    return problem === undefined;
  }

  /** Like `readChunks`, by lines. `isUnterminated` marks a last line without a line ending, which may be cut off. */
  async readLines(onLine: (text: string, line: number, isUnterminated: boolean) => void): Promise<void> {
    const splitter: LineSplitter = new LineSplitter(
      (text, line) => onLine(text, line, splitter.endsMidLine),
      MAX_LINE_BYTES,
    );
    if (await this.readChunks((chunk) => splitter.push(chunk))) splitter.end();
    if (splitter.decoder.has('invalid'))
      this.warn('is not valid UTF-8, so some characters show as \ufffd; save or convert it as UTF-8');
  }

  /** Reads lines ahead of the real pass, without progress or warnings. Returns whether all lines were read. */
  async previewLines(
    onLine: LineReceiver,
    limits: Pick<ReadBytesOptions, 'deadlineMs'> = {},
  ): Promise<boolean> {
    const { signal, deadlineMs } = this.load;
    const splitter = new LineSplitter(onLine, MAX_LINE_BYTES);
    let isWanted = true;
    const sink = (chunk: Buffer): boolean => {
      isWanted = splitter.push(chunk);
      return isWanted;
    };
    const problem = await readText(this.file, sink, { ...(signal && { signal }), deadlineMs, ...limits });
    return isWanted && problem === undefined && splitter.end();
  }
}

/** Shortens and quotes input text for a message. */
export function quote(text: string): string {
  return `'${keepStart(text, MAX_EXAMPLE_CHARS)}'`;
}

const MAX_CACHE_ENTRIES = 100_000;

/**
 * Caches a value for each series name as written in the input. The cache stops growing at `MAX_CACHE_ENTRIES`,
 * because the store's limit does not bound the names of the series that it refuses.
 */
export class NameCache<Value> {
  readonly #entries = new Map<string, Value>();

  get isFull(): boolean {
    return this.#entries.size >= MAX_CACHE_ENTRIES;
  }

  get(name: string): Value | undefined {
    return this.#entries.get(name);
  }

  set(name: string, value: Value): Value {
    // A copy, since a slice of the input would keep its whole chunk in memory.
    if (!this.isFull) this.#entries.set(Buffer.from(name).toString(), value);
    return value;
  }
}
