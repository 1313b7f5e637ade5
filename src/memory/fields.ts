import { randomBytes } from 'node:crypto';
import { findPattern } from '../catalog/patterns/catalog.ts';
import { loadCatalog } from '../catalog/patterns/load-catalog.ts';
import { truncateText } from '../common/shorten.ts';
import { UserError } from '../common/user-error.ts';
import { constantWords } from '../logs/templates/fingerprint.ts';
import { parseTime } from '../logs/times/parse-time.ts';
import type { CreateArguments, UpdateArguments } from './arguments.ts';
import { readContent, safeLine, safeText } from './content.ts';
import {
  type EvidenceLine,
  type Link,
  type MemoryRecord,
  type NewRecord,
  OUTCOMES,
  type Outcome,
  type Status,
} from './store/record.ts';

/** Default lifetime of a working memory. */
const WORKING_MS = 24 * 3_600_000;
const MAX_TITLE_CHARS = 120;
const MAX_PHRASE_CHARS = 300;
const MAX_TAG_CHARS = 60;
const MAX_TAGS = 30;
const MAX_PHRASES = 20;
const MAX_LINKS = 50;
const MAX_EVIDENCE = 50;
const MAX_EXPECTED = 50;
/** The relation of a link to a pattern of a project. */
export const PROJECT_PATTERN = 'project-pattern';
export const ANALYSIS_ID = /^an-[0-9a-f]{4,32}$/;

/** The caller's fields that create and update share. */
type MemoryFields = Pick<UpdateArguments, keyof CreateArguments & keyof UpdateArguments>;

/** The times among the fields, in ms since the epoch. */
export interface MemoryTimes {
  startedMs: number | undefined;
  endedMs: number | undefined;
  expiresMs: number | undefined;
}

/** Throws a `UserError` for a malformed time, or both of `expires_at` and `ttl_hours`. */
export function readTimes(fields: MemoryFields, nowMs: number): MemoryTimes {
  const { expires_at, ttl_hours } = fields;
  if (expires_at !== undefined && ttl_hours !== undefined)
    throw new UserError('give either "expires_at" or "ttl_hours"; only one of the two is allowed');
  const time = (name: 'started_at' | 'ended_at' | 'expires_at'): number | undefined =>
    fields[name] === undefined ? undefined : Math.floor(parseTime(fields[name], name, 'start'));
  return {
    startedMs: time('started_at'),
    endedMs: time('ended_at'),
    expiresMs: ttl_hours === undefined ? time('expires_at') : nowMs + Math.ceil(ttl_hours * 3_600_000),
  };
}

/** Builds a new record: cleans and masks the fields and fills in defaults. Throws a `UserError` for invalid ones. */
export function draftMemory(fields: MemoryFields, nowMs: number): NewRecord {
  const times = readTimes(fields, nowMs);
  const content = readContent(fields.content);
  const type = fields.type ?? content.type ?? 'episodic';
  const tags = readTags(fields.tags ?? []);
  const outcome = fields.outcome ?? OUTCOMES.find((word) => tags.includes(word)) ?? content.outcome;
  const links = (fields.links ?? []).map(readLink);
  if (content.module !== undefined)
    links.push({ rel: 'module', kind: 'module', target: modulePath(content.module) });
  const evidence = readEvidence(fields.evidence ?? []);
  const endedMs =
    times.endedMs ?? (times.startedMs !== undefined && endsIncident(outcome) ? nowMs : undefined);
  checkSpan(times.startedMs, endedMs);
  return {
    id: newMemoryId(),
    type,
    title: readTitle(fields.title ?? content.title ?? content.text),
    content: content.text,
    is_json: content.isJson,
    importance: fields.importance ?? 0.5,
    status: fields.status ?? inferStatus({ outcome, evidence }),
    outcome,
    project: readWord(fields.project),
    system: readWord(fields.system),
    symptoms: readPhrases(fields.symptoms ?? []),
    ruled_out: readPhrases(fields.ruled_out ?? []),
    evidence,
    created_ms: nowMs,
    updated_ms: nowMs,
    started_ms: times.startedMs,
    ended_ms: endedMs,
    expires_ms: readExpiry(times.expiresMs, nowMs) ?? (type === 'working' ? nowMs + WORKING_MS : undefined),
    superseded_by: undefined,
    helped: 0,
    misled: 0,
    expected: readExpected(fields.expected ?? []),
    fingerprint: undefined,
    baseline: undefined,
    tags,
    links: distinctLinks(links),
  };
}

/** 48 random bits. One in 500 stores of a million memories has a collision, and then the second insert fails. */
function newMemoryId(): string {
  return `mem-${randomBytes(6).toString('hex')}`;
}

export function endsIncident(outcome: Outcome | undefined): boolean {
  return outcome === 'resolved' || outcome === 'mitigated';
}

/** The expiry time of a memory whose type changes to working. */
export function workingExpiry(nowMs: number): number {
  return nowMs + WORKING_MS;
}

/** The first sentence of the first line, truncated to the title limit. */
export function readTitle(text: string): string {
  const [line = ''] = text.trim().split('\n');
  const [sentence = ''] = line.split(/(?<=[.!?])\s/);
  const title = truncateText(safeLine(sentence), MAX_TITLE_CHARS);
  if (title === '') throw new UserError('"title" is empty; omit it to derive the title from the content');
  return title;
}

