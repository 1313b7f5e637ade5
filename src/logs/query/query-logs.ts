import { withoutDefaults } from '../../common/arguments.ts';
import type { Omission } from '../../common/omission.ts';
import { counted, plural } from '../../common/plural.ts';
import type { RunContext } from '../../common/run-context.ts';
import { UserError } from '../../common/user-error.ts';
import { parseRequestedRange, type RequestedRange } from '../parse-time.ts';
import { absoluteArguments, cursorSuffix, describeRange, resolveRange, splitCursor } from '../time-range.ts';
import { type QueryArguments, queryLogsInput } from './arguments.ts';
import { compactText, RepeatFolder } from './compact-lines.ts';
import { DataProfile, FieldCatalog } from './empty-result.ts';
import type { TextSearch } from './filters.ts';
import { type NamedTest, passes, type RecordFilters, recordTests } from './filters.ts';
import { fitAround, fitGroups, fitRecords, type QueryAnswer, showRows } from './fit-answer.ts';
import { findFile, type LogSource } from './log-source.ts';
import { type QueryContext, type QueryIndexes, queryIndexes } from './query-indexes.ts';
import { readAround, type Stop, scanRecords } from './read-records.ts';
import type { QueryRecord } from './record-fields.ts';
import { FieldSummary, type Grouping, MAX_GROUPS, parseGrouping, RecordGroups } from './record-groups.ts';
import { type Position, parseGroupCursor, RecordPage } from './record-page.ts';
import { fieldsRow, hiddenMatches, type RecordRow, recordRow } from './record-row.ts';

const MAX_WARNINGS = 10;
const UNREAD_HINT = 'The time budget ran out before any matching record was read; see "omissions".';

/** The arguments, with the absolute range that `since` and `until` stand for. */
interface QueryRequest extends QueryArguments, RequestedRange {
  /** The arguments that follow-up calls repeat. */
  call: Record<string, unknown>;
  cursorSuffix?: string;
  /** Warnings about how the range was resolved. */
  rangeWarnings?: string[];
}

/** Collects the matching records of a scan and writes the result into the answer. */
interface Collector {
  add(record: QueryRecord, position: Position): void;
  /** Adds statistics, warnings and omissions. Runs before `fit`, which needs their size. */
  finish(answer: QueryAnswer, warnings: string[], omissions: Omission[]): void;
  /** The answer with as many records, lines or groups as the size limit allows. */
  fit(answer: QueryAnswer): QueryAnswer;
}

/**
 * Finds records by node, level, time, text, template, trace or field; counts or summarizes them by group; or shows
 * the lines around one. Reads large files through their index, in bounded memory. Records of several files are merged by time, those of one file
 * keep their order.
 * @throws UserError for a problem that the caller can fix.
 */
export async function queryLogs(
  source: LogSource,
  args: QueryArguments,
  context: QueryContext,
): Promise<QueryAnswer> {
  const { limit, max_bytes, ...given } = args;
  const call = withoutDefaults(queryLogsInput, { ...given, limit });
  const request = { ...args, ...parseRequestedRange(args.since, args.until, source.timezone), call };
  return request.around === undefined
    ? queryRecords(source, await resolveRequest(request, source, context), context)
    : queryAround(source, request.around, request, context);
}

/** Resolves a relative range once: suggested calls and cursors carry the result, so that all pages have the same range. */
async function resolveRequest(
  request: QueryRequest,
  source: LogSource,
  context: RunContext,
): Promise<QueryRequest> {
  const cursor = request.cursor === undefined ? undefined : splitCursor(request.cursor);
  const positioned = { ...request, ...(cursor && { cursor: cursor.position }) };
  if (request.isRelative !== true) return positioned;
  const { range, warnings } = await resolveRange(
    cursor?.range ?? request,
    source.files,
    source.timezone,
    context,
  );
  return {
    ...positioned,
    ...range,
    call: { ...request.call, ...absoluteArguments(range) },
    cursorSuffix: cursorSuffix(range),
    rangeWarnings: warnings,
  };
}

async function queryAround(
  source: LogSource,
  around: NonNullable<QueryRequest['around']>,
  request: QueryRequest,
  context: QueryContext,
): Promise<QueryAnswer> {
  const file = findFile(source, around.file);
  const window = { first: Math.max(1, around.line - around.before), last: around.line + around.after };
  const asLines = request.format === 'lines';
  const { rows, warnings, stopped } = await readAround(
    source,
    file,
    [window],
    context,
    asLines ? compactText : undefined,
  );
  const layout = { asLines, withFile: false };
  const answer: QueryAnswer = {
    root: source.root,
    records: [],
    total: rows.length,
    ...showRows(rows, layout),
  };
  if (warnings.length > 0) answer.warnings = warnings;
  else if (rows.length === 0)
    answer.hint = stopped ? UNREAD_HINT : `${file.name} ends before line ${window.first}.`;
  if (stopped !== undefined) answer.omissions = [budgetOmission(stopped, request.call)];
  if (source.isAnalyzed && source.warnings.length > 0) answer.warnings = [...source.warnings, ...warnings];
  return fitAround(answer, rows, { line: around.line, maxBytes: request.max_bytes }, layout);
}

