/**
 * Creates, updates and deletes *memories*, the stored notes from investigations, and keeps their history and search
 * index current. A memory can *supersede* (replace) an older one. A *working* memory is a temporary hypothesis, which
 * the final memory *promotes*: it replaces the hypothesis and links to it.
 */

import { untilOf } from '#common/fault';
import { currentRoots } from '#common/project-folders';
import { UserError } from '#common/user-error';
import { parseFault } from '#experiments/faults/check';
import { matcherOf } from '#experiments/faults/matcher';
import type { CreateArguments, UpdateArguments } from './arguments.ts';
import { changeMemory, readMemory } from './connection.ts';
import { indexText, safeLine } from './content.ts';
import { draftMemory, editMemory, endsIncident, type Learned } from './edit.ts';
import { distinctLinks, readLink } from './fields.ts';
import { requireMemoryById } from './get.ts';
import { originOf } from './sharing/checkout.ts';
import { findSimilar, type Similar } from './similar.ts';
import { addHistory, deleteRow, findMemory, insertRow, updateRow } from './store/memories.ts';
import type { Store } from './store/open.ts';
import type { MemoryRecord, NewRecord } from './store/record.ts';
import { indexMemory } from './store/search-index.ts';
import { markDeleted, sharingOf } from './store/shared-files.ts';

export interface CreateAnswer {
  memory: NewRecord;
  similar: Similar[];
  superseded: string[];
  warnings: string[];
}

/**
 * Stores a memory and commits it before returning. It supersedes the working memories that it `promotes`, and rules
 * out those that were refuted. A link `helped` or `misled` is feedback on that memory.
 * Throws a `UserError` for an invalid field or an unknown id.
 */
export async function createMemory(
  request: CreateArguments & { learned?: Learned },
  nowMs = Date.now(),
): Promise<CreateAnswer> {
  const draft = draftMemory(request, nowMs);
  await checkExpressions(request.fault);
  const found = await readMemory((store) => findSimilar(store, draft, nowMs));
  const { value, warnings } = await changeMemory((store) => insert(store, draft, request, nowMs));
  const replaced = new Set(value.superseded);
  return {
    memory: value.memory,
    similar: (found?.value ?? []).filter(({ id }) => !replaced.has(id)),
    superseded: value.superseded,
    warnings: [...(found?.warnings ?? []), ...warnings],
  };
}

function insert(
  store: Store,
  draft: NewRecord,
  request: CreateArguments,
  nowMs: number,
): { memory: NewRecord; superseded: string[] } {
  const { db } = store;
  requireLinked(store, request);
  const promoted = [...new Set(request.promotes ?? [])].map((id) => workingMemory(store, id));
  const startedMs = draft.started_ms ?? earliest(promoted);
  const memory: NewRecord = {
    ...draft,
    ruled_out: [...new Set([...draft.ruled_out, ...promoted.flatMap(ruledOutBy)])],
    started_ms: startedMs,
    ended_ms: draft.ended_ms ?? (startedMs !== undefined && endsIncident(draft.outcome) ? nowMs : undefined),
    links: distinctLinks([
      ...draft.links,
      ...promoted.map(({ id }) => ({ rel: 'hypothesis', kind: 'memory' as const, target: id })),
    ]),
  };
  const replaced = [...promoted];
  if (request.supersedes !== undefined) replaced.push(requireMemoryById(store, request.supersedes));
  for (const old of replaced) checkSuccessor(old);
  const seq = insertRow(db, memory);
  indexMemory(db, seq, indexText(memory));
  addHistory(db, memory.id, nowMs, 'created', { origin: originOf(currentRoots()) });
  for (const { rel, kind, target } of draft.links)
    if (kind === 'memory' && (rel === 'helped' || rel === 'misled'))
      update(store, { id: target, feedback: rel }, nowMs);
  for (const old of replaced) {
    updateRow(db, { ...requireMemoryById(store, old.id), superseded_by: memory.id, updated_ms: nowMs });
    addHistory(db, old.id, nowMs, 'superseded', { by: memory.id });
  }
  return { memory, superseded: replaced.map(({ id }) => id) };
}

function workingMemory(store: Store, id: string): MemoryRecord {
  const memory = requireMemoryById(store, id);
  if (memory.type === 'working') return memory;
  throw new UserError(
    `"promotes": ${id} has type ${memory.type}; only a working memory can be promoted. To replace it, pass its id as "supersedes". To refer to it, add it to "links".`,
  );
}

function ruledOutBy({ status, title, ruled_out }: MemoryRecord): string[] {
  return status === 'refuted' ? [title, ...ruled_out] : ruled_out;
}

function earliest(memories: readonly MemoryRecord[]): number | undefined {
  return memories.length > 0 ? Math.min(...memories.map(({ created_ms }) => created_ms)) : undefined;
}

type UpdateRequest = UpdateArguments & { learned?: Learned };

export interface UpdateAnswer {
  memory: MemoryRecord;
  /** Names of the fields that changed. */
  changed: string[];
  warnings: string[];
}

/**
 * Updates a memory and records its previous values. Evidence, links and ruled-out explanations are appended, not
 * replaced. Throws a `UserError` for an unknown id or an invalid field.
 */
export async function updateMemory(request: UpdateRequest, nowMs = Date.now()): Promise<UpdateAnswer> {
  await checkExpressions(request.fault);
  const { value, warnings } = await changeMemory((store) => update(store, request, nowMs));
  return { ...value, warnings };
}

