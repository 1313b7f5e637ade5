/**
 * Parses one of a project's own *patterns*: a YAML file in `.dsdebug/patterns` that names a failure. Each *entry*
 * of its `match` list is a text or a `/regex/` that shows the failure in a log.
 */

import * as z from 'zod';
import { errorMessage } from '#common/errors';
import { sanitizeLine } from '#common/safety/safe-output';
import { REDACTED } from '#common/safety/secrets/redaction';
import { entrySearch, type TextSearch } from '#formats/logs/text-search';
import { CATEGORIES } from '../patterns/categories.ts';
import { readYaml } from '../patterns/read-yaml.ts';
import { patternName } from '../patterns/signal-schema.ts';

/** A pattern from `.dsdebug/patterns`. Its title and advice are untrusted text. */
export interface ProjectPattern extends Omit<z.infer<typeof projectFile>, 'match'> {
  /** The path of the pattern's file, starting with `.dsdebug`. */
  readonly file: string;
  readonly match: readonly string[];
  /** A sentence for each entry that will hardly ever match. */
  readonly doubts: readonly string[];
  /** Finds any entry of `match`. */
  readonly search: Pick<TextSearch, 'test' | 'required'>;
}

const text = (maxChars: number): z.ZodString =>
  z.string().trim().min(1, 'must not be empty').max(maxChars, `must have at most ${maxChars} characters`);
const entries = z
  .array(text(200))
  .min(1, 'needs a text or a /regex/')
  .max(20, 'must have at most 20 entries');

const projectFile = z.strictObject({
  id: text(60).pipe(patternName),
  title: text(150).transform(sanitizeLine),
  match: z.preprocess((value) => (typeof value === 'string' ? [value] : value), entries),
  advice: text(500).transform(sanitizeLine).optional(),
  category: z.enum(CATEGORIES).default('node'),
  severity: z.enum(['critical', 'high', 'medium', 'low']).default('high'),
});

const FORM =
  'A pattern has id, title and match (a list of quoted texts), and may have advice, category and severity';
/** These two lines have no word in common, so an entry that matches both identifies nothing. */
const UNRELATED_LINES = [
  '2024-01-15 10:30:45 INFO server is ready',
  'The quick brown fox jumps: 7 lazy dogs',
];
/**
 * The limit on the size of a compiled regular expression. Matching time grows with that size, which `{n}`
 * multiplies.
 */
const MAX_INSTRUCTIONS = 1_000;

/** The pattern in a file, or else a sentence on what is wrong with it. */
export async function parsePattern(file: string, yaml: string): Promise<ProjectPattern | string> {
  const problems: string[] = [];
  const content = readYaml(projectFile, file, yaml, problems, { maxAliases: 0 });
  if (content === undefined) return `${problems.slice(0, 3).join('; ')}. ${FORM}.`;
  const searches: TextSearch[] = [];
  const doubts: string[] = [];
  for (const [i, entry] of content.match.entries()) {
    const key = `match[${i}]`;
    const search = await entrySearch(entry, key).catch(errorMessage);
    if (typeof search === 'string') return `${file}: ${search}`;
    if ((search.instructions ?? 0) > MAX_INSTRUCTIONS)
      return `${file}: ${key}: the regular expression is too large. Use + or * instead of large counts.`;
    if (search.test('') || UNRELATED_LINES.every(search.test))
      return `${file}: ${key}: matches nearly every line. Use words that only this failure logs.`;
    const doubt = whyUnlikely(entry, search);
    if (doubt !== undefined) doubts.push(`${file}: ${key} ${doubt}.`);
    searches.push(search);
  }
  const test = (line: string): boolean => searches.some((search) => search.test(line));
  return {
    ...content,
    file,
    doubts,
    search: { test, required: searches.flatMap(({ required }) => required) },
  };
}

const REGEX_SYNTAX = /\\[dwsb.]|\.[*+]|\[(?:a-z|A-Z|0-9|\^)|\(\?|^\^|\w\$$|\w\|\w/;

function whyUnlikely(entry: string, { instructions }: TextSearch): string | undefined {
  if (entry.includes('\n') || (instructions !== undefined && /(?<![\\^])\\n/.test(entry)))
    return 'has a line break, but lines are matched one by one';
  if (entry.includes('<*>') || entry.includes(REDACTED))
    return 'has a placeholder of an answer, which no log has. Use a /regex/ with .*';
  if (instructions === undefined)
    return REGEX_SYNTAX.test(entry)
      ? 'is searched as plain text. Put a regular expression between slashes'
      : undefined;
  return /\w\^|(?<!\\)\$[\w ]/.test(entry.replace(/\[[^\]]{0,200}\]/g, ''))
    ? 'has ^ or $ inside the text. Escape it with a backslash'
    : undefined;
}

/** The pattern's advice, marked as the project's own text. Empty if the pattern has no advice. */
export function adviceOf({ advice }: ProjectPattern): string[] {
  return advice === undefined ? [] : [`the project's pattern file says: "${advice}"`];
}
