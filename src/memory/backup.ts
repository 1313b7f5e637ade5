import { existsSync } from 'node:fs';
import { z } from 'zod';
import { isObject } from '../common/json.ts';
import { counted, countedOf } from '../common/plural.ts';
import { UserError } from '../common/user-error.ts';
import { changeMemory, explainFault } from './connection.ts';
import { indexText, readContent, safeJson, safeLine } from './content.ts';
import {
  distinctLinks,
  readEvidence,
  readLink,
  readPhrases,
  readTags,
  readTitle,
  readWord,
} from './fields.ts';
import { storeFault, unlessDamaged } from './store/driver.ts';
import { storeLocation } from './store/location.ts';
import {
  addHistory,
  dropDangling,
  findBySeq,
  findMemory,
  fullHistory,
  type HistoryEntry,
  insertRow,
  mergeHistory,
  recentHistory,
  rowNumbers,
  updateRow,
} from './store/memories.ts';
import { openForExport, type Store } from './store/open.ts';
import { MEMORY_TYPES, type MemoryRecord, type NewRecord, OUTCOMES, STATUSES } from './store/record.ts';
import { indexMemory } from './store/search-index.ts';

const time = z.iso.datetime({ offset: true }).transform((text) => Date.parse(text));
const texts = z.array(z.string()).default([]);

const historyEntry = z.strictObject({
  at: time,
  action: z.string().regex(/^[a-z-]{1,40}$/, 'must be a word such as created or updated'),
  details: z.unknown().refine(hasValidTimes, 'contains a time that is out of range').optional(),
});

/** Former times are kept as epoch milliseconds and must be printable as dates. */
function hasValidTimes(details: unknown): boolean {
  const was = isObject(details) && isObject(details.was) ? details.was : {};
  return Object.entries(was).every(
    ([name, value]) =>
      !name.endsWith('_ms') || typeof value !== 'number' || !Number.isNaN(new Date(value).getTime()),
  );
}

/** One line of an export. Format 1 has no `history`. */
const line = z.strictObject({
  id: z.string().regex(/^mem-[0-9a-f]{12}$/, 'must look like mem-0123456789ab'),
  type: z.enum(MEMORY_TYPES),
  title: z.string(),
  content: z.unknown(),
  importance: z.number().min(0).max(1).default(0.5),
  status: z.enum(STATUSES).default('hypothesis'),
  outcome: z.enum(OUTCOMES).optional(),
  project: z.string().optional(),
  system: z.string().optional(),
  tags: texts,
  symptoms: texts,
  ruled_out: texts,
  evidence: z
    .array(z.object({ file: z.string(), line: z.number().optional(), text: z.string().optional() }))
    .default([]),
  links: z.array(z.object({ rel: z.string(), to: z.string() })).default([]),
  created_at: time,
  updated_at: time,
  started_at: time.optional(),
  ended_at: time.optional(),
  expires_at: time.optional(),
  superseded_by: z.string().optional(),
  helped: z.int().min(0).default(0),
  misled: z.int().min(0).default(0),
  history: z.array(historyEntry).default([]),
});

/** What one line of an export holds; the history is oldest first. */
interface ExportedMemory {
  record: NewRecord;
  history: HistoryEntry[];
}

/** A memory and its history as one JSON line. */
function toLine(record: MemoryRecord, history: readonly HistoryEntry[]): string {
  const iso = (timeMs: number | undefined): string | undefined =>
    timeMs === undefined ? undefined : new Date(timeMs).toISOString();
  const given: z.input<typeof line> = {
    id: record.id,
    type: record.type,
    title: record.title,
    content: record.is_json ? JSON.parse(record.content) : record.content,
    importance: record.importance,
    status: record.status,
    outcome: record.outcome,
    project: record.project,
    system: record.system,
    tags: record.tags,
    symptoms: record.symptoms,
    ruled_out: record.ruled_out,
    evidence: record.evidence,
    links: record.links.map(({ rel, target }) => ({ rel, to: target })),
    created_at: new Date(record.created_ms).toISOString(),
    updated_at: new Date(record.updated_ms).toISOString(),
    started_at: iso(record.started_ms),
    ended_at: iso(record.ended_ms),
    expires_at: iso(record.expires_ms),
    superseded_by: record.superseded_by,
    helped: record.helped,
    misled: record.misled,
    history: history.map(({ at_ms, action, details }) => ({
      at: new Date(at_ms).toISOString(),
      action,
      details,
    })),
  };
  return JSON.stringify(given);
}

