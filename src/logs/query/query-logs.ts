import { withoutDefaults } from '../../common/arguments.ts';
import type { Omission } from '../../common/omission.ts';
import { counted, plural } from '../../common/plural.ts';
import type { RunContext } from '../../common/run-context.ts';
import { listFirst } from '../../common/shorten.ts';
import { UserError } from '../../common/user-error.ts';
import { LazyEvent, parseAt } from '../lazy-event.ts';
import { parseRequestedRange, type RequestedRange } from '../times/parse-time.ts';
import {
  absoluteArguments,
  cursorSuffix,
  describeRange,
  resolveRange,
  splitCursor,
} from '../times/time-range.ts';
import type { QueryAnswer, RecordRow } from './answer-schema.ts';
import { type QueryArguments, queryLogsInput } from './arguments.ts';
import { compactText, RepeatFolder } from './compact-lines.ts';
import { DataProfile, FieldCatalog } from './empty-result.ts';
import { type NamedTest, passes, type RecordFilters, recordTests, type TextSearch } from './filters.ts';
import { fitAround, fitGroups, fitRecords, type PageLimits, showRows } from './fit-answer.ts';
import { findFile, type LogSource } from './log-source.ts';
import { type QueryContext, type QueryIndexes, queryIndexes } from './query-indexes.ts';
import { readAround } from './read-around.ts';
import { type Scan, scanRecords } from './read-records.ts';
import type { QueryRecord } from './record-fields.ts';
import { FieldSummary, type Grouping, MAX_GROUPS, parseGrouping, RecordGroups } from './record-groups.ts';
import { type Position, parseGroupCursor, RecordPage } from './record-page.ts';
import { fieldsRow, hiddenMatches, recordRow } from './record-row.ts';
import {
  describeMark,
  isStart,
  nextPart,
  parsePlan,
  planCursor,
  type ScanPlan,
  splitPlan,
} from './scan-plan.ts';

const MAX_WARNINGS = 10;
const NAMES_SHOWN = 3;
const UNREAD_HINT =
  'Nothing matches in the part that was read within the time budget; see "omissions" for the rest.';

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
  fit(answer: QueryAnswer, limits: PageLimits, page: string | undefined): QueryAnswer;
}

