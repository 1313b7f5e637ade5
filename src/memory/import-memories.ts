import { z } from 'zod';
import { counted } from '../logs/plural.ts';
import { UserError } from '../logs/user-error.ts';
import { addHistory, historyOf, mergeHistory } from '../store/history-rows.ts';
import { dropDangling, findMemory, insertMemory, updateMemory } from '../store/memory-rows.ts';
import type { Store } from '../store/open.ts';
import { indexMemory } from '../store/word-index.ts';
import { indexText } from './index-text.ts';
import { type ExportedMemory, fromLine } from './transfer-record.ts';
import { changeMemory } from './use-memory.ts';

const IMPORT_BATCH = 200;
const MAX_FAULTS = 20;

export interface ImportAnswer {
  added: number;
  /** Known already, and older than the line or without part of its history. */
  updated: number;
  /** Known already. */
  unchanged: number;
  /** What is wrong with lines that were left out, by number. */
  faults: string[];
  faultCount: number;
  warnings: string[];
}

/**
 * Reads exported lines into the memory. A known memory keeps its fields unless the line is newer, and histories are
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
    faults: [],
    faultCount: 0,
    warnings: [],
  };
  let batch: ExportedMemory[] = [];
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
      batch.push(fromLine(line));
    } catch (error) {
      answer.faultCount += 1;
      if (answer.faults.length < MAX_FAULTS) answer.faults.push(`line ${number}: ${faultOf(error)}`);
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
  { record, history }: ExportedMemory,
  nowMs: number,
): 'added' | 'updated' | 'unchanged' {
  const known = findMemory(store.db, record.id);
  const wasDeleted = known === undefined && historyOf(store.db, record.id, 1).length > 0;
  const newEntries = mergeHistory(store.db, record.id, history);
  if (known !== undefined && known.updated_ms >= record.updated_ms)
    return newEntries > 0 ? 'updated' : 'unchanged';
  let seq = known?.seq;
  if (seq === undefined) seq = insertMemory(store.db, record);
  else updateMemory(store.db, { ...record, seq });
  indexMemory(store.db, seq, indexText(record));
  // A restored history explains the memory's state by itself, unless it ends in a deletion.
  if (history.length === 0 || wasDeleted) addHistory(store.db, record.id, nowMs, 'imported');
  return known === undefined ? 'added' : 'updated';
}

function faultOf(error: unknown): string {
  if (error instanceof z.ZodError) {
    const field = error.issues[0]?.path.join('.');
    const fault = field ? `the field ${field} is missing or invalid` : 'not a JSON object';
    return `${fault}; expected a line written by dsdebug memory export`;
  }
  if (error instanceof UserError) return error.message;
  return error instanceof SyntaxError ? 'not JSON' : String(error);
}