async function queryRecords(
  source: LogSource,
  request: QueryRequest,
  context: QueryContext,
): Promise<QueryAnswer> {
  const catalog = new FieldCatalog();
  const { tests, search } = await recordTests({ ...request, ...resolveNodes(request, source) }, catalog);
  const profile = new DataProfile(tests.map((test) => test.name));
  const { stats, fields, where, sinceMs, untilMs } = request;
  const groupBy = parseGrouping(request.group_by, request.bucket);
  const collector =
    groupBy !== undefined || stats !== undefined
      ? groupCollector(request, groupBy, catalog)
      : recordCollector(request, catalog, search, source.files.length > 1);
  const indexed = source.files.filter((file) => file.newestFirst !== true);
  const indexes = await queryIndexes(indexed, source, context);
  const hasRange = (sinceMs ?? untilMs) !== undefined;
  const options = {
    indexes,
    window: hasRange ? { fromMs: sinceMs ?? -Infinity, toMs: untilMs ?? Infinity } : undefined,
    asLines: isPlainTextSearch(request),
    readsFields: groupBy?.by === 'field' || [stats, fields, where].some((option) => option !== undefined),
    // A wrong zone changes which records a time range selects. An analysis has already warned of it.
    warnAboutZone: !source.isAnalyzed && hasRange,
  };
  let total = 0;
  const scan = await scanRecords(source, options, context, (record, position) => {
    profile.add(record.event, record.node);
    if (!passes(tests, record, profile)) return;
    total += 1;
    collector.add(record, position);
  });

  const { nodes } = resolveNodes(request, source);
  if (scan.hasSkipped && !scan.stopped && (total === 0 || unknownNodes(nodes, profile, total).length > 0))
    await completeProfile(profile, tests, source, indexes, context);

  const answer: QueryAnswer = { root: source.root, records: [], total };
  const asked = request.isRelative === true ? ` The requested time range was ${describeRange(request)}.` : '';
  if (scan.stopped !== undefined && profile.records === 0) answer.hint = UNREAD_HINT;
  else if (total === 0) answer.hint = explainEmpty(tests, profile, catalog) + asked;
  const warnings = [...unknownNodes(nodes, profile, total), ...assumedUnits(tests)];
  const omissions = scan.stopped === undefined ? [] : [budgetOmission(scan.stopped, request.call)];
  collector.finish(answer, warnings, omissions);
  warnings.push(...(request.rangeWarnings ?? []), ...source.warnings, ...scan.warnings);
  if (warnings.length > 0) answer.warnings = warnings.slice(0, MAX_WARNINGS);
  if (warnings.length > MAX_WARNINGS)
    omissions.push({
      what: 'more warnings (pass fewer paths to see them)',
      count: warnings.length - MAX_WARNINGS,
    });
  if (omissions.length > 0) answer.omissions = omissions;
  return collector.fit(answer);
}

/** Adds the records outside the time range to a profile. That takes their times and labels, but not their text. */
async function completeProfile(
  profile: DataProfile,
  tests: readonly NamedTest[],
  source: LogSource,
  { byName }: QueryIndexes,
  context: RunContext,
): Promise<void> {
  const leading = tests.slice(0, tests.findLastIndex(({ isTime }) => isTime) + 1);
  profile.restart(leading.length);
  await scanRecords(source, { indexes: { byName, onRead() {} } }, context, (record) => {
    profile.add(record.event, record.node);
    passes(leading, record, profile);
  });
}

function recordCollector(
  request: QueryRequest,
  catalog: FieldCatalog,
  search: TextSearch | undefined,
  withFile: boolean,
): Collector {
  const fields = request.fields && splitNames(request.fields);
  const page = new RecordPage<RecordRow>(request.limit, request.cursor);
  const folder = request.format === 'lines' ? new RepeatFolder(page, fields, search) : undefined;
  const toRow = (record: QueryRecord): RecordRow => {
    const row = fields ? fieldsRow(record, fields) : recordRow(record.file, record.event, record.node);
    return { ...row, ...hiddenMatches(record.event, row.text ?? '', search) };
  };
  const keep = (record: QueryRecord): (() => RecordRow) => {
    const kept = record.retain();
    return () => toRow(kept);
  };
  return {
    add(record, position) {
      for (const name of fields ?? []) if (!catalog.has(name)) catalog.read(record, name);
      if (folder !== undefined) folder.add(record, position);
      else page.offer(position, () => keep(record));
    },
    finish(answer, warnings) {
      folder?.flush();
      const missing = fields?.filter((name) => !catalog.has(name)) ?? [];
      if (answer.total === 0 || missing.length === 0) return;
      if (missing.length === fields?.length) answer.hint = catalog.describeMissing(missing);
      else warnings.push(catalog.describeMissing(missing));
    },
    fit(answer) {
      if (answer.hint !== undefined) return answer;
      return fitRecords(answer, page, request, { asLines: folder !== undefined, withFile });
    },
  };
}

