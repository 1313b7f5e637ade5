/**
 * The files of `.dsdebug/memory`. Two branches that change different things must not change the same line, so a file
 * has no history, counter or time of change, and each feedback is an empty file whose name says all.
 */

import { lstatSync, readdirSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { isAbsolute, sep, win32 } from 'node:path';
import { append } from '../../common/collections.ts';
import { isObject } from '../../common/json.ts';
import { MIB } from '../../common/quantity.ts';
import { mapStrings } from '../../common/safety/safe-output.ts';
import { deserialize, serialize } from '../serialize.ts';
import type { HistoryEntry } from '../store/memories.ts';
import type { NewRecord } from '../store/record.ts';

const MAX_FILES = 100_000;
const MAX_FILE_BYTES = 4 * MIB;
/** For the fields that have no limit of their own, together. */
const MAX_LIST_CHARS = 100_000;

const FILE_NAME = /^(mem-[0-9a-f]{12})\.(?:json|(helped|misled)-(\d{1,14}))$/;
const CONFLICT_MARKER = /^<{7} /m;

export interface Listing {
  /** The path of each memory's file, by id. */
  files: Map<string, string>;
  feedback: Map<string, HistoryEntry[]>;
  /** JSON files with another name. */
  misnamed: string[];
}

/** Lists a folder, if there is one. Throws if it cannot be read or has too many files. */
export function listFiles(folder: string | undefined): Listing {
  const listing: Listing = { files: new Map(), feedback: new Map(), misnamed: [] };
  const names = folder === undefined ? [] : readdirSync(folder);
  if (names.length > MAX_FILES) throw new Error(`it has more than ${MAX_FILES} files`);
  for (const name of names) {
    const [, id, action, at] = FILE_NAME.exec(name) ?? [];
    if (id === undefined) {
      if (name.endsWith('.json')) listing.misnamed.push(name);
    } else if (action === undefined) listing.files.set(id, folder + sep + name);
    else append(listing.feedback, id, { action, at_ms: Number(at), details: undefined });
  }
  return listing;
}

/** Throws for a link, a device and a file that is too large. */
export function readSharedFile(path: string): string {
  const stats = lstatSync(path);
  if (!stats.isFile()) throw new Error('it is not a regular file');
  checkSize(stats.size);
  return readFileSync(path, 'utf8')
    .replace(/^\uFEFF/, '')
    .replaceAll('\r\n', '\n');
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
  const { content, fingerprint, baseline, ...lists } = data;
  if (JSON.stringify(lists).length > MAX_LIST_CHARS)
    throw new Error(`its lists have more than ${MAX_LIST_CHARS} characters`);
  const { record } = deserialize({
    ...data,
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
  const fields = Object.entries(mapStrings(data, shorten, shorten));
  return formatJson(
    Object.fromEntries(fields.filter(([, value]) => !Array.isArray(value) || value.length > 0)),
  );
}

/** A deleted memory keeps its file. Git would take a removed file and a similar new one for a rename. */
export function formatTombstone(id: string): string {
  return formatJson({ id, deleted: true });
}

/** A blank line separates the fields, because git does not merge changes to adjacent lines. */
function formatJson(data: object): string {
  return `${JSON.stringify(data, null, 2).replaceAll(',\n  "', ',\n\n  "')}\n`;
}

/** A word that starts like an absolute path. */
const PATH = /(?<![\w.~/\\-])(?:[A-Za-z]:)?[/\\][^\s"'`:,;()<>]*/g;

/**
 * Rewrites the paths of this machine: relative inside the project, the name alone for other files that the memory
 * cites, and `~` for the home folder. Other paths may be those of the system under study, and stay.
 */
function pathShortener({ evidence, links, baseline }: NewRecord, root: string): (text: string) => string {
  const modules = links.flatMap(({ kind, target }) => (kind === 'module' ? [target] : []));
  const cited = new Set([...modules, ...[...evidence, ...(baseline?.lines ?? [])].map(({ file }) => file)]);
  const outside = [...cited].filter((path) => isAbsolute(path) && !path.startsWith(root + sep));
  const replacements: (readonly [string, string])[] = [
    [root + sep, ''],
    ...outside.map((path) => [path, win32.basename(path)] as const),
    [root, '.'],
    [homedir(), '~'],
  ];
  return (text) => {
    let result = '';
    let done = 0;
    for (const { index } of text.matchAll(PATH)) {
      const found = replacements.find(([path]) => hasPathAt(text, index, path));
      if (found === undefined || index < done) continue;
      result += text.slice(done, index) + found[1];
      done = index + found[0].length;
    }
    return result + text.slice(done);
  };
}

/** `/home/al` is not at the start of `/home/alice`. */
function hasPathAt(text: string, index: number, path: string): boolean {
  const isWhole = path.endsWith(sep) || !/[\w-]/.test(text.charAt(index + path.length));
  return path.length > 1 && isWhole && text.startsWith(path, index);
}

export function hasText(path: string | undefined, text: string): boolean {
  try {
    return path !== undefined && readSharedFile(path) === text;
  } catch {
    return false;
  }
}
