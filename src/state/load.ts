/** Reads the snapshots one after another. Only the first is kept whole; of the others, what differs. */
import { getHeapStatistics } from 'node:v8';
import { takeTurns } from '../logs/files/take-turns.ts';
import { knownFields } from './fields.ts';
import { findSnapshotColumns, type Snapshot } from './identity.ts';
import { Normalizer, type Rules } from './normalize.ts';
import type { IgnorePatterns } from './path.ts';
import { readSnapshot, type SnapshotFile, type StateContext } from './read/files.ts';
import { type Format, parseSnapshot } from './read/formats.ts';
import { MalformedSnapshot } from './read/malformed.ts';
import type { RowKeys } from './rows.ts';
import { share } from './share.ts';
import { type Fields, isFields, memberOf, setField, type Value } from './value.ts';

export interface Loaded {
  snapshots: Snapshot[];
  /** Why each unusable snapshot is unusable. */
  malformed: string[];
  warnings: string[];
  /** The files that were not read, and the limit that was reached. */
  unread?: { files: SnapshotFile[]; limit: 'time budget' | 'memory limit' };
}

/** The share of the time budget for reading; the rest is for comparing. */
const READING_SHARE = 0.9;
/** The heap that parsing may take, per byte of text. */
const HEAP_PER_BYTE = 10;

/** @throws the reason of the signal when aborted */
export async function loadSnapshots(
  files: readonly SnapshotFile[],
  keys: RowKeys,
  ignore: IgnorePatterns,
  context: StateContext,
): Promise<Loaded> {
  const formats = new Set(files.map(({ format }) => format));
  const mixes = (format: Format): boolean => formats.size > 1 && formats.has(format);
  const rules: Rules = {
    keys,
    ignore,
    isUntyped: mixes('csv') || mixes('pairs'),
    dropsEmpty: mixes('csv'),
    nestsNames: mixes('pairs'),
  };
  const nowMs = performance.now();
  const deadlineMs = nowMs + ((context.deadlineMs ?? Infinity) - nowMs) * READING_SHARE;
  const dataColumns = new Set<string>();
  for (;;) {
    const loaded = await loadAll(files, rules, dataColumns, { ...context, deadlineMs });
    if (loaded !== undefined) return loaded;
  }
}

/**
 * @param dataColumns columns that look like a description of the snapshot in one file, but not in another
 * @returns undefined after adding to `dataColumns`: the files must be read again
 */
async function loadAll(
  files: readonly SnapshotFile[],
  rules: Rules,
  dataColumns: Set<string>,
  context: StateContext,
): Promise<Loaded | undefined> {
  const loaded: Loaded = { snapshots: [], malformed: [], warnings: [] };
  const { snapshots } = loaded;
  const { deadlineMs = Infinity } = context;
  const totalBytes = files.reduce((sum, { bytes }) => sum + bytes, 0);
  let doneBytes = 0;
  let msPerByte = 0;
  for (const [i, file] of files.entries()) {
    await takeTurns();
    context.signal?.throwIfAborted();
    const startMs = performance.now();
    // Parsing cannot be interrupted, so a file is not begun unless it is likely to end in time.
    if (startMs + file.bytes * msPerByte >= deadlineMs)
      return { ...loaded, unread: { files: files.slice(i), limit: 'time budget' } };
    try {
      const parsed = await parseFile(file, context);
      if (parsed === undefined)
        return { ...loaded, unread: { files: files.slice(i), limit: 'memory limit' } };
      const columns = findSnapshotColumns(parsed, file.name);
      const row = Array.isArray(parsed) && isFields(parsed[0]) ? parsed[0] : {};
      const known = dataColumns.size;
      for (const { name } of knownFields(row)) if (!columns.has(name)) dataColumns.add(name);
      if (
        dataColumns.size > known &&
        snapshots.some((one) => [...one.columns.keys()].some((name) => dataColumns.has(name)))
      )
        return undefined;
      for (const name of dataColumns) columns.delete(name);
      const normalizer = new Normalizer(rules, file.format === 'csv');
      const tree = normalizer.normalize(withoutColumns(parsed, columns));
      await takeTurns();
      context.signal?.throwIfAborted();
      const earlier = snapshots.map((snapshot) => snapshot.tree);
      snapshots.push({ file: file.name, tree: earlier.length === 0 ? tree : share(tree, earlier), columns });
      const { repeated } = normalizer;
      if (repeated)
        loaded.warnings.push(
          `${file.name}: several rows have ${repeated.key}=${repeated.id.slice(0, 80)}. Repeats are numbered #2, #3 and so on; if they are different rows, name all identifying fields in "key".`,
        );
    } catch (error) {
      if (!(error instanceof MalformedSnapshot)) throw error;
      if (performance.now() >= deadlineMs)
        return { ...loaded, unread: { files: files.slice(i), limit: 'time budget' } };
      loaded.malformed.push(`${file.name}: not compared: ${error.message}`);
    }
    if (file.bytes > 2 ** 20) msPerByte = (performance.now() - startMs) / file.bytes;
    doneBytes += file.bytes;
    context.onProgress?.(doneBytes, totalBytes);
  }
  return loaded;
}

/** Undefined if the heap has no room for the snapshot. */
async function parseFile(file: SnapshotFile, context: StateContext): Promise<Value | undefined> {
  const text = await readSnapshot(file, context);
  const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics();
  return used + text.length * HEAP_PER_BYTE > limit ? undefined : parseSnapshot(text, file.format);
}

function withoutColumns(rows: Value, columns: ReadonlyMap<string, unknown>): Value {
  if (columns.size === 0 || !Array.isArray(rows)) return rows;
  return rows.filter(isFields).map((row) => {
    const kept: Fields = {};
    for (const name of Object.keys(row))
      if (!columns.has(name)) setField(kept, name, memberOf(row, name) ?? null);
    return kept;
  });
}
