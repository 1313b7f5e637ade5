/**
 * Exports *memories* (stored notes from investigations) with their history as JSON lines, and imports such a backup. A
 * *shared* memory also has a file in a repository. That file decides its fields, so an import does not overwrite them.
 */

import { existsSync } from 'node:fs';
import { counted, countedOf } from '#common/plural';
import { UserError } from '#common/user-error';
import { changeMemory, explainFailure } from './connection.ts';
import { indexText } from './content.ts';
import { describeFault, deserialize, type MemoryWithHistory, serialize } from './serialize.ts';
import type { Database } from './store/database.ts';
import { storeFailure, unlessDamaged } from './store/driver.ts';
import { storeLocation } from './store/location.ts';
import {
  addHistory,
  dropDangling,
  findBySeq,
  findMemory,
  fullHistory,
  insertRow,
  mergeHistory,
  missingFrom,
  recentHistory,
  rowNumbers,
  updateRow,
} from './store/memories.ts';
import { openForExport, type Store } from './store/open.ts';
import { indexMemory } from './store/search-index.ts';
import { forgetFiles, hasTombstone, isSharedByOthers, sharingOf } from './store/shared-files.ts';

const WRITE_BUFFER_CHARS = 256 * 1024;

export interface ExportResult {
  count: number;
  /** What is wrong with the database and what was lost; absent where the export is complete. */
  damage?: string;
  /** What replacing the earlier file would lose, and what to do; absent if nothing. */
  loss?: string | undefined;
}

type ExportedDatabase = Awaited<ReturnType<typeof openForExport>>;
type Write = (text: string) => void | Promise<void>;

/**
 * Writes each of the user's own memories with its history as a JSON line, oldest first, as of one point in time. Never
 * creates, migrates, repairs or sets aside the database: of a damaged one it writes what can be read. Throws a
 * `UserError` where the database is missing or cannot be opened; errors of `write` pass through.
 * @param replaced the lines of the file that the export is to replace
 */
export async function exportMemories(write: Write, replaced?: AsyncIterable<string>): Promise<ExportResult> {
  const location = storeLocation();
  if (!existsSync(location.path)) {
    throw new UserError(
      `There is no memory at ${location.path}, so nothing was exported. If it is stored elsewhere, set DSDEBUG_DB to that file.`,
    );
  }
  let source: ExportedDatabase | undefined;
  try {
    source = await openForExport(location);
    const result = await writeLines(source, write);
    return replaced && !result.damage ? { ...result, loss: await findLoss(source.db, replaced) } : result;
  } catch (error) {
    const fault = storeFailure(error);
    const isWriteError = source !== undefined && error instanceof Error && 'syscall' in error;
    if (fault === undefined || isWriteError) throw error;
    if (fault !== 'damaged') throw new UserError(explainFailure(fault, location.path, error));
    throw new UserError(
      `The memory at ${location.path} is damaged and none of it can be read (${String(error)}); nothing was exported. Move it away and restore a backup with dsdebug memory import FILE.`,
    );
  } finally {
    source?.db.close();
  }
}

async function writeLines(
  { db, integrity: { state, details } }: ExportedDatabase,
  write: Write,
): Promise<ExportResult> {
  let count = 0;
  let lostMemories = 0;
  let lostHistories = 0;
  let buffer = '';
  const { seqs, isExact } = rowNumbers(db);
  for (const seq of seqs) {
    const [record] = unlessDamaged(() => findBySeq(db, [seq])) ?? [];
    if (record && unlessDamaged(() => isSharedByOthers(db, record.id))) continue;
    const history = record && unlessDamaged(() => fullHistory(db, record.id));
    const line = record && unlessDamaged(() => JSON.stringify(serialize({ record, history: history ?? [] })));
    if (line === undefined) {
      lostMemories += 1;
      continue;
    }
    if (history === undefined) lostHistories += 1;
    count += 1;
    buffer += `${line}\n`;
    if (buffer.length < WRITE_BUFFER_CHARS) continue;
    await write(buffer);
    buffer = '';
  }
  await write(buffer);
  const damage = state === 'damaged' ? [details.join('; ').slice(0, 200)] : [];
  if (!isExact) damage.push('an unknown number of memories could not be read');
  else if (lostMemories > 0)
    damage.push(`${countedOf(lostMemories, seqs.length, 'memory')} could not be read`);
  if (lostHistories > 0) damage.push(`the history of ${counted(lostHistories, 'memory')} could not be read`);
  return damage.length === 0 ? { count } : { count, damage: damage.join('; ') };
}

