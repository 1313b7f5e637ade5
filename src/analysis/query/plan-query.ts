/**
 * The steps of `query_logs`: checks the arguments, selects the matching rows of the *table* (one row for each log
 * record), and lists or counts them. A query that runs out of time covers only a *part*, or range of rows, and its
 * cursor continues with the next part.
 */

import { DEFAULT_MAX_BYTES, withoutDefaults } from '#common/arguments';
import { counted } from '#common/plural';
import type { RunContext } from '#common/run-context';
import { UserError } from '#common/user-error';
import { parseRequestedRange, type RequestedRange, type TimeRange } from '#formats/logs/times/parse-time';
import { absoluteArguments, cursorSuffix, describeRange, splitCursor } from '#formats/logs/times/time-range';
import type { TableRequest } from '#telemetry/table/inputs';
import { OTHER_TEMPLATE } from '#telemetry/table/kinds';
import type { LoadedTable } from '#telemetry/table/load-table';
import type { QueryAnswer } from './answer-schema.ts';
import { LINES_BYTES, type QueryArguments, queryLogsInput } from './arguments.ts';
import { queryAround } from './around.ts';
import { type Cursor, checkCursor, formatCursor, parseCursor } from './cursor.ts';
import { explainEmpty, unknownNodes } from './empty-result.ts';
import { FieldAccess } from './field-access.ts';
import { FieldSummary } from './field-summary.ts';
import { listFiles } from './file-list.ts';
import { type Filters, type NamedTest, parseFilters, passes, rowTests } from './filters.ts';
import { fitPage, type Page } from './fit-answer.ts';
import { foldTraffic } from './fold-traffic.ts';
import { addSummary, groupsPage, linesPage, NO_PAGE, recordsPage, sortByTime } from './pages.ts';
import { describeInput, type QuerySource, rangeInTable } from './query-source.ts';
import { type Grouping, MAX_GROUPS, parseGrouping, RecordGroups } from './record-groups.ts';
import { noLogsError, otherFileWarnings } from './referrals.ts';

/** The arguments, checked before any file is read. */
interface Query {
  args: QueryArguments;
  filters: Filters;
  grouping: Grouping | undefined;
  range: RequestedRange;
  cursor: Cursor;
  asLines: boolean;
  maxBytes: number;
}

/** The rows that passed the filters, and what was counted on the way. */
interface Selection {
  tests: NamedTest[];
  rows: number[];
  /** The first row that was not tested. */
  endRow: number;
  groups: RecordGroups | undefined;
  summary: FieldSummary | undefined;
}

/** The table that a query needs, and how to answer from it. */
interface QueryPlan {
  readonly request: TableRequest;
  answer(loaded: LoadedTable): Promise<QueryAnswer>;
}

/**
 * Finds records by node, level, time, text, template, trace or field; counts or summarizes them by group; or shows
 * the lines around one. Records are sorted by time.
 * @param defaultFormat for arguments that give none
 * @throws UserError for a problem that the caller can fix.
 */
export async function planQuery(
  source: QuerySource,
  args: QueryArguments,
  defaultFormat: NonNullable<QueryArguments['format']>,
  context: RunContext,
): Promise<QueryPlan> {
  const query = await parseQuery(args, source.request.timezone, defaultFormat);
  const { around, text, nodes, levels, since, until } = args;
  const mayBeEmpty = around !== undefined || query.grouping?.by === 'file';
  // A plain text search covers every line of a status report, not only those that describe an event.
  const statesAsLines = text !== undefined && (nodes ?? levels ?? since ?? until) === undefined;
  const answer = async (loaded: LoadedTable): Promise<QueryAnswer> => {
    const access = new FieldAccess(loaded, context);
    if (around !== undefined) {
      const changes = source.describeChanges(loaded.inputs.files);
      const input = { notices: changes ? [changes.notice] : [], warnings: changes ? [changes.warning] : [] };
      return queryAround(
        access,
        { ...around, nodes, asLines: query.asLines, maxBytes: query.maxBytes },
        input,
        context,
      );
    }
    const { files, others } = loaded.inputs;
    if (!mayBeEmpty && others.length > 0 && !files.some(({ bytes }) => bytes > 0))
      throw noLogsError(others, args.paths ?? []);
    return queryRecords(access, source, query);
  };
  return { request: { ...source.request, mayBeEmpty, statesAsLines, othersAsRecords: true }, answer };
}