/** Lowercases, deduplicates and sorts tags. Commas separate tags within a string. */
export function readTags(given: readonly string[]): string[] {
  const tags = given
    .flatMap((tag) => tag.split(','))
    .map((tag) => truncateText(safeLine(tag).toLowerCase(), MAX_TAG_CHARS));
  return distinct(tags, 'tags', MAX_TAGS).sort();
}

/** Short phrases, one line each. */
export function readPhrases(given: readonly string[]): string[] {
  return distinct(
    given.map((phrase) => truncateText(safeLine(phrase), MAX_PHRASE_CHARS)),
    'symptoms and ruled_out',
    MAX_PHRASES,
  );
}

/** Harmless log messages. Throws a `UserError` for one that would fit almost any line. */
export function readExpected(given: readonly string[]): string[] {
  const lines = given.map((line) => safeLine(line).slice(0, MAX_PHRASE_CHARS).replace(/…$/, ''));
  const vague = lines.find((line) => constantWords(line).length < 2 && !/\p{Lo}{4}|\p{L}{12}/u.test(line));
  if (vague !== undefined)
    throw new UserError(
      `"expected": "${vague.slice(0, 60)}" would fit too many lines, since numbers and ids are ignored. Give the message as it is logged, with at least two words.`,
    );
  return distinct(lines, 'expected', MAX_EXPECTED);
}

export function readWord(given: string | undefined): string | undefined {
  const word = given === undefined ? '' : truncateText(safeLine(given), MAX_TITLE_CHARS);
  return word === '' ? undefined : word;
}

export function readEvidence(given: NonNullable<MemoryFields['evidence']>): EvidenceLine[] {
  if (given.length > MAX_EVIDENCE)
    throw new UserError(
      `"evidence" has ${given.length} lines; at most ${MAX_EVIDENCE} are allowed. Keep the most relevant ones.`,
    );
  return given.map(({ file, line, text }) => ({
    file: safeLine(file),
    ...(line !== undefined && { line }),
    ...(text !== undefined && text.trim() !== '' && { text: truncateText(safeText(text), MAX_PHRASE_CHARS) }),
  }));
}

/** Links without repeats. */
export function distinctLinks(links: readonly Link[]): Link[] {
  const found = new Map(links.map((link) => [`${link.rel}\0${link.kind}\0${link.target}`, link]));
  if (found.size > MAX_LINKS)
    throw new UserError(`"links" has ${found.size} entries; at most ${MAX_LINKS} are allowed`);
  return [...found.values()];
}

export function readExpiry(expiresMs: number | undefined, nowMs: number): number | undefined {
  if (expiresMs !== undefined && expiresMs <= nowMs)
    throw new UserError(
      `"expires_at" is in the past (${new Date(expiresMs).toISOString()}); expected a later time, or ttl_hours`,
    );
  return expiresMs;
}

export function checkSpan(startedMs: number | undefined, endedMs: number | undefined): void {
  if (startedMs !== undefined && endedMs !== undefined && endedMs < startedMs)
    throw new UserError('"ended_at" is before "started_at"; swap them');
}

function distinct(given: readonly string[], name: string, max: number): string[] {
  const found = [...new Set(given.filter((text) => text !== ''))];
  if (found.length > max)
    throw new UserError(`"${name}": ${found.length} entries; at most ${max} are allowed`);
  return found;
}

/**
 * Infers the status if the caller gives none. A wrong lead is refuted, a resolved incident with evidence is
 * confirmed, and an unresolved one is a hypothesis again. Otherwise the status is unchanged.
 */
export function inferStatus(
  { outcome, evidence }: Pick<MemoryRecord, 'outcome' | 'evidence'>,
  before: Status = 'hypothesis',
): Status {
  if (outcome === 'wrong-lead') return 'refuted';
  if (outcome === 'resolved' && evidence.length > 0) return 'confirmed';
  if (outcome === 'unresolved') return 'hypothesis';
  return before;
}

/**
 * Classifies a link target by its form: a URL, a memory id (`mem-`), an analysis id (`an-`), a pattern slug, or a
 * module path (with a slash or a file extension). Throws a `UserError` for anything else.
 */
export function readLink({ rel, to }: NonNullable<MemoryFields['links']>[number]): Link {
  const target = safeLine(to);
  const as = (kind: Link['kind'], value: string, usual: string): Link => ({
    rel: rel === undefined || rel.trim() === '' ? usual : safeLine(rel),
    kind,
    target: value,
  });
  if (/^https?:\/\//i.test(target)) return as('url', target, 'see');
  if (/^mem-[0-9a-f]{12}$/.test(target)) return as('memory', target, 'related');
  if (ANALYSIS_ID.test(target)) return as('analysis', target, 'analysis');
  const slug = target.split('/').at(-1) ?? '';
  if (findPattern(loadCatalog(), slug) && !/\.\w+$/.test(target)) return as('pattern', slug, 'pattern');
  // A project's own pattern is not in the catalog.
  if (rel === PROJECT_PATTERN && /^[\w-]{1,100}$/.test(target)) return as('pattern', target, rel);
  if (/[\\/]|\.\w{1,8}$/.test(target)) return as('module', modulePath(target), 'module');
  throw new UserError(
    `"links": "${target.slice(0, 60)}" is not a valid link target; expected the slug of a failure pattern (such as split-brain), a memory id (mem-...), an analysis id (an-...), the path of a module, or a URL`,
  );
}

/** Normalizes a module path: forward slashes, no leading `./` and no trailing slash. */
export function modulePath(path: string): string {
  return safeLine(path)
    .replaceAll('\\', '/')
    .replace(/^(?:\.\/)+/, '')
    .replace(/\/$/, '');
}
