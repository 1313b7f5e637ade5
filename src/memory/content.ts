/**
 * Handles the content of a *memory*, a stored note from an investigation: masks secrets before it is stored, infers
 * fields from JSON content, builds the text for the search index, and extracts the cause and the fix.
 */

import { isObject, membersOf, parseJson } from '#common/json';
import { cleanText } from '#common/safety/clean-text';
import { maskFields, maskSecrets } from '#common/safety/mask-secrets';
import { REDACTED } from '#common/safety/secrets/redaction';
import { truncateText } from '#common/shorten';
import { UserError } from '#common/user-error';
import { loggedLinesOf } from './fingerprint-lines.ts';
import { identifierParts } from './search/words.ts';
import type { MemoryOutcome, MemoryType, NewRecord } from './store/record.ts';
import type { IndexedText } from './store/search-index.ts';

/** Cleans text and masks secrets for storage. Masks the whole text (for multi-line keys) and then each line. */
export function safeText(text: string): string {
  return maskSecrets(cleanText(text)).split('\n').map(maskSecrets).join('\n').trim();
}

/** Like `safeText`, collapsed to one line. */
export function safeLine(text: string): string {
  return safeText(text.replace(/\s+/g, ' '));
}

/** A JSON value with every string made safe, and the values of keys that name a secret masked. */
export function safeJson(value: unknown): unknown {
  return safeStrings(maskFields({ value }).value);
}

/** A JSON value with every string made safe. */
export function safeStrings(value: unknown): unknown {
  if (typeof value === 'string') return safeText(value);
  if (Array.isArray(value)) return value.map(safeStrings);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, member]) => [
      safeLine(key),
      typeof member === 'string' ? safeMember(key, member) : safeStrings(member),
    ]),
  );
}

/** Whether a value is a secret can depend on its key, so the pair is masked as JSON text. */
function safeMember(key: string, value: string): string {
  const safe = safeText(value);
  const pair = JSON.stringify({ [key]: safe });
  const masked = maskSecrets(pair);
  if (masked === pair) return safe;
  const [member] = Object.values(membersOf(parseJson(masked)));
  return typeof member === 'string' ? member : REDACTED;
}

/** Logs belong in files that a memory refers to, not in its content. */
const MAX_CONTENT_CHARS = 100_000;

/** Content as stored, with the fields inferred from it if it is a JSON object. */
export interface MemoryContent {
  text: string;
  isJson: boolean;
  /** Path of the module it is about. */
  module?: string;
  /** Inferred from the object's keys. */
  type?: MemoryType;
  outcome?: MemoryOutcome;
  title?: string;
}

/**
 * Parses `content`: text, a JSON object, or the text of a JSON object. Recognizes the keys that SKILL.md describes:
 * `module` links to a module, `knownIssues` or `healthMetrics` makes it semantic, and `sessionId` makes it episodic
 * and, with a `resolution`, resolved. Throws a `UserError` if it is empty or too long.
 */
export function readContent(given: unknown): MemoryContent {
  const value = typeof given === 'string' ? parsedObject(given) : given;
  const content = isObject(value) ? jsonContent(value) : textContent(given);
  if (content.text.length > MAX_CONTENT_CHARS) {
    throw new UserError(
      `"content" has ${content.text.length} characters; at most ${MAX_CONTENT_CHARS} are allowed. Summarize the session, and pass the key log lines as "evidence" and files as "links".`,
    );
  }
  return content;
}

function textContent(given: unknown): MemoryContent {
  if (typeof given !== 'string') throw new UserError('"content" must be text or a JSON object');
  // Masking megabytes of text is slow, and such content is rejected anyway.
  const text = given.length > MAX_CONTENT_CHARS * 2 ? given : safeText(given);
  if (text === '') throw new UserError('"content" is empty; expected what was learned, in a few sentences');
  return { text, isJson: false };
}

function jsonContent(given: Record<string, unknown>): MemoryContent {
  if (JSON.stringify(given).length > MAX_CONTENT_CHARS * 2)
    return { text: JSON.stringify(given), isJson: true };
  const value = safeJson(given);
  if (!isObject(value) || Object.keys(value).length === 0)
    throw new UserError('"content" is an empty object; expected what was learned');
  const content: MemoryContent = { text: JSON.stringify(value), isJson: true };
  const module = nonBlank(value.module);
  if (module !== undefined) content.module = module;
  if ('sessionId' in value) content.type = 'episodic';
  else if ('knownIssues' in value || 'healthMetrics' in value) content.type = 'semantic';
  if (content.type === 'episodic' && nonBlank(value.resolution) !== undefined) content.outcome = 'resolved';
  const title =
    nonBlank(value.title) ??
    nonBlank(value.issue) ??
    nonBlank(value.summary) ??
    (content.type === 'semantic' && module !== undefined ? `Health of ${module}` : undefined);
  if (title !== undefined) content.title = title;
  return content;
}