async function parseQuery(
  args: QueryArguments,
  timezone: string | undefined,
  defaultFormat: string,
): Promise<Query> {
  const grouping = parseGrouping(args.group_by, args.bucket);
  if (args.fields && (grouping || args.stats !== undefined))
    throw new UserError(
      'query_logs: "fields" selects parts of records, but "group_by" and "stats" return no records; leave one out, or use group_by "field:NAME"',
    );
  const requested = parseRequestedRange(args.since, args.until, timezone);
  // A cursor carries the absolute times of a relative range, so that all pages cover the same period.
  const { position, range } =
    args.cursor === undefined ? { position: undefined, range: undefined } : splitCursor(args.cursor);
  const asLines = (args.format ?? defaultFormat) === 'lines';
  return {
    args,
    filters: await parseFilters(args),
    grouping,
    range: requested.isRelative && range ? { ...range, isRelative: true } : requested,
    cursor: parseCursor(position),
    asLines,
    maxBytes: args.max_bytes ?? (asLines ? LINES_BYTES : DEFAULT_MAX_BYTES),
  };
}

async function queryRecords(access: FieldAccess, source: QuerySource, query: Query): Promise<QueryAnswer> {
  const { loaded } = access;
  const { args, cursor, maxBytes } = query;
  const { range, warnings: rangeWarnings } = rangeInTable(query.range, loaded, source.request.timezone);
  checkCursor(cursor, loaded.table);
  const selection = await select(access, query, range);
  const { tests, rows, endRow } = selection;
  const input = describeInput(source, loaded);
  const isLate = endRow < loaded.table.rows;
  const answer: QueryAnswer = {
    notice: [...describeCoverage(loaded, cursor.firstRow, endRow, query.grouping), ...input.notices].join(
      ' ',
    ),
    root: loaded.inputs.root,
    records: [],
    total: rows.length,
    warnings: [
      ...(rows.length > 0 && !loaded.isUnfinished ? unknownNodes(loaded, args.nodes) : []),
      ...assumedUnits(tests),
      ...rangeWarnings,
      ...(source.isAnalyzed || query.grouping?.by === 'file' ? [] : otherFileWarnings(unqueried(loaded))),
      ...(query.grouping?.by === 'file' && !source.isAnalyzed && loaded.gaps.length === 0
        ? []
        : input.warnings),
    ],
    omissions: [],
  };
  const { isRelative } = query.range;
  const { max_bytes, ...given } = args;
  const call: Record<string, unknown> = {
    ...withoutDefaults(queryLogsInput, given),
    ...(isRelative && absoluteArguments(range)),
  };
  const cursorOf = (next: Cursor): string =>
    formatCursor(next, loaded.table) + (isRelative ? cursorSuffix(range) : '');
  if (isLate) {
    answer.next_cursor = cursorOf({ firstRow: endRow, endRow: undefined, offset: 0 });
    const see = { tool: 'query_logs', arguments: { ...call, cursor: answer.next_cursor } };
    answer.omissions?.push({
      what: 'records that the time budget left untested',
      count: loaded.table.rows - endRow,
      see,
    });
  } else if (loaded.isUnfinished) {
    const { cursor: _, ...again } = call;
    const see = { tool: 'query_logs', arguments: again };
    answer.omissions?.push({
      what: 'files not read to the end within the time budget',
      count: loaded.unread.length,
      see,
    });
  }
  if (rows.length === 0 && query.grouping?.by !== 'file') {
    const isWhole = !isLate && !loaded.isUnfinished && cursor.firstRow === 0;
    const asked = isRelative ? ` The requested time range was ${describeRange(range)}.` : '';
    answer.hint = isWhole
      ? (await explainEmpty(access, tests)) + asked
      : 'Nothing matches in this part of the input.';
  }
  const page = answer.hint === undefined ? await pageOf(access, query, selection, answer) : NO_PAGE;
  // Pin the part's end in the cursor, so that its later pages cover the same rows even if a later call reads more.
  const part = { firstRow: cursor.firstRow, endRow: isLate || loaded.isUnfinished ? endRow : cursor.endRow };
  return fitPage(answer, page, {
    maxBytes,
    call,
    cursorAfter: (count) => cursorOf({ ...part, offset: cursor.offset + count }),
  });
}

async function select(
  access: FieldAccess,
  { args, filters, grouping, cursor }: Query,
  range: TimeRange,
): Promise<Selection> {
  const tests = rowTests(access, filters, range);
  const groups = grouping && new RecordGroups(access, grouping);
  const summary = args.stats === undefined ? undefined : new FieldSummary(access, args.stats);
  const rows: number[] = [];
  const all = access.loaded.table.rows;
  const part = { first: Math.min(cursor.firstRow, all), end: Math.min(cursor.endRow ?? all, all) };
  const done = await access.forEach(part, (row) => {
    if (!passes(tests, row)) return;
    rows.push(row);
    const value = summary?.add(row);
    groups?.add(row, value);
  });
  return { tests, rows, endRow: part.first + done, groups, summary };
}