/**
 * Finds records by node, level, time, text, template, trace or field; counts or summarizes them by group; or shows
 * the lines around one. Reads large files through their index, in bounded memory. Records are sorted by time.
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
  const file = await findFile(source, around.file);
  const window = { first: Math.max(1, around.line - around.before), last: around.line + around.after };
  const asLines = request.format === 'lines';
  const { rows, reached, problem } = await readAround(
    source,
    file,
    [window],
    context,
    asLines ? compactText : undefined,
  );
  const layout = { asLines, withFile: false };
  const cut =
    problem === undefined ? [] : [`Partial: ${file.name} could be read only up to line ${reached}.`];
  const answer: QueryAnswer = {
    ...toNotice([...cut, ...(source.isAnalyzed ? source.notices : [])]),
    root: source.root,
    records: [],
    total: rows.length,
    ...showRows(rows, layout),
  };
  const warnings = [
    ...(source.isAnalyzed ? source.warnings : []),
    ...(problem === undefined ? [] : [problem]),
  ];
  if (warnings.length > 0) answer.warnings = warnings.slice(0, MAX_WARNINGS);
  if (problem === undefined && rows.length === 0)
    answer.hint =
      reached < window.first ? `${file.name} ends before line ${window.first}.` : 'These lines are blank.';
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
  const isGrouped = groupBy !== undefined || stats !== undefined;
  const planned = parsePlan(request.cursor, source.files);
  const { from, current } = planned;
  const paged = { ...request, cursor: current.page };
  const collector = isGrouped
    ? groupCollector(paged, groupBy, catalog)
    : recordCollector(paged, catalog, search, source.files.length > 1);
  const indexed = source.files.filter((file, i) => i >= from.fileIndex && file.newestFirst !== true);
  const indexes = await queryIndexes(indexed, source, context);
  const hasRange = (sinceMs ?? untilMs) !== undefined;
  const options = {
    indexes,
    from,
    to: current.to,
    isContinued: request.cursor !== undefined,
    isSorted: !isGrouped,
    window: hasRange ? { startMs: sinceMs ?? -Infinity, endMs: untilMs ?? Infinity } : undefined,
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

  // The halves of a part have other groups than the whole, so their pages start over.
  const splittable = isGrouped ? { ...planned, current: { to: current.to } } : planned;
  const plan = scan.stopped === undefined ? planned : splitPlan(splittable, scan.stopped);
  const rest = nextPart(plan);
  const isWhole = isStart(from) && rest === undefined;
  const nodes = isWhole ? resolveNodes(request, source).nodes : undefined;
  if (scan.hasSkipped && isWhole && (total === 0 || unknownNodes(nodes, profile, total).length > 0))
    await completeProfile(profile, tests, source, indexes, context);

  const notice = toNotice([...describeCoverage(plan, scan, source), ...source.notices]);
  const answer: QueryAnswer = { ...notice, root: source.root, records: [], total };
  const asked = request.isRelative === true ? ` The requested time range was ${describeRange(request)}.` : '';
  if (total === 0 && rest !== undefined) answer.hint = UNREAD_HINT;
  else if (total === 0 && !isWhole && (scan.hasSkipped || profile.records === 0))
    answer.hint = 'Nothing matches in this last part.';
  else if (total === 0) answer.hint = explainEmpty(tests, profile, catalog) + asked;
  const warnings = [...unknownNodes(nodes, profile, total), ...assumedUnits(tests)];
  const cursorOf = (left: ScanPlan, page?: string): string =>
    planCursor(left, source.files, page) + (request.cursorSuffix ?? '');
  const omissions: Omission[] = [];
  if (rest !== undefined) {
    answer.next_cursor = cursorOf(rest);
    omissions.push({
      what: `everything from ${describeMark(rest.from, source.files)} on: the time budget ran out. Files not read completely`,
      count: source.files.length - rest.from.fileIndex,
      see: { tool: 'query_logs', arguments: { ...request.call, cursor: answer.next_cursor } },
    });
  }
  collector.finish(answer, warnings, omissions);
  warnings.push(...(request.rangeWarnings ?? []), ...source.warnings, ...scan.warnings);
  if (warnings.length > 0) answer.warnings = warnings.slice(0, MAX_WARNINGS);
  if (warnings.length > MAX_WARNINGS)
    omissions.push({
      what: 'more warnings (pass fewer paths to see them)',
      count: warnings.length - MAX_WARNINGS,
    });
  if (omissions.length > 0) answer.omissions = omissions;
  return collector.fit(answer, { ...request, cursorOf: (page) => cursorOf(plan, page) }, plan.current.page);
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
    const { event, node } = record;
    // In a newest-first file each record is on the page for a moment, so only those that stay are parsed.
    const location =
      event instanceof LazyEvent
        ? { source: event.source, start: event.start, end: event.end, line: event.line, timeMs: event.timeMs }
        : undefined;
    return () => {
      record.moveTo(location === undefined ? event : parseAt(location), node);
      return toRow(record);
    };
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
    fit(answer, limits) {
      if (answer.hint !== undefined) return answer;
      return fitRecords(answer, page, limits, { asLines: folder !== undefined, withFile });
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
    fit(answer, limits, page) {
      if (groups === undefined || answer.hint !== undefined) return answer;
      return fitGroups(answer, groups, page === undefined ? 0 : offset, limits);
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

/** The sentences that say which part of the input an answer covers. None if it covers all. */
function describeCoverage(
  { from, current: { to } }: ScanPlan,
  { incomplete }: Scan,
  { files }: LogSource,
): string[] {
  const sentences: string[] = [];
  if (to !== undefined)
    sentences.push(
      `Partial: the time budget ran out at ${describeMark(to, files)}. Counts and time order hold only for the part that was read; the cursor continues from there.`,
    );
  if (incomplete.length > 0)
    sentences.push(
      `Partial: ${listFirst(incomplete, NAMES_SHOWN)} could not be read completely (see "warnings").`,
    );
  if (!isStart(from))
    sentences.push(
      `Continued from ${describeMark(from, files)}: the records before it are neither counted nor merged by time here.`,
    );
  return sentences;
}

function toNotice(sentences: readonly string[]): Pick<QueryAnswer, 'notice'> {
  return sentences.length === 0 ? {} : { notice: sentences.join(' ') };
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
  const known = new Set([...profile.nodes(), ...profile.resources].map((node) => node.toLowerCase()));
  const unknown = nodes.filter((node) => !known.has(node.toLowerCase()));
  if (unknown.length === 0) return [];
  return [
    `unknown ${plural(unknown.length, 'node')}: ${unknown.join(', ')}; known nodes: ${profile.nodes().slice(0, 12).join(', ')}`,
  ];
}