/** Accepts `"a,b"` for `["a", "b"]`, as `levels` does. */
function splitNames(lists: readonly string[]): string[] {
  const names = lists.flatMap((list) => list.split(',')).map((name) => name.trim());
  return [...new Set(names)];
}

function groupCollector(
  request: QueryRequest,
  groupBy: Grouping | undefined,
  catalog: FieldCatalog,
): Collector {
  const { stats, cursor } = request;
  if (groupBy === undefined && cursor !== undefined)
    throw new UserError('"stats" without "group_by" has a single result; omit "cursor"');
  const offset = cursor === undefined ? 0 : parseGroupCursor(cursor);
  const summary = stats === undefined ? undefined : new FieldSummary(stats, catalog);
  const groups = groupBy && new RecordGroups(groupBy, catalog, summary);
  return {
    add(record) {
      const value = summary?.add(record);
      groups?.add(record, value);
    },
    finish(answer, warnings, omissions) {
      if (answer.total === 0) return;
      if (groupBy?.by === 'field' && !catalog.has(groupBy.name)) answer.hint = catalog.describe(groupBy.name);
      if (groups !== undefined && groups.overflow > 0) {
        const what = `records in groups beyond the first ${MAX_GROUPS} (narrow the query or use a larger "bucket")`;
        omissions.push({ what, count: groups.overflow });
      }
      if (summary === undefined) return;
      const { field, skipped } = summary;
      const row = summary.row();
      if (row !== undefined) answer.stats = row;
      else answer.hint ??= `${skipped > 0 ? '"stats" needs numbers. ' : ''}${catalog.describe(field)}`;
      if (row !== undefined && skipped > 0)
        warnings.push(
          `"stats" skipped ${counted(skipped, 'value')} of '${field}' (not numeric, or in a different unit).`,
        );
    },
    fit(answer) {
      if (groups === undefined || answer.hint !== undefined) return answer;
      return fitGroups(answer, groups, offset, request);
    },
  };
}

/** The requested nodes, resolved to the names of the analysis where possible. */
function resolveNodes({ nodes }: QueryRequest, { nodesNamed: named }: LogSource): { nodes?: string[] } {
  if (nodes === undefined) return {};
  return {
    nodes: nodes.flatMap((name) => {
      const found = named?.(name) ?? [];
      return found.length > 0 ? found : [name];
    }),
  };
}

/** A plain text search covers every line of a status report, not only those that describe an event. */
function isPlainTextSearch({ text, nodes, levels, sinceMs, untilMs }: RecordFilters): boolean {
  return text !== undefined && [nodes, levels, sinceMs, untilMs].every((filter) => filter === undefined);
}

/** Where the scan stopped, and the call that reads the rest. */
function budgetOmission({ file, line, unread, isResumable }: Stop, call: Record<string, unknown>): Omission {
  const what = `everything after ${file.name} line ${line}: the time budget ran out.`;
  if (isResumable)
    return {
      what: `${what} The index is kept, so the same call gets further. Files not read completely`,
      count: unread.length,
      see: { tool: 'query_logs', arguments: call },
    };
  const { analysis_id, cursor, ...filters } = call;
  const paths = unread.slice(0, 20).map((other) => other.path);
  return {
    what: `${what} Files not read completely`,
    count: unread.length,
    see: { tool: 'query_logs', arguments: { ...filters, paths } },
  };
}

/** If a `where` condition removed the last records, its field is described first. */
function explainEmpty(tests: readonly NamedTest[], profile: DataProfile, catalog: FieldCatalog): string {
  const field = tests.find((test) => test.name === profile.blockingFilter())?.condition?.field;
  return field === undefined ? profile.explain() : `${catalog.describe(field)} ${profile.explain()}`;
}

function assumedUnits(tests: readonly NamedTest[]): string[] {
  return tests.flatMap(({ name, condition }) =>
    condition?.assumedUnit === undefined
      ? []
      : `${name}: values without a unit were read as ${condition.assumedUnit}; use a number without a unit to compare them as written.`,
  );
}

function unknownNodes(nodes: readonly string[] | undefined, profile: DataProfile, total: number): string[] {
  if (nodes === undefined || total === 0) return [];
  const known = new Set(profile.nodes().map((node) => node.toLowerCase()));
  const unknown = nodes.filter((node) => !known.has(node.toLowerCase()));
  if (unknown.length === 0) return [];
  return [
    `unknown ${plural(unknown.length, 'node')}: ${unknown.join(', ')}; known nodes: ${profile.nodes().slice(0, 12).join(', ')}`,
  ];
}
