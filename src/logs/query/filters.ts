import { unknownValue } from '../../common/nearest-name.ts';
import { errorMessage } from '../../common/problems.ts';
import { REDACTED } from '../../common/safety/secrets/redaction.ts';
import { UserError } from '../../common/user-error.ts';
import type { Level, LogEvent } from '../event.ts';
import { LEVELS, levelBetween } from '../formats/text/levels.ts';
import { WordFilter } from '../indexing/word-filter.ts';
import type { TimeRange } from '../times/parse-time.ts';
import type { QueryArguments } from './arguments.ts';
import type { DataProfile, FieldCatalog } from './empty-result.ts';
import { FieldCondition } from './field-conditions.ts';
import type { QueryRecord } from './record-fields.ts';
import { requiredTexts } from './required-text.ts';
import { matchTemplate } from './template-filter.ts';

/** The filters of a query. A record must pass all that are given. */
export type RecordFilters = QueryArguments & TimeRange;

/** One filter, named as messages refer to it: `"levels"`, `"where" status>=500`. */
export interface NamedTest {
  name: string;
  test: (record: QueryRecord) => boolean;
  /** Set for `since` and `until`. */
  isTime?: true;
  /** Set for a `where` entry. */
  condition?: FieldCondition;
}

/**
 * The tests of the filters given, the cheap ones first, and the compiled `text` filter.
 * @throws UserError on a malformed regular expression or condition.
 */
export async function recordTests(
  filters: RecordFilters,
  catalog: FieldCatalog,
): Promise<{ tests: NamedTest[]; search: TextSearch | undefined }> {
  const tests: NamedTest[] = [];
  const add = (name: string, test: NamedTest['test']): number => tests.push({ name: `"${name}"`, test });
  const addTime = (name: string, test: (timeMs: number) => boolean): number =>
    tests.push({
      name: `"${name}"`,
      test: ({ event }) => event.timeMs !== undefined && test(event.timeMs),
      isTime: true,
    });
  const { nodes, levels, sinceMs, untilMs, text, template, trace_id, exclude = [], where = [] } = filters;
  if (levels !== undefined) {
    const wanted = new Set<Level | undefined>(parseLevels(levels));
    add('levels', ({ event }) => wanted.has(event.level));
  }
  if (sinceMs !== undefined) addTime('since', (timeMs) => timeMs >= sinceMs);
  if (untilMs !== undefined) addTime('until', (timeMs) => timeMs <= untilMs);
  if (nodes !== undefined) {
    const is = matchName(nodes);
    add(
      'nodes',
      ({ event, node }) =>
        is(node) || is(event.node) || is(event.resource?.service) || is(event.resource?.host),
    );
  }
  if (trace_id !== undefined) {
    const matches = matchTraceId(trace_id);
    add('trace_id', ({ event }) => matches(event));
  }
  const search = text === undefined ? undefined : await textSearch(text, 'text');
  if (search !== undefined) {
    const matches = matchText(search);
    add('text', ({ event }) => matches(event));
  }
  if (template !== undefined) {
    const matches = matchTemplate(template);
    add('template', ({ event }) => matches(event));
  }
  if (exclude.length > 0) {
    const excluded = await Promise.all(exclude.map(matchExcluded));
    add('exclude', ({ event }) => !excluded.some((matches) => matches(event)));
  }
  for (const entry of new Set(where)) {
    const condition = new FieldCondition(entry);
    const test = (record: QueryRecord): boolean => {
      const value = catalog.read(record, condition.field);
      return value !== undefined && condition.test(value);
    };
    tests.push({ name: `"where" ${entry}`, test, condition });
  }
  return { tests, search };
}

/** Whether a record passes all tests. Each test that it passes is counted in the profile. */
export function passes(tests: readonly NamedTest[], record: QueryRecord, profile: DataProfile): boolean {
  for (let i = 0; i < tests.length; i++) {
    if (tests[i]?.test(record) === false) return false;
    profile.pass(i);
  }
  return true;
}

/** Parses level names. Throws a `UserError` that lists the valid ones. */
function parseLevels(names: readonly string[]): Level[] {
  const levels = new Set<Level>();
  for (const name of names.flatMap((list) => list.split(','))) {
    const level = levelBetween(name.trim(), 0, name.trim().length);
    if (level === undefined) throw new UserError(unknownValue('"levels"', name, LEVELS));
    levels.add(level);
  }
  return [...levels];
}

const MAX_KNOWN_NAMES = 10_000;

