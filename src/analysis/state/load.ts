/**
 * Reads the snapshots (one file of state for each node) one after another, within the limits on time and
 * memory. Only the first snapshot is kept whole. Each later snapshot stores just the parts that differ
 * (`share.ts`). If a later file disproves a guess about how to read an earlier one, all files are read again.
 */

import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { getHeapStatistics } from 'node:v8';
import { sumBy } from '#common/counting';
import type { RunContext } from '#common/run-context';
import { takeTurns } from '#common/take-turns';
import { AlternatingLists } from './alternating.ts';
import { SnapshotColumns, type StateSnapshot } from './identity.ts';
import { Normalizer, type NormalizingRules } from './normalize.ts';
import type { IgnorePatterns } from './path.ts';
import { readSnapshot, type SnapshotFile } from './read/files.ts';
import { type Format, parseSnapshot } from './read/formats.ts';
import { MalformedSnapshot } from './read/text.ts';
import type { RowKeys } from './rows.ts';
import { arrangeLike, omitFields } from './shape.ts';
import { share } from './share.ts';
import { canonicalText, isFields, type Value } from './value.ts';

type ReadingLimit = 'time budget' | 'memory limit';

export interface LoadedSnapshots {
  /** In the order of the files. */
  snapshots: StateSnapshot[];
  /** Why each unusable snapshot is unusable. */
  malformed: string[];
  warnings: string[];
  /** The files that were not read, and the limit that was reached. */
  unread?: { files: SnapshotFile[]; limit: ReadingLimit };
}

/** Reading gets this share of the remaining time: 54 of 60 s. The rest is for comparing. */
const READING_SHARE = 0.9;
/** The bytes of heap that parsing may take per character: 50 million characters need 500 MB. */
const HEAP_PER_CHAR = 10;
/**
 * The speed of reading is measured only on files of at least 1 MiB, since smaller files say little about it.
 */
const MIN_TIMED_BYTES = 2 ** 20;

/** @throws the reason of the signal when aborted */
export async function loadSnapshots(
  files: readonly SnapshotFile[],
  keys: RowKeys,
  ignore: IgnorePatterns,
  context: RunContext,
): Promise<LoadedSnapshots> {
  const nowMs = performance.now();
  const deadlineMs = nowMs + ((context.deadlineMs ?? Infinity) - nowMs) * READING_SHARE;
  // Files of rows come last, because they adopt the layout of the others.
  const ordered = files.toSorted((a, b) => Number(holdsRows(a)) - Number(holdsRows(b)));
  const columns = new SnapshotColumns();
  const typing = typingOf(files);
  const lists = new AlternatingLists();
  let loader: Loader;
  let loaded: LoadedSnapshots;
  do {
    loader = new Loader({ keys, ignore, ...typing }, columns, lists, { ...context, deadlineMs });
    loaded = await loader.load(ordered);
  } while (loader.hasMisread());
  // A malformed file must not change how the others are compared.
  const usable = files.filter(({ name }) => loaded.snapshots.some(({ file }) => file === name));
  if (loaded.unread === undefined && usable.length > 1 && !isDeepStrictEqual(typingOf(usable), typing))
    return { ...(await loadSnapshots(usable, keys, ignore, context)), malformed: loaded.malformed };
  const names = files.map(({ name }) => name);
  loaded.snapshots.sort((a, b) => names.indexOf(a.file) - names.indexOf(b.file));
  return loaded;
}

function typingOf(files: readonly SnapshotFile[]): Omit<NormalizingRules, 'keys' | 'ignore'> {
  const formats = new Set(files.map(({ format }) => format));
  const mixes = (format: Format): boolean => formats.size > 1 && formats.has(format);
  const isUntyped = mixes('csv') || mixes('pairs') || mixes('reply');
  return {
    isUntyped,
    unifiesNumbers: isUntyped || mixes('yaml'),
    dropsEmpty: mixes('csv'),
    nestsNames: mixes('pairs'),
  };
}

function holdsRows({ format }: SnapshotFile): boolean {
  return format === 'csv' || format === 'json-lines';
}

