/**
 * Reads and formats the files of `.dsdebug/memory`, through which *memories* (stored notes from investigations) are
 * shared in git. The format avoids merge conflicts: a file has no history, counter or time of change, and each piece of
 * feedback is an empty file whose name holds its data.
 *
 * A *tombstone* is the file of a deleted memory. A memory's *claim* is the text that a refutation applies to.
 */

import { lstatSync, readdirSync, readFileSync } from 'node:fs';
import { sep } from 'node:path';
import { isObject } from '#common/json';
import { MIB } from '#common/quantity';
import { mapStrings } from '#common/safety/safe-output';
import { deserialize, serialize } from '../serialize.ts';
import type { HistoryEntry } from '../store/memories.ts';
import { CLAIM, isRefuted, type NewRecord } from '../store/record.ts';
import { pathShortener } from '../store/shorten-paths.ts';
import { digest } from './checkout.ts';

const MAX_FILES = 100_000;
const MAX_FILE_BYTES = 4 * MIB;
/** The limit on the total size of all fields other than the content, the fingerprint and the baseline. */
const MAX_LIST_CHARS = 100_000;

const FILE_NAME = /^(mem-[0-9a-f]{12})\.(?:json|(helped|misled)-(\d{1,14}))$/;
const CONFLICT_MARKER = /^<{7} /m;

export interface SharedListing {
  /** The path of each memory's file, by id. */
  files: Map<string, string>;
  feedback: Map<string, HistoryEntry[]>;
  /** JSON files with another name. */
  misnamed: string[];
}

/** Lists a folder, if there is one. Throws if it cannot be read or has too many files. */
export function listFiles(folder: string | undefined): SharedListing {
  const listing: SharedListing = { files: new Map(), feedback: new Map(), misnamed: [] };
  const names = folder === undefined ? [] : readdirSync(folder);
  if (names.length > MAX_FILES) throw new Error(`it has more than ${MAX_FILES} files`);
  for (const name of names) {
    const [, id, action, at] = FILE_NAME.exec(name) ?? [];
    if (id === undefined) {
      if (name.endsWith('.json')) listing.misnamed.push(name);
    } else if (action === undefined) listing.files.set(id, folder + sep + name);
    else listing.feedback.getOrInsert(id, []).push({ action, at_ms: Number(at), details: undefined });
  }
  return listing;
}

/** Throws for a link, a device and a file that is too large. */
export function readSharedFile(path: string): string {
  const stats = lstatSync(path);
  if (!stats.isFile()) throw new Error('it is not a regular file');
  checkSize(stats.size);
  return new TextDecoder().decode(readFileSync(path)).replaceAll('\r\n', '\n');
}

function checkSize(bytes: number): void {
  if (bytes > MAX_FILE_BYTES) throw new Error(`it is larger than ${MAX_FILE_BYTES / MIB} MiB`);
}

/** The memory in a file, cleaned and masked; undefined for a tombstone. Throws if it is invalid. */
export function parseSharedFile(text: string, id: string): NewRecord | undefined {
  checkSize(Buffer.byteLength(text));
  if (CONFLICT_MARKER.test(text)) throw new Error('it has an unresolved merge conflict');
  const data: unknown = JSON.parse(text);
  if (!isObject(data) || data.id !== id) throw new Error(`expected a JSON object with the id ${id}`);
  if (data.deleted === true) return undefined;
  const { refuted_text: judged, ...fields } = data;
  if (judged !== undefined && isRefuted(data) && judged !== claimDigest(data)) {
    throw new Error(
      'it has a conflict: its text changed while somebody refuted it. Correct "status" and "outcome", and remove "refuted_text"',
    );
  }
  const { content, fingerprint, baseline, ...lists } = fields;
  if (JSON.stringify(lists).length > MAX_LIST_CHARS)
    throw new Error(`its lists have more than ${MAX_LIST_CHARS} characters`);
  const { record } = deserialize({
    ...fields,
    content: Array.isArray(content) ? content.join('\n') : content,
    updated_at: data.created_at,
  });
  if (record.type === 'working') throw new Error('a working memory cannot be shared');
  return { ...record, helped: 0, misled: 0 };
}

/** The text of a memory's file. References to private memories are left out, and text is a list of lines. */
export function formatSharedFile(
  record: NewRecord,
  root: string,
  isPrivate: (id: string) => boolean,
): string {
  const shorten = pathShortener(record, root);
  const links = record.links
    .filter(({ kind, target }) => kind !== 'memory' || !isPrivate(target))
    .map((link) => ({ ...link, target: shorten(link.target) }));
  const all = serialize({ record: { ...record, links }, history: [] });
  const { updated_at, helped, misled, history, ...data } = all;
  if (data.superseded_by !== undefined && isPrivate(data.superseded_by)) data.superseded_by = undefined;
  if (!record.is_json && record.content.includes('\n')) data.content = record.content.split('\n');
  // In a fault, `/app/login` is the text of a message, even if the project's folder is `/app`.
  const fields = Object.entries({ ...mapStrings(data, shorten, shorten), fault: data.fault });
  // Git would silently merge a refutation with a new text, since they are on different lines. This hash of the refuted
  // text reveals that.
  if (isRefuted(data)) fields.push(['refuted_text', claimDigest(Object.fromEntries(fields))]);
  return formatJson(
    Object.fromEntries(fields.filter(([, value]) => !Array.isArray(value) || value.length > 0)),
  );
}

function claimDigest(file: Record<string, unknown>): string {
  return digest(JSON.stringify(CLAIM.map((name) => file[name])));
}

/** A deleted memory keeps its file. Git would take a removed file and a similar new one for a rename. */
export function formatTombstone(id: string): string {
  return formatJson({ id, deleted: true });
}

/** A blank line separates the fields, because git does not merge changes to adjacent lines. */
function formatJson(data: object): string {
  return `${JSON.stringify(data, null, 2).replaceAll(',\n  "', ',\n\n  "')}\n`;
}

export function hasText(path: string | undefined, text: string): boolean {
  try {
    return path !== undefined && readSharedFile(path) === text;
  } catch {
    return false;
  }
}