/** A test for one of some names, ignoring case. */
export function matchName(names: readonly string[]): (name: string | undefined) => boolean {
  const wanted = new Set(names.map((name) => name.toLowerCase()));
  const known = new Map<string, boolean>();
  return (name) => {
    if (name === undefined) return false;
    let isWanted = known.get(name);
    if (isWanted === undefined) {
      isWanted = wanted.has(name.toLowerCase());
      if (known.size < MAX_KNOWN_NAMES) known.set(name, isWanted);
    }
    return isWanted;
  };
}

/** Whether a record matches a filter. */
type RecordTest = (event: LogEvent) => boolean;

/** A compiled substring or regular expression. */
export interface TextSearch {
  test(line: string): boolean;
  /** Where the first match starts, or -1. */
  indexIn(line: string): number;
  /** A line that matches has all the words of one of these. */
  required: readonly string[];
  /** The size of a compiled regular expression. */
  instructions?: number;
}

const SLASHES = /^\/(.+)\/([a-z]*)$/s;

/**
 * Compiles `/regex/` with the flags i, m and s in RE2 syntax, linear in the length of the line. Anything else is a
 * substring that ignores case.
 * @param parameter names the option in the `UserError` thrown for a bad regular expression.
 */
async function textSearch(text: string, parameter: string): Promise<TextSearch> {
  const slashes = SLASHES.exec(text);
  return slashes ? regexSearch(slashes[1] ?? '', slashes[2] ?? '', parameter) : substringSearch(text);
}

/** `/api/health` has the form of a regular expression with flags, but is a path. */
function isRegex(entry: string): boolean {
  return /^[imsgu]*$/.test(SLASHES.exec(entry)?.[2] ?? '-');
}

/** Like `textSearch`, for an entry of a list. One with unknown flags is a substring. */
export async function entrySearch(entry: string, parameter: string): Promise<TextSearch> {
  return isRegex(entry) ? textSearch(entry, parameter) : substringSearch(entry);
}

/** A test for one entry of `exclude`: a template as answers show it, a substring or a `/regex/`. */
async function matchExcluded(entry: string): Promise<RecordTest> {
  if (isRegex(entry) || !(entry.includes('<*>') || entry.includes(REDACTED) || entry.endsWith('…')))
    return matchText(await entrySearch(entry, 'exclude'));
  return matchTemplate(entry);
}

/** A test for a trace id anywhere in a record, ignoring case, with or without its dashes. */
function matchTraceId(traceId: string): RecordTest {
  const wanted = traceId.trim().toLowerCase();
  const plain = wanted.replaceAll('-', '');
  const test = (line: string): boolean => {
    const lower = line.toLowerCase();
    return lower.includes(wanted) || (plain !== wanted && lower.includes(plain));
  };
  return matchText({ test, required: [wanted.replaceAll('-', ' ')] });
}

/** A test of whether the message or any line of a record matches. */
export function matchText({ test, required }: Pick<TextSearch, 'test' | 'required'>): RecordTest {
  const filter = new WordFilter(required);
  return (event) => {
    if (!filter.mayMatch(event)) return false;
    if (test(event.raw) || (event.message !== event.raw && test(event.message))) return true;
    // An indented record has its attributes on other lines than its message.
    if (
      /^\s{1,64}"/.test(event.raw) &&
      event.envelope &&
      test(JSON.stringify([event.fields, event.envelope]))
    )
      return true;
    return event.rest?.some(test) ?? false;
  };
}

function substringSearch(text: string): TextSearch {
  const wanted = text.toLowerCase();
  const indexIn = (line: string): number => line.toLowerCase().indexOf(wanted);
  return { test: (line) => indexIn(line) >= 0, indexIn, required: [text] };
}

async function regexSearch(source: string, flagText: string, parameter: string): Promise<TextSearch> {
  const { RE2JS } = await import('re2js');
  const known: Record<string, number> = {
    i: RE2JS.CASE_INSENSITIVE,
    m: RE2JS.MULTILINE,
    s: RE2JS.DOTALL,
    g: 0,
    u: 0,
  };
  let flags = 0;
  for (const flag of flagText) {
    const bit = known[flag];
    if (bit === undefined)
      throw new UserError(`"${parameter}": unknown regular expression flag "${flag}"; use i, m or s`);
    flags |= bit;
  }
  try {
    const regex = RE2JS.compile(source, flags);
    return {
      required: requiredTexts(source),
      instructions: regex.programSize(),
      test: (line) => regex.test(line),
      indexIn(line) {
        const matcher = regex.matcher(line);
        return matcher.find() ? matcher.start() : -1;
      },
    };
  } catch (error) {
    throw new UserError(
      `"${parameter}" is not a valid RE2 regular expression: ${errorMessage(error)}. ` +
        'RE2 does not support lookaround or backreferences. Remove the slashes to search for the literal text.',
    );
  }
}