/** One pass over the files. */
class Loader {
  readonly #loaded: LoadedSnapshots = { snapshots: [], malformed: [], warnings: [] };
  readonly #rules: NormalizingRules;
  readonly #columns: SnapshotColumns;
  readonly #lists: AlternatingLists;
  readonly #context: RunContext;
  /** The first snapshot that is not a file of rows. */
  #model: Value | undefined;
  /** Whether any table has several rows. The first column of a single row, such as a count, is a value. */
  #hasRows = false;

  constructor(
    rules: NormalizingRules,
    columns: SnapshotColumns,
    lists: AlternatingLists,
    context: RunContext,
  ) {
    this.#rules = rules;
    this.#columns = columns;
    this.#lists = lists;
    this.#context = context;
  }

  /** Whether a later file disproved how an earlier one was read. */
  hasMisread(): boolean {
    const { snapshots } = this.#loaded;
    return (
      this.#columns.tookData(snapshots) ||
      (this.#lists.isRefuted && snapshots.some(({ pairOrder }) => pairOrder !== undefined))
    );
  }

  async load(files: readonly SnapshotFile[]): Promise<LoadedSnapshots> {
    const { deadlineMs = Infinity, onProgress } = this.#context;
    const totalBytes = sumBy(files, ({ bytes }) => bytes);
    this.#hasRows = files.some(({ hasRows }) => hasRows);
    let doneBytes = 0;
    let msPerByte = 0;
    for (const [i, file] of files.entries()) {
      const startMs = performance.now();
      // Parsing cannot be interrupted, so a file is not begun unless it is likely to end in time.
      const limit = startMs + file.bytes * msPerByte >= deadlineMs ? 'time budget' : await this.#read(file);
      if (limit !== undefined) return { ...this.#loaded, unread: { files: files.slice(i), limit } };
      if (this.hasMisread()) break;
      if (file.bytes >= MIN_TIMED_BYTES) msPerByte = (performance.now() - startMs) / file.bytes;
      doneBytes += file.bytes;
      onProgress?.(doneBytes, totalBytes);
    }
    return this.#loaded;
  }

  /** @returns the limit that kept the file from being read */
  async #read(file: SnapshotFile): Promise<ReadingLimit | undefined> {
    try {
      const parsed = await this.#parse(file);
      if (parsed === undefined) return 'memory limit';
      await takeTurns();
      this.#context.signal?.throwIfAborted();
      this.#add(file, parsed);
    } catch (error) {
      if (!(error instanceof MalformedSnapshot)) throw error;
      if (performance.now() >= (this.#context.deadlineMs ?? Infinity)) return 'time budget';
      this.#loaded.malformed.push(`${file.name}: not compared: ${error.message}`);
    }
    return undefined;
  }

  /** Undefined if the heap has no room for the snapshot. */
  async #parse(file: SnapshotFile): Promise<Value | undefined> {
    const text = await readSnapshot(file, this.#context);
    const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics();
    return used + text.length * HEAP_PER_CHAR > limit ? undefined : parseSnapshot(text, file);
  }

  #add(file: SnapshotFile, parsed: Value): void {
    const { snapshots, warnings } = this.#loaded;
    const columns = this.#columns.find(parsed, file.name);
    const isReply = file.format === 'reply';
    const pairs = isReply || file.format === 'json' ? this.#lists.read(parsed, isReply) : undefined;
    const pairOrder = pairs && createHash('sha256').update(canonicalText(parsed)).digest('hex');
    let data = pairs ?? parsed;
    if (columns.size > 0 && Array.isArray(parsed))
      data = parsed.filter(isFields).map((row) => omitFields(row, (name) => columns.has(name)));
    if (holdsRows(file) && this.#model !== undefined) data = arrangeLike(data, this.#model, this.#rules.keys);
    const normalizer = new Normalizer(this.#rules, file.format === 'csv' && this.#hasRows);
    const normalized = normalizer.normalize(data);
    const earlier = snapshots.map(({ tree }) => tree);
    const tree = earlier.length === 0 ? normalized : share(normalized, earlier);
    snapshots.push({ file: file.name, tree, columns, pairOrder, relaxed: normalizer.relaxed });
    if (!holdsRows(file)) this.#model ??= tree;
    const { repeated } = normalizer;
    if (repeated !== undefined) {
      warnings.push(
        `${file.name}: several rows have ${repeated.key}=${repeated.id.slice(0, 80)}. Repeats are numbered #2, #3 and so on; if they are different rows, name all identifying fields in "key".`,
      );
    }
  }
}