async function findLoss(db: Database, lines: AsyncIterable<string>): Promise<string | undefined> {
  let lost = 0;
  for await (const line of lines) {
    if (line.trim() === '') continue;
    let earlier: MemoryWithHistory;
    try {
      earlier = deserialize(JSON.parse(line));
    } catch (error) {
      return `a line that is not an exported memory (${describeFault(error)}). Remove the file`;
    }
    if (!isAccountedFor(db, earlier)) lost += 1;
  }
  if (lost === 0) return undefined;
  return `${counted(lost, 'memory')} that this database lacks, or has without some changes. Merge it with dsdebug memory import`;
}

/** Whether a memory of an earlier export is exported again with all its changes, or was deleted here. */
function isAccountedFor(db: Database, { record: { id, updated_ms }, history }: MemoryWithHistory): boolean {
  const known = findMemory(db, id);
  const changes = fullHistory(db, id);
  if (known === undefined)
    return changes.some(({ action }) => action === 'deleted') || !!unlessDamaged(() => hasTombstone(db, id));
  if (unlessDamaged(() => isSharedByOthers(db, id)) || missingFrom(changes, history).length > 0) return false;
  // The fields of a shared memory are those of its file, which has no time of change.
  return known.updated_ms >= updated_ms || unlessDamaged(() => sharingOf(db, id)) === 'shared';
}

const IMPORT_BATCH = 200;
const MAX_REASONS = 20;

export interface ImportAnswer {
  added: number;
  /** Existing memories that were older than the line or lacked part of its history. */
  updated: number;
  /** Existing memories that needed no change. */
  unchanged: number;
  /** The first errors of skipped lines, with their line numbers. */
  reasons: string[];
  skipped: number;
  warnings: string[];
}

/**
 * Imports exported lines. An existing memory keeps its fields unless the line is newer, and histories are
 * merged, so importing twice changes nothing. An invalid line is reported and skipped. Each batch is one transaction.
 */
export async function importMemories(
  lines: AsyncIterable<string>,
  nowMs = Date.now(),
): Promise<ImportAnswer> {
  const answer: ImportAnswer = {
    added: 0,
    updated: 0,
    unchanged: 0,
    reasons: [],
    skipped: 0,
    warnings: [],
  };
  let batch: MemoryWithHistory[] = [];
  let number = 0;
  const flush = async (): Promise<void> => {
    const records = batch;
    batch = [];
    const { value, warnings } = await changeMemory((store) =>
      records.map((record) => storeOne(store, record, nowMs)),
    );
    for (const what of value) answer[what] += 1;
    answer.warnings.push(...warnings);
  };
  for await (const line of lines) {
    number += 1;
    if (line.trim() === '') continue;
    try {
      batch.push(deserialize(JSON.parse(line)));
    } catch (error) {
      answer.skipped += 1;
      if (answer.reasons.length < MAX_REASONS)
        answer.reasons.push(
          `line ${number}: ${describeFault(error)}; expected a line written by dsdebug memory export`,
        );
    }
    if (batch.length >= IMPORT_BATCH) await flush();
  }
  if (batch.length > 0) await flush();
  if (answer.added + answer.updated > 0) {
    const { value: dropped } = await changeMemory(({ db }) => dropDangling(db));
    if (dropped > 0)
      answer.warnings.push(`Dropped ${counted(dropped, 'link')} whose target is not in this memory`);
  }
  return answer;
}

function storeOne(
  store: Store,
  { record, history }: MemoryWithHistory,
  nowMs: number,
): 'added' | 'updated' | 'unchanged' {
  const known = findMemory(store.db, record.id);
  const wasDeleted = known === undefined && recentHistory(store.db, record.id, 1).length > 0;
  const newEntries = mergeHistory(store.db, record.id, history);
  // The fields of a shared memory are those of its file.
  if (sharingOf(store.db, record.id) === 'shared' || (known && known.updated_ms >= record.updated_ms)) {
    // The history holds only former values, so add the imported content to it, or that text would be lost.
    if (newEntries > 0 && known && known.content !== record.content)
      addHistory(store.db, record.id, nowMs, 'updated', { was: { content: record.content } });
    return newEntries > 0 ? 'updated' : 'unchanged';
  }
  forgetFiles(store.db, record.id);
  let seq = known?.seq;
  if (seq === undefined) seq = insertRow(store.db, record);
  else updateRow(store.db, { ...record, seq });
  indexMemory(store.db, seq, indexText(record));
  // A restored history explains the memory's state by itself, unless it ends in a deletion.
  if (history.length === 0 || wasDeleted) addHistory(store.db, record.id, nowMs, 'imported');
  return known === undefined ? 'added' : 'updated';
}
