import { existsSync } from 'node:fs';
import { counted, countedOf } from '../logs/plural.ts';
import { UserError } from '../logs/user-error.ts';
import { wholeHistory } from '../store/history-rows.ts';
import { findBySeq, rowNumbers } from '../store/memory-rows.ts';
import { openForExport } from '../store/open.ts';
import { storeFault, unlessDamaged } from '../store/store-fault.ts';
import { storePlace } from '../store/store-path.ts';
import { toLine } from './transfer-record.ts';
import { explainFault } from './use-memory.ts';

/** Characters that are collected before they are written. */
const PIECE_CHARS = 256 * 1024;

export interface ExportResult {
  count: number;
  /** What is wrong with the database and what was lost; absent where the export is complete. */
  damage?: string;
}

type Source = Awaited<ReturnType<typeof openForExport>>;
type Write = (text: string) => void | Promise<void>;

/**
 * Writes every memory with its history as a JSON line, oldest first, as of one point in time. Never creates, repairs or
 * sets aside the database: of a damaged one it writes what can be read. Throws a `UserError` where the database is
 * missing or cannot be opened; errors of `write` pass through.
 */
export async function exportMemories(write: Write): Promise<ExportResult> {
  const place = await storePlace();
  if (!existsSync(place.path)) {
    throw new UserError(
      `There is no memory at ${place.path}, so nothing was exported. If it is stored elsewhere, set DSDEBUG_DB to that file.`,
    );
  }
  let source: Source | undefined;
  try {
    source = await openForExport(place);
    return await writeLines(source, write);
  } catch (error) {
    const fault = storeFault(error);
    const isOfWrite = source !== undefined && error instanceof Error && 'syscall' in error;
    if (fault === undefined || isOfWrite) throw error;
    if (fault !== 'damaged') throw new UserError(explainFault(fault, place.path, error));
    throw new UserError(
      `The memory at ${place.path} is damaged and none of it can be read (${String(error)}); nothing was exported. Move it away and restore a backup with dsdebug memory import FILE.`,
    );
  } finally {
    source?.db.close();
  }
}

async function writeLines(
  { db, soundness: { state, details } }: Source,
  write: Write,
): Promise<ExportResult> {
  let count = 0;
  let lostMemories = 0;
  let lostHistories = 0;
  let piece = '';
  const { seqs, isExact } = rowNumbers(db);
  for (const seq of seqs) {
    const [record] = unlessDamaged(() => findBySeq(db, [seq])) ?? [];
    const history = record && unlessDamaged(() => wholeHistory(db, record.id));
    const line = record && unlessDamaged(() => toLine(record, history ?? []));
    if (line === undefined) {
      lostMemories += 1;
      continue;
    }
    if (history === undefined) lostHistories += 1;
    count += 1;
    piece += `${line}\n`;
    if (piece.length < PIECE_CHARS) continue;
    await write(piece);
    piece = '';
  }
  await write(piece);
  const damage = state === 'damaged' ? [details.join('; ').slice(0, 200)] : [];
  if (!isExact) damage.push('an unknown number of memories could not be read');
  else if (lostMemories > 0)
    damage.push(`${countedOf(lostMemories, seqs.length, 'memory')} could not be read`);
  if (lostHistories > 0) damage.push(`the history of ${counted(lostHistories, 'memory')} could not be read`);
  return damage.length === 0 ? { count } : { count, damage: damage.join('; ') };
}
