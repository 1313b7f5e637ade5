import type { Level } from '../../logs/event.ts';
import type { DataProfile } from './explain-empty.ts';
import type { FieldCatalog } from './field-catalog.ts';
import { FieldCondition } from './field-conditions.ts';
import {
  matchExcluded,
  matchTemplate,
  matchTraceId,
  recordHas,
  type TextSearch,
  textSearch,
} from './match-text.ts';
import type { QueryRecord } from './record-fields.ts';

/** What a caller may ask of records; all that is given must hold. */
export interface RecordFilters {
  nodes?: readonly string[];
  levels?: readonly Level[];
  sinceMs?: number;
  untilMs?: number;
  text?: string;
  template?: string;
  traceId?: string;
  /** Texts, regular expressions or templates; a record that matches any is left out. */
  exclude?: readonly string[];
  /** Conditions on fields, such as `status>=500`. */
  where?: readonly string[];
}

/** One filter, named as messages refer to it: `"levels"`, `"where" status>=500`. */
export interface NamedTest {
  name: string;
  test: (record: QueryRecord) => boolean;
  /** Of a `where` entry. */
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
  const { nodes, levels, sinceMs, untilMs, text, template, traceId, exclude = [], where = [] } = filters;
  if (levels !== undefined) {
    const wanted = new Set<Level | undefined>(levels);
    add('levels', ({ event }) => wanted.has(event.level));
  }
  if (sinceMs !== undefined)
    add('since', ({ event }) => event.timeMs !== undefined && event.timeMs >= sinceMs);
  if (untilMs !== undefined)
    add('until', ({ event }) => event.timeMs !== undefined && event.timeMs <= untilMs);
  if (nodes !== undefined) {
    const wanted = new Set(nodes.map((node) => node.toLowerCase()));
    const is = (name: string | undefined): boolean => name !== undefined && wanted.has(name.toLowerCase());
    add('nodes', ({ event, node }) => is(node) || is(event.node));
  }
  if (traceId !== undefined) {
    const matches = matchTraceId(traceId);
    add('trace_id', ({ event }) => matches(event));
  }
  const search = text === undefined ? undefined : await textSearch(text, 'text');
  if (search !== undefined) add('text', ({ event }) => recordHas(event, search.test));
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

/** Whether a record passes all tests; the profile learns how far each record came. */
export function passes(tests: readonly NamedTest[], record: QueryRecord, profile: DataProfile): boolean {
  for (const { name, test } of tests) {
    if (!test(record)) return false;
    profile.pass(name);
  }
  return true;
}
