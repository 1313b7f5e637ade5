/**
 * Turns the filters of `query_logs` into tests of the table's *rows*, one for each log record. Tests that read only the
 * table's columns run before those that need a record's text. A *form* is the records that differ only in their
 * variable parts, and a *stream* is the records of one file with the same writer.
 */

import { unknownValue } from '#common/nearest-name';
import { REDACTED } from '#common/safety/secrets/redaction';
import { UserError } from '#common/user-error';
import type { Level } from '#formats/logs/event';
import { LEVELS, levelNamed } from '#formats/logs/parsers/text/levels';
import { entrySearch, isRegex, matchesRecord, type TextSearch, textSearch } from '#formats/logs/text-search';
import type { TimeRange } from '#formats/logs/times/parse-time';
import type { LoadedTable } from '#telemetry/table/load-table';
import type { TableAccess } from '#telemetry/table/table-access';
import type { QueryArguments } from './arguments.ts';
import { ByteSearch } from './byte-search.ts';
import type { FieldAccess } from './field-access.ts';
import { FieldCondition } from './field-conditions.ts';
import { maskPart } from './masked-part.ts';
import { matchTemplate } from './template-filter.ts';

type RowTest = (row: number) => boolean;

/** The filters of a query that can be checked and compiled before any file is read. */
export interface Filters extends Pick<QueryArguments, 'nodes' | 'template' | 'trace_id'> {
  levels: ReadonlySet<Level | undefined> | undefined;
  search: TextSearch | undefined;
  /** Searches, and templates as answers show them. */
  exclude: (TextSearch | string)[];
  where: Map<string, FieldCondition>;
}

/** One filter, named as messages refer to it: `"levels"`, `"where" status>=500`. */
export interface NamedTest {
  name: string;
  test: RowTest;
  /** The number of rows that passed this test and all tests before it. */
  passed: number;
  /** Set for a `where` entry. */
  condition?: FieldCondition;
}

/** @throws UserError on an unknown level, or a malformed regular expression or condition. */
export async function parseFilters(args: QueryArguments): Promise<Filters> {
  const { nodes, levels, text, template, trace_id, exclude = [], where = [] } = args;
  const isTemplate = (entry: string): boolean =>
    !isRegex(entry) && (entry.includes('<*>') || entry.includes(REDACTED) || entry.endsWith('…'));
  return {
    nodes,
    template,
    trace_id,
    levels: levels && new Set(levels.flatMap((list) => list.split(',')).map(parseLevel)),
    search: text === undefined ? undefined : await textSearch(text, 'text'),
    exclude: await Promise.all(
      exclude.map((entry) => (isTemplate(entry) ? entry : entrySearch(entry, 'exclude'))),
    ),
    where: new Map(where.map((entry) => [entry, new FieldCondition(entry)])),
  };
}

function parseLevel(name: string): Level {
  const level = levelNamed(name.trim());
  if (level === undefined) throw new UserError(unknownValue('"levels"', name, LEVELS));
  return level;
}

/** The tests of the filters that are given, the cheap ones first. */
export function rowTests(
  access: FieldAccess,
  filters: Filters,
  { sinceMs, untilMs }: TimeRange,
): NamedTest[] {
  const { levels, nodes, search, template, trace_id, exclude, where } = filters;
  const { table } = access.loaded;
  const tests: NamedTest[] = [];
  const add = (name: string, test: RowTest): number => tests.push({ name: `"${name}"`, test, passed: 0 });
  if (levels !== undefined) add('levels', (row) => levels.has(table.formOf(row).level));
  if (sinceMs !== undefined) add('since', (row) => table.timeOf(row) >= sinceMs);
  if (untilMs !== undefined) add('until', (row) => table.timeOf(row) <= untilMs);
  if (nodes !== undefined) {
    const isWanted = streamsNamed(access.loaded, nodes);
    add('nodes', (row) => isWanted[table.stream[row] ?? 0] === true);
  }
  if (trace_id !== undefined) add('trace_id', matchText(access, traceSearch(trace_id)));
  if (search !== undefined) add('text', matchText(access, search));
  if (template !== undefined) add('template', matchTemplate(access, template));
  const excluded = exclude.map((entry) =>
    typeof entry === 'string' ? matchTemplate(access, entry) : matchText(access, entry),
  );
  if (excluded.length > 0) add('exclude', (row) => !excluded.some((matches) => matches(row)));
  for (const [entry, condition] of where) {
    const field = access.field(condition.field);
    const test = (row: number): boolean => {
      const value = condition.isNumeric ? field.quantityOf(row) : field.valueOf(row);
      return value !== undefined && condition.test(value);
    };
    tests.push({ name: `"where" ${entry}`, test, passed: 0, condition });
  }
  return tests;
}

/** Whether a row passes all tests. Increments `passed` of each test up to the first that fails. */
export function passes(tests: readonly NamedTest[], row: number): boolean {
  for (const each of tests) {
    if (!each.test(row)) return false;
    each.passed++;
  }
  return true;
}

/** For each stream, whether `names` has its node, or the writer, service or host that its records name. */
export function streamsNamed({ table, nodes }: LoadedTable, names: readonly string[]): boolean[] {
  const wanted = new Set(
    names.flatMap((name) => [name.trim(), ...nodes.named(name)]).map((name) => name.toLowerCase()),
  );
  return table.streams.map(({ node, resource }, stream) =>
    [nodes.byStream[stream], node, resource?.service, resource?.host].some(
      (name) => name && wanted.has(name.toLowerCase()),
    ),
  );
}

type Search = Pick<TextSearch, 'test' | 'required'>;

/** A search for a trace id anywhere in a record, ignoring case, with or without its dashes. */
function traceSearch(traceId: string): Search {
  const wanted = traceId.trim().toLowerCase();
  const plain = wanted.replaceAll('-', '');
  const test = (line: string): boolean => {
    const lower = line.toLowerCase();
    return lower.includes(wanted) || (plain !== wanted && lower.includes(plain));
  };
  return { test, required: [wanted] };
}

/**
 * Tests whether the message or any line of a record matches. The test sees masked text, because match counts could
 * otherwise reveal a secret letter by letter.
 */
export function matchText(access: TableAccess, { test, required }: Search): RowTest {
  const { loaded, reader, mask } = access;
  const bytes = new ByteSearch(access, required);
  const mayHide: (boolean | undefined)[] = new Array(loaded.table.forms.length);
  return (row) => {
    const { id, isScanned, hasRest, message } = loaded.table.formOf(row);
    // The bytes may hide a word: behind an escape, around a color code, or in a line that a container runtime split.
    mayHide[id] ??= hasRest || test(mask(message));
    if (!mayHide[id] && !bytes.mayMatch(row)) return false;
    if (isScanned && test(mask(reader.firstLine(row)))) return true;
    const event = reader.event(row);
    return matchesRecord(event, (text) => test(maskPart(access, event, text)));
  };
}