/** Throws a `UserError` for a fault whose `on` or `until` is a bad regular expression, since no experiment could use it. */
async function checkExpressions(faults: readonly string[] = []): Promise<void> {
  for (const fault of faults.filter((text) => text !== '').map((text) => parseFault(text, '"fault"'))) {
    await matcherOf(fault.on);
    await matcherOf(untilOf(fault)?.on, 'until');
  }
}

/** Fields that are not reported as changed. */
const UNTRACKED_FIELDS = new Set<keyof MemoryRecord>(['seq', 'updated_ms', 'helped', 'misled']);

function update(
  store: Store,
  request: UpdateRequest,
  nowMs: number,
): { memory: MemoryRecord; changed: string[] } {
  const before = requireMemoryById(store, request.id);
  const memory = editMemory(before, request, nowMs);
  requireLinked(store, request);
  if (request.feedback !== undefined) memory[request.feedback] += 1;
  if (request.superseded_by !== undefined) {
    checkExistingSuccessor(store, before, request.superseded_by);
    memory.superseded_by = request.superseded_by.trim();
  }
  const changed = changedFields(before, memory);
  if (changed.length === 0 && request.feedback === undefined && request.note === undefined) {
    throw new UserError(
      `memory_update: nothing to change on ${before.id}; pass the fields to change, or "feedback" (helped or misled)`,
    );
  }
  memory.updated_ms = nowMs;
  updateRow(store.db, memory);
  indexMemory(store.db, memory.seq, indexText(memory));
  const note = request.note === undefined ? {} : { note: safeLine(request.note).slice(0, 500) };
  if (request.feedback !== undefined) addHistory(store.db, memory.id, nowMs, request.feedback, note);
  if (changed.length > 0 || request.feedback === undefined) {
    const was = Object.fromEntries(changed.map((name) => [name, formerValue(before, name)]));
    addHistory(store.db, memory.id, nowMs, 'updated', {
      ...(changed.length > 0 && { was }),
      ...(request.feedback === undefined && note),
    });
  }
  return { memory, changed };
}

/** The history does not keep fingerprints and baselines, which are large and made anew from logs. */
function formerValue(before: MemoryRecord, name: keyof MemoryRecord): unknown {
  return (name === 'fingerprint' || name === 'baseline' ? before[name] && 'stored' : before[name]) ?? null;
}

/** Throws a `UserError` for a link to a memory that does not exist. */
function requireLinked(store: Store, { links = [] }: Pick<UpdateArguments, 'links'>): void {
  for (const { kind, target } of links.map(readLink)) if (kind === 'memory') requireMemoryById(store, target);
}

function changedFields(before: MemoryRecord, after: MemoryRecord): (keyof MemoryRecord)[] {
  const names = Object.keys(before).filter((name): name is keyof MemoryRecord => name in before);
  return names.filter(
    (name) => !UNTRACKED_FIELDS.has(name) && JSON.stringify(before[name]) !== JSON.stringify(after[name]),
  );
}

/** Throws a `UserError` if a memory is already superseded: only the newest version can be replaced. */
function checkSuccessor(old: MemoryRecord): void {
  if (old.superseded_by === undefined) return;
  throw new UserError(
    `${old.id} is already superseded by ${old.superseded_by}; supersede that memory instead, or read it with memory_get`,
  );
}

/** Like `checkSuccessor`, and also rejects a successor that would form a cycle. */
function checkExistingSuccessor(store: Store, old: MemoryRecord, successorId: string): void {
  checkSuccessor(old);
  // Shared files and imports may already contain a cycle, so the walk must not loop.
  const seen = new Set<string>();
  for (
    let id: string | undefined = successorId;
    id !== undefined && !seen.has(id);
    id = requireMemoryById(store, id).superseded_by
  ) {
    seen.add(id);
    if (id !== old.id) continue;
    throw new UserError(
      `${successorId} is ${old.id} itself or an older version of it; a memory cannot supersede itself`,
    );
  }
}

export interface DeleteAnswer {
  id: string;
  title: string;
  /** The number of links from other memories that were removed. */
  linksDropped: number;
  warnings: string[];
}

/**
 * Permanently deletes a memory with its index entries, history and incoming links. It may hold a secret, so only the
 * fact of the deletion stays in the file. Throws a `UserError` for an unknown id.
 */
export async function deleteMemory(id: string, nowMs = Date.now()): Promise<DeleteAnswer> {
  const { value, warnings } = await changeMemory((store) => {
    // The copy of a shared memory whose file is gone is hidden from the view `memories`, but may still hold a secret.
    const memory = findMemory(store.db, id, 'main.memories') ?? requireMemoryById(store, id);
    if (sharingOf(store.db, memory.id) === 'shared')
      store.notices.push(
        'It was shared. Run dsdebug memory sync and commit to delete it for everyone; the git history keeps its text.',
      );
    const linksDropped = deleteRow(store.db, memory);
    markDeleted(store.db, memory.id);
    addHistory(store.db, memory.id, nowMs, 'deleted');
    return { id: memory.id, title: memory.title, linksDropped };
  });
  // The write-ahead log still holds the old pages, so it is truncated. With concurrent readers that happens later.
  await readMemory(({ db }) => db.pragma('wal_checkpoint(TRUNCATE)'));
  return { ...value, warnings };
}