/** Parses an exported line, then cleans and masks it again. Throws if the line is invalid. */
function fromLine(text: string): ExportedMemory {
  const parsed = line.parse(JSON.parse(text));
  const content = readContent(parsed.content);
  const record: NewRecord = {
    id: parsed.id,
    type: parsed.type,
    title: readTitle(parsed.title),
    content: content.text,
    is_json: content.isJson,
    importance: parsed.importance,
    status: parsed.status,
    outcome: parsed.outcome,
    project: readWord(parsed.project),
    system: readWord(parsed.system),
    symptoms: readPhrases(parsed.symptoms),
    // These two can grow beyond what one call may give, so they are read item by item.
    ruled_out: [...new Set(parsed.ruled_out.flatMap((phrase) => readPhrases([phrase])))],
    evidence: parsed.evidence.flatMap((item) => readEvidence([item])),
    created_ms: parsed.created_at,
    updated_ms: parsed.updated_at,
    started_ms: parsed.started_at,
    ended_ms: parsed.ended_at,
    expires_ms: parsed.expires_at,
    superseded_by: parsed.superseded_by === undefined ? undefined : safeLine(parsed.superseded_by),
    helped: parsed.helped,
    misled: parsed.misled,
    expected: [],
    fingerprint: undefined,
    baseline: undefined,
    tags: readTags(parsed.tags),
    links: distinctLinks(parsed.links.map(readLink)),
  };
  const history = parsed.history.map(({ at, action, details }) => ({
    at_ms: at,
    action,
    details: safeJson(details),
  }));
  return { record, history };
}

const WRITE_BUFFER_CHARS = 256 * 1024;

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
  const location = await storeLocation();
  if (!existsSync(location.path)) {
    throw new UserError(
      `There is no memory at ${location.path}, so nothing was exported. If it is stored elsewhere, set DSDEBUG_DB to that file.`,
    );
  }
  let source: Source | undefined;
  try {
    source = await openForExport(location);
    return await writeLines(source, write);
  } catch (error) {
    const fault = storeFault(error);
    const isWriteError = source !== undefined && error instanceof Error && 'syscall' in error;
    if (fault === undefined || isWriteError) throw error;
    if (fault !== 'damaged') throw new UserError(explainFault(fault, location.path, error));
    throw new UserError(
      `The memory at ${location.path} is damaged and none of it can be read (${String(error)}); nothing was exported. Move it away and restore a backup with dsdebug memory import FILE.`,
    );
  } finally {
    source?.db.close();
  }
}

async function writeLines(
  { db, integrity: { state, details } }: Source,
  write: Write,
): Promise<ExportResult> {
  let count = 0;
  let lostMemories = 0;
  let lostHistories = 0;
  let buffer = '';
  const { seqs, isExact } = rowNumbers(db);
  for (const seq of seqs) {
    const [record] = unlessDamaged(() => findBySeq(db, [seq])) ?? [];
    const history = record && unlessDamaged(() => fullHistory(db, record.id));
    const line = record && unlessDamaged(() => toLine(record, history ?? []));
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

const IMPORT_BATCH = 200;
const MAX_FAULTS = 20;

export interface ImportAnswer {
  added: number;
  /** Existing memories that were older than the line or lacked part of its history. */
  updated: number;
  /** Existing memories that needed no change. */
  unchanged: number;
  /** The first errors of skipped lines, with their line numbers. */
  faults: string[];
  faultCount: number;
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
      if (answer.faults.length < MAX_FAULTS)
        answer.faults.push(`line ${number}: ${describeLineError(error)}`);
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
  const wasDeleted = known === undefined && recentHistory(store.db, record.id, 1).length > 0;
  const newEntries = mergeHistory(store.db, record.id, history);
  if (known !== undefined && known.updated_ms >= record.updated_ms)
    return newEntries > 0 ? 'updated' : 'unchanged';
  let seq = known?.seq;
  if (seq === undefined) seq = insertRow(store.db, record);
  else updateRow(store.db, { ...record, seq });
  indexMemory(store.db, seq, indexText(record));
  // A restored history explains the memory's state by itself, unless it ends in a deletion.
  if (history.length === 0 || wasDeleted) addHistory(store.db, record.id, nowMs, 'imported');
  return known === undefined ? 'added' : 'updated';
}

function describeLineError(error: unknown): string {
  if (error instanceof z.ZodError) {
    const field = error.issues[0]?.path.join('.');
    const fault = field ? `the field ${field} is missing or invalid` : 'not a JSON object';
    return `${fault}; expected a line written by dsdebug memory export`;
  }
  if (error instanceof UserError) return error.message;
  return error instanceof SyntaxError ? 'not JSON' : String(error);
}
