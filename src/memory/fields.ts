/**
 * Validates, masks and limits the fields of a *memory*, a stored note from an investigation. The limits keep a memory
 * small enough to fit in an answer. A *fault* is an injected disturbance that reproduces the bug.
 */

import { findPattern } from '#catalog/patterns/catalog';
import { loadCatalog } from '#catalog/patterns/load-catalog';
import { cleanText } from '#common/safety/clean-text';
import { maskSecrets } from '#common/safety/mask-secrets';
import { truncateText } from '#common/shorten';
import { UserError } from '#common/user-error';
import type { Fault } from '#experiments/faults/actions';
import { constantWords } from '#formats/logs/templates/fingerprint';
import type { CreateArguments, UpdateArguments } from './arguments.ts';
import { safeLine, safeText } from './content.ts';
import type { MemoryEvidence, MemoryLink } from './store/record.ts';

const MAX_TITLE_CHARS = 120;
const MAX_PHRASE_CHARS = 300;
const MAX_TAG_CHARS = 60;
const MAX_TAGS = 30;
const MAX_PHRASES = 20;
const MAX_LINKS = 50;
const MAX_EVIDENCE = 50;
const MAX_EXPECTED = 50;
const MAX_FAULTS = 10;
/** The relation of a link to a pattern of a project. */
export const PROJECT_PATTERN = 'project-pattern';
export const ANALYSIS_ID = /^an-[0-9a-f]{4,32}$/;

/** The caller's fields that create and update share. */
export type MemoryFields = Pick<UpdateArguments, keyof CreateArguments & keyof UpdateArguments>;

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

/**
 * Reads the log messages that are marked as harmless. Throws a `UserError` for one that would match almost any line. A
 * message needs two fixed words, a word of 12 letters, or 4 letters of a script such as Chinese.
 */
export function readExpected(given: readonly string[]): string[] {
  const lines = given.map((line) => safeLine(line).slice(0, MAX_PHRASE_CHARS).replace(/…$/, ''));
  const vague = lines.find((line) => constantWords(line).length < 2 && !/\p{Lo}{4}|\p{L}{12}/u.test(line));
  if (vague !== undefined)
    throw new UserError(
      `"expected": "${vague.slice(0, 60)}" would fit too many lines, since numbers and ids are ignored. Give the message as it is logged, with at least two words.`,
    );
  return distinct(lines, 'expected', MAX_EXPECTED);
}

/** Faults with their texts masked. Throws a `UserError` for a long text, because a shortened one is another fault. */
export function readFaults(given: readonly Fault[]): Fault[] {
  if (given.length > MAX_FAULTS)
    throw new UserError(`"fault": ${given.length} entries; at most ${MAX_FAULTS} are allowed`);
  return given.map((fault) => readFaultTexts(fault));
}

/** Masks the texts of a fault, and of nested objects such as its `until`. */
function readFaultTexts<Mapping extends object>(mapping: Mapping): Mapping {
  const read = (key: string, value: unknown): unknown => {
    if (typeof value === 'object' && value !== null) return readFaultTexts(value);
    if (typeof value !== 'string') return value;
    // Not trimmed: "SET job:1 " does not match job:10.
    const masked = maskSecrets(cleanText(value));
    if (masked === '' || masked.length > MAX_PHRASE_CHARS)
      throw new UserError(
        `"fault": "${key}" has ${masked.length} visible characters; expected 1 to ${MAX_PHRASE_CHARS}. Give a short text that identifies it.`,
      );
    return masked;
  };
  return {
    ...mapping,
    ...Object.fromEntries(Object.entries(mapping).map(([key, value]) => [key, read(key, value)])),
  };
}

export function readWord(given: string | undefined): string | undefined {
  const word = given === undefined ? '' : truncateText(safeLine(given), MAX_TITLE_CHARS);
  return word === '' ? undefined : word;
}

export function readEvidence(given: NonNullable<MemoryFields['evidence']>): MemoryEvidence[] {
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
export function distinctLinks(links: readonly MemoryLink[]): MemoryLink[] {
  const found = new Map(links.map((link) => [`${link.rel}\0${link.kind}\0${link.target}`, link]));
  if (found.size > MAX_LINKS)
    throw new UserError(`"links" has ${found.size} entries; at most ${MAX_LINKS} are allowed`);
  return [...found.values()];
}

function distinct(given: readonly string[], name: string, max: number): string[] {
  const found = [...new Set(given.filter((text) => text !== ''))];
  if (found.length > max)
    throw new UserError(`"${name}": ${found.length} entries; at most ${max} are allowed`);
  return found;
}

/**
 * Classifies a link target by its form: a URL, a memory id (`mem-`), an analysis id (`an-`), a pattern slug, or a
 * module path (with a slash or a file extension). Throws a `UserError` for anything else.
 */
export function readLink({ rel, to }: NonNullable<MemoryFields['links']>[number]): MemoryLink {
  const target = safeLine(to);
  const as = (kind: MemoryLink['kind'], value: string, usual: string): MemoryLink => ({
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
