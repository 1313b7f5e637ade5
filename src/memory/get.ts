/**
 * Loads what `memory_get` shows: *memories* (stored notes from investigations) by id, or all that is known about a
 * *module*, a source path that memories are linked to.
 */

import { findPattern } from '#catalog/patterns/catalog';
import { loadCatalog } from '#catalog/patterns/load-catalog';
import { isObject } from '#common/json';
import { UserError } from '#common/user-error';
import { readMemory } from './connection.ts';
import { modulePath } from './fields.ts';
import {
  findBySeq,
  findLatest,
  findMemory,
  findTitled,
  findTitles,
  type HistoryRow,
  type IncomingLink,
  linksTo,
  recentHistory,
  replacedBy,
} from './store/memories.ts';
import type { Store } from './store/open.ts';
import type { MemoryLink, MemoryRecord } from './store/record.ts';

const MAX_INCOMING = 20;
const MAX_HISTORY = 20;
const MAX_SESSIONS = 50;

/** A link with the title of its target, if that is a memory or a pattern. */
interface TitledLink extends MemoryLink {
  title?: string;
}

/** A memory with its links in both directions and its history. */
export interface MemoryDetails {
  memory: MemoryRecord;
  links: TitledLink[];
  linkedFrom: IncomingLink[];
  /** Ids of the memories that it replaced. */
  supersedes: string[];
  history: HistoryRow[];
}

/** Loads memories with their links and history. Throws a `UserError` for an unknown id. */
export async function getMemories(
  ids: readonly string[],
): Promise<{ memories: MemoryDetails[]; warnings: string[] }> {
  const found = await readMemory((store) => ids.map((id) => loadDetails(store, id)));
  if (found === undefined) throw unknownMemory(ids[0] ?? '');
  return { memories: found.value, warnings: found.warnings };
}

function loadDetails(store: Store, id: string): MemoryDetails {
  const { db } = store;
  const memory = requireMemoryById(store, id);
  const ids = memory.links.flatMap(({ kind, target }) => (kind === 'memory' ? [target] : []));
  const titles = findTitles(db, ids);
  return {
    memory,
    links: memory.links.map((link) => {
      const title = linkTitle(link, titles);
      return title === undefined ? link : { ...link, title };
    }),
    linkedFrom: linksTo(db, memory.id, MAX_INCOMING),
    supersedes: replacedBy(db, memory.id),
    history: recentHistory(db, memory.id, MAX_HISTORY),
  };
}

function linkTitle({ kind, target }: MemoryLink, titles: ReadonlyMap<string, string>): string | undefined {
  if (kind === 'memory') return titles.get(target);
  return kind === 'pattern' ? findPattern(loadCatalog(), target)?.title : undefined;
}

/** A known issue of a module, with the memory that states it. */
interface KnownIssue {
  issue: string;
  state: string;
  from: string;
}

/** What the memories linked to a module record about it. */
export interface ModuleHealth {
  module: string;
  knownIssues: KnownIssue[];
  /** The newest value of each metric. */
  metrics: Record<string, unknown>;
  lastChecked?: string;
  memories: MemoryRecord[];
  total: number;
  warnings: string[];
}

/**
 * Collects the memories linked to a module, newest first, and the latest state of each issue and metric. `path` may
 * be the module's path, its last segments or a parent folder. Throws a `UserError` if no memory is linked to it.
 */
export async function moduleHealth(path: string, nowMs = Date.now()): Promise<ModuleHealth> {
  const module = modulePath(path);
  const found = await readMemory(({ db }) => {
    const seqs = findLatest(db, { module, nowMs });
    return { memories: findBySeq(db, seqs.slice(0, MAX_SESSIONS)), total: seqs.length };
  });
  if (found === undefined || found.value.total === 0) {
    throw new UserError(
      `No memory is linked to the module "${module.slice(0, 100)}". Pass the stored path or its last segments (plan-sync.ts); memory_stats lists the modules. To link a memory to a module, add the path to "links", or store JSON content with a "module" field.`,
    );
  }
  const { memories, total } = found.value;
  const issues = new Map<string, KnownIssue>();
  const metrics: Record<string, unknown> = {};
  let lastChecked: string | undefined;
  for (const memory of memories) {
    const content: unknown = memory.is_json ? JSON.parse(memory.content) : undefined;
    if (!isObject(content)) continue;
    lastChecked ??= typeof content.lastChecked === 'string' ? content.lastChecked : undefined;
    if (isObject(content.knownIssues)) {
      for (const [issue, state] of Object.entries(content.knownIssues))
        issues.getOrInsert(issue, { issue, state: String(state), from: memory.id });
    }
    if (isObject(content.healthMetrics))
      for (const [name, value] of Object.entries(content.healthMetrics)) metrics[name] ??= value;
  }
  return {
    module,
    knownIssues: [...issues.values()],
    metrics,
    ...(lastChecked !== undefined && { lastChecked }),
    memories,
    total,
    warnings: found.warnings,
  };
}

/** Looks up a memory. Throws a `UserError` if it does not exist. */
export function requireMemoryById({ db }: Store, id: string): MemoryRecord {
  const memory = findMemory(db, id.trim());
  if (memory === undefined) throw unknownMemory(id);
  return memory;
}

export function unknownMemory(id: string): UserError {
  const form = /^mem-[0-9a-f]{12}$/.test(id.trim())
    ? 'it may have been deleted'
    : 'ids look like mem-0123456789ab';
  return new UserError(`There is no memory "${id.slice(0, 60)}" (${form}); use memory_search to find ids`);
}

/** The newest memories whose id or title contains `text`, ignoring case. Empty if there is no database yet. */
export async function listTitles(text: string, limit: number): Promise<{ id: string; title: string }[]> {
  const found = await readMemory(({ db }) => findTitled(db, text, limit), true);
  return found?.value ?? [];
}