/** Builds the page of a selection. Statistics, hints and warnings about fields are added to `answer`. */
async function pageOf(
  access: FieldAccess,
  query: Query,
  selection: Selection,
  answer: QueryAnswer,
): Promise<Page> {
  const { args, grouping, cursor, filters } = query;
  const { rows, groups, summary } = selection;
  const { offset } = cursor;
  if (grouping?.by === 'field' && !access.hasField(grouping.name, rows))
    answer.hint = access.describeMissing([grouping.name], rows);
  if (summary !== undefined) addSummary(access, summary, rows, answer);
  if (answer.hint !== undefined || (summary !== undefined && groups === undefined)) return NO_PAGE;
  if (groups !== undefined && grouping?.by === 'file') {
    const files = listFiles(access.loaded, groups);
    return groupsPage(files.slice(offset, offset + args.limit), offset, files.length);
  }
  if (groups !== undefined) {
    const what = `records in groups beyond the first ${MAX_GROUPS} (narrow the query or use a larger "bucket")`;
    if (groups.overflow > 0) answer.omissions?.push({ what, count: groups.overflow });
    const page = groups.page(offset, args.limit);
    return groupsPage(page.rows, offset, page.total);
  }
  // As in `levels`, "a,b" stands for two names.
  const fields = args.fields && [
    ...new Set(args.fields.flatMap((list) => list.split(',').map((name) => name.trim()))),
  ];
  const missing = fields?.filter((name) => !access.hasField(name, rows)) ?? [];
  if (missing.length === fields?.length) {
    answer.hint = access.describeMissing(missing, rows);
    return NO_PAGE;
  }
  if (missing.length > 0) answer.warnings?.unshift(access.describeMissing(missing, rows));
  sortByTime(access.loaded.table, rows);
  const { search } = filters;
  const onMasked = search && { ...search, test: (line: string): boolean => search.test(access.mask(line)) };
  // A query for certain messages or fields gets every record, without folding the messages between replicas.
  const isSpecific = (search ?? filters.template ?? fields) !== undefined || filters.where.size > 0;
  const { listed, notes } = isSpecific
    ? { listed: rows, notes: undefined }
    : foldTraffic(access.loaded, rows);
  if (listed.length < rows.length)
    answer.omissions?.push({
      what: 'messages between replicas, folded into the first of each kind ("text" or "where" lists each)',
      count: rows.length - listed.length,
    });
  const options = { offset, limit: args.limit, fields, search: onMasked, notes };
  const page = query.asLines
    ? await linesPage(access, listed, options, answer)
    : recordsPage(access, listed, options);
  if (page.items === 0) answer.hint = 'The cursor is past the last matching record; omit it to start over.';
  return page;
}

/** The sentences that say which part of the table an answer covers. None if it covers all. */
function describeCoverage(
  { table }: LoadedTable,
  firstRow: number,
  endRow: number,
  grouping: Grouping | undefined,
): string[] {
  const placeOf = (row: number): string => `${table.fileOf(row).log.name}:${table.line[row]}`;
  const sentences: string[] = [];
  if (endRow < table.rows)
    sentences.push(
      `Partial: the time budget ran out at ${placeOf(endRow)}. Counts and time order hold only for the part before it; the cursor continues from there.`,
    );
  if (firstRow > 0 && firstRow < table.rows)
    sentences.push(
      `Continued from ${placeOf(firstRow)}: the records before it are neither counted nor merged by time here.`,
    );
  if (
    (grouping?.by === 'template' || grouping?.by === 'kind') &&
    table.forms.some(({ isOverflow }) => isOverflow)
  )
    sentences.push(
      `Partial: the logs have more than ${counted(table.limits.forms, 'different line')}, so later ones are counted as ${OTHER_TEMPLATE}, whatever their template.`,
    );
  return sentences;
}

/** The files of spans and metrics that have no rows. */
function unqueried({ inputs }: LoadedTable): LoadedTable['inputs']['others'] {
  const paths = new Set(inputs.files.map(({ path }) => path));
  return inputs.others.filter(({ path }) => !paths.has(path));
}

function assumedUnits(tests: readonly NamedTest[]): string[] {
  return tests.flatMap(({ name, condition }) =>
    condition?.assumedUnit === undefined
      ? []
      : `${name}: values without a unit were read as ${condition.assumedUnit}; use a number without a unit to compare them as written.`,
  );
}