/** The searchable text of content. For JSON, these are its keys and values without punctuation. */
export function contentWords(text: string, isJson: boolean): string {
  if (!isJson) return text;
  const words: string[] = [];
  const visit = (value: unknown): void => {
    if (Array.isArray(value)) value.forEach(visit);
    else if (isObject(value)) {
      for (const [key, member] of Object.entries(value)) {
        words.push(key);
        visit(member);
      }
    } else if (value !== null) words.push(String(value));
  };
  visit(JSON.parse(text));
  return words.join(' \n');
}

function parsedObject(text: string): unknown {
  return text.trimStart().startsWith('{') ? parseJson(text) : undefined;
}

function nonBlank(value: unknown): string | undefined {
  return typeof value === 'string' && value.trim() !== '' ? value.trim() : undefined;
}

/** Only this prefix of the content is searchable. */
const MAX_INDEXED_CHARS = 20_000;

/** The indexed text of a memory, including its system, project, links, ruled-out explanations, faults and evidence. The errors of its analysis count as symptoms. */
export function indexText(record: NewRecord): IndexedText {
  const { title, tags, links, system, project } = record;
  const content = [
    contentWords(record.content, record.is_json).slice(0, MAX_INDEXED_CHARS),
    ...record.ruled_out,
    ...record.expected,
    ...record.fault.map(({ on, at = '' }) => on ?? at),
    ...record.evidence.map(({ file, text }) => `${text ?? ''} ${file}`),
  ].join('\n');
  const symptoms = [...record.symptoms, ...loggedLinesOf(record.fingerprint)].join('\n');
  const targets = links.flatMap(({ kind, target }) =>
    kind === 'pattern' || kind === 'module' ? [target] : [],
  );
  return {
    title,
    symptoms,
    content,
    tags: [...tags, system ?? '', project ?? '', ...targets].join(' ').trim(),
    parts: identifierParts(`${title} ${symptoms} ${content}`).join(' '),
  };
}

const MAX_LESSON_CHARS = 200;
const CAUSE = /^(?:the )?(?:root[ _-]?)?cause\b|\bcaused by\b/i;
const FIX =
  /^(?:the )?(?:fix|resolution|solution|mitigation|workaround|remedy)\b|\b(?:fixed|resolved|solved|mitigated) (?:it )?by\b/i;
const LABEL = /^[\w -]{1,20}: /;

/** The cause and the fix that a memory names: under a key, after a label or in a sentence. Else its first words. */
export function lessonOf({ content, is_json, type }: NewRecord): {
  cause?: string;
  fix?: string;
  snippet?: string;
} {
  const value = is_json ? parseJson(content) : undefined;
  const parts = isObject(value)
    ? Object.entries(value).map(([key, member]) => `${key}: ${contentWords(JSON.stringify(member), true)}`)
    : content
        .slice(0, MAX_INDEXED_CHARS)
        .replace(/[*#]/g, '')
        .split(/\n|(?<=[.!?;])\s/)
        .map((part) => part.replace(/^\s*(?:- )?/, ''))
        .filter((part) => part !== '');
  const shorten = (text: string): string => truncateText(text.replace(/\s+/g, ' ').trim(), MAX_LESSON_CHARS);
  const find = (wanted: RegExp): string | undefined => {
    const at = parts.findIndex((part) => wanted.test(part));
    if (at < 0) return undefined;
    // A statement goes on up to the next label. A heading is followed by its text.
    const [first = '', ...later] = parts.slice(at);
    const end = later.findIndex((part) => LABEL.test(part) || CAUSE.test(part) || FIX.test(part));
    const text = first.replace(wanted, '').length <= 1 ? '' : first.replace(LABEL, '');
    return shorten([text, ...later.slice(0, end < 0 ? undefined : end)].join(' ')) || undefined;
  };
  const start = shorten(contentWords(content, is_json).slice(0, 2 * MAX_LESSON_CHARS));
  const [cause, fix = type === 'procedural' ? start : undefined] = [find(CAUSE), find(FIX)];
  return { ...(cause && { cause }), ...(fix ? { fix } : !cause && { snippet: start }) };
}
