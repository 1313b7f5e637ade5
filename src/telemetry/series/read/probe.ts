/**
 * Tells files of metrics from logs by their first lines. telemetry/classify.ts calls `isMetricsFile` to sort the
 * files of a folder, and read-metrics.ts calls `metricsFormat` to choose a reader.
 *
 * A sample is a row that measures something at a moment. An event is a row for something that happened, such as a
 * log record or a request. A file with events is left to the log readers.
 */

import type { Located } from '#formats/files/content';
import { toUtf8 } from '#formats/files/encoding';
import { readHead } from '#formats/files/inspect-file';
import { isErrorName } from '#formats/logs/fields/attributes';
import {
  countWords,
  holdsLevel,
  holdsMethod,
  holdsRequestLine,
  holdsStatus,
} from '#formats/logs/parsers/json/content';
import { END_BYTES, fileTail, tryReading } from '#formats/logs/parsers/probe/file-ends';
import { messageColumns } from '#formats/logs/parsers/tables/columns';
import { isCallGraph } from './call-graph.ts';
import { isOwnerKey, normalKey } from './labels.ts';
import { isMissing, isQuantity } from './numbers.ts';
import { Preview } from './preview.ts';
import { isStateName, isStateWord } from './tables/dimensions.ts';
import { findHeader, trimmedRows } from './tables/header.ts';
import { repeatsHeader } from './tables/layout.ts';
import { findTimeColumn, isTimeText, type SampledColumn } from './tables/time-column.ts';

const LINES = 40;
/** Tables are probed further than other text, since their first message or failure may come late. */
const TABLE_LINES = 400;
const METADATA =
  /^# ?(?:HELP [a-zA-Z_:"]|TYPE \S+ (?:counter|gauge|histogram|summary|untyped|unknown|info|stateset)\b)/;
const SERIES = /^(?:[a-zA-Z_:][\w:.]*(?: ?\{|$)|\{")/;
const VALUE = /^[+-]?(?:[\d.]{1,40}(?:e[+-]?\d{1,3})?|inf|nan)$/i;
const OTLP = /^\s*(?:\[\s*)?\{\s*"resource(?:Metrics|_metrics)"\s*:/;
const QUERY_ANSWER =
  /^\s*(?:\[\s*)?\{\s*"(?:status|data|resultType|result|metric|error|errorType|warnings)"\s*:/;
/** Loki answers in the same envelope, with the result type `streams`. */
const QUERY_RESULT =
  /"resultType"\s*:\s*"(?:matrix|vector|scalar)"|"metric"\s*:\s*\{[^{}]*\}\s*,\s*(?:"value"\s*:\s*\[|"values"\s*:\s*\[\s*[[\]])|"errorType"\s*:\s*"(?:bad_data|timeout|canceled|execution|unavailable|internal|not_found|422)"/;

/**
 * The format of a text that starts like Prometheus text, a Prometheus query answer or OTLP metrics. Prometheus text
 * needs samples in half of the lines that are not comments if it has `# HELP` or `# TYPE` lines, and samples or
 * times in 90% otherwise.
 */
export function metricsFormat(head: string): 'prometheus-text' | 'prometheus-json' | 'otlp' | undefined {
  if (OTLP.test(head)) return 'otlp';
  if (QUERY_ANSWER.test(head)) return QUERY_RESULT.test(head) ? 'prometheus-json' : undefined;
  const lines = firstLines(head).map((line) => line.trim());
  const body = lines.filter((line) => !line.startsWith('#'));
  const samples = body.filter(isSample);
  if (lines.some((line) => METADATA.test(line)))
    return samples.length * 2 >= body.length ? 'prometheus-text' : undefined;
  // `retry 3` has the syntax of a sample too, so some line must have labels, an underscore in its name or a
  // timestamp.
  const isTypical = samples.some((line) =>
    /^[\w:]+(?:\{\w+="|_[a-z\d]+ )|^\w+ \S+ \d{10}/i.test(line.slice(0, 200)),
  );
  const isDated = (line: string): boolean => /^\d{4}-\d\d-\d\d[T ][\d:.,+Z-]+$|^\d{10,13}$/.test(line);
  return isTypical && samples.length + body.filter(isDated).length >= body.length * 0.9
    ? 'prometheus-text'
    : undefined;
}

/** Whether a line has the form `name{labels} value [timestamp] [# exemplar]`. */
function isSample(line: string): boolean {
  const exemplar = line.lastIndexOf(' # {');
  const text = exemplar < 0 ? line : line.slice(0, exemplar);
  const nameEnd = text.includes('}') ? text.lastIndexOf('}') + 1 : text.search(/\s/);
  const words = text.slice(nameEnd).trim().split(/\s+/, 3);
  return (
    nameEnd > 0 &&
    SERIES.test(text.slice(0, nameEnd)) &&
    words.length < 3 &&
    words.every((word) => VALUE.test(word))
  );
}

/** The first lines that are complete and not empty. */
function firstLines(head: string, count: number = LINES): string[] {
  const lines = head.split('\n', count * 2);
  if (lines.length > 1 && lines.length < count * 2 && head.length >= END_BYTES / 2) lines.pop();
  return lines
    .map((line) => line.replace(/\r$/, ''))
    .filter((line) => line.trim() !== '')
    .slice(0, count);
}

/** Enough for the header and a few rows of a table with thousands of columns. */
const WIDE_HEAD_BYTES = 1024 * 1024;
const CLOCK_NEAR_START = /^[^#{]{0,40}\d:\d\d:\d/;
const MIN_ROWS = 2;
const MAX_TITLE_LINES = 8;
/** Columns of logs, requests and spans. Their values may well be numbers. */
const LOG_COLUMN =
  /^(?:@?message|msg|log|line|content|level|severity|priority|event(?:_?(?:id|code))?|(?:http_|response_?)?(?:status|code)(?:_?code)?|exit_?code|errno|error_?code|(?:trace|span|request)_?id|(?:src|dst)_?port)$/;
/**
 * The columns of text that JSON or the output of a tool may have and still count as metrics, besides owner columns
 * such as `host`.
 */
const LABEL_COLUMN =
  /^(?:(?:metric|series|kpi)(?:_?(?:name|id))?|__name__|name|measurement|units?|labels|tags|namespace|cluster|region|zone|env|(?:disk_)?device|dev|iface|intr|filesystem|mounted_on|row|_field|_measurement)$/;
const OUTCOME_COLUMN = /^(?:result|outcome|success|error|err|exception|reason|action|details?)$/;
const OUTCOME_WORD =
  /^(?:ok|success|succeeded|passed|error|fail(?:ed|ure)?|timeout|denied|refused|rejected)$/i;
const RECORD_ID = /^[\da-f-]{16,40}$/i;
/** Further columns of text in a table of processes or containers. */
const DETAIL_COLUMN = /^(?:(?:container_)?id|cpu|user|command|cmd|tty|s|stat|pr|start|time\+?)$/;
const RESOURCE_COLUMN = /cpu|mem|^command$|^metric|^value$/;
/**
 * A JSON member that marks a log record or a span. A `message` of `ok` or `success` does not count, since an API
 * may just confirm the request.
 */
const LOG_MEMBER =
  /"(?:@?message|msg|log|level|severity|body|(?:trace|span)_?id)" ?: ?(?:"(?!(?:ok|success)?")|[\d{])/i;
const FAILURE = /error|exception|fatal|panic|fail|warn/i;
/** A tool's output may have this number of other lines, such as titles, for each row: 10 lines beside 50 rows. */
const MAX_OTHER_LINES_PER_ROW = 0.2;
/** Exports of CloudWatch, sysstat and k6 name themselves. */
const EXPORT_START =
  /^\s*\{\s*"(?:MetricDataResults|sysstat)"|^METRICDATARESULTS\t|^# hostname;interval;timestamp;|^metric_name,timestamp,metric_value,|^\{"(?:metric":"\w{1,80}",")?type":"Metric","data"/;

/**
 * Whether a file certainly holds metrics or a call graph. Tables of log records or requests stay logs.
 * @param head the start of the file, as `fileHead` returns it
 */
export function isMetricsFile(file: Located & { bytes: number }, head: string): boolean {
  if (EXPORT_START.test(head) || (!LOG_MEMBER.test(head) && hasOnlyMeasurements(file, head))) return true;
  // Two first lines that each have a time of day near their start mark a log. Most logs are rejected here.
  if (head.split('\n', 2).filter((line) => CLOCK_NEAR_START.test(line)).length === 2) return false;
  if (metricsFormat(head) !== undefined || isCallGraph(head)) return true;
  const lines = firstLines(Buffer.from(head, 'latin1').toString(), TABLE_LINES);
  const isWide =
    head.length >= END_BYTES / 2 && lines.length <= MAX_TITLE_LINES && /^[^{[]{1,200}[,;\t]/.test(head);
  return !/^\s*[{[]/.test(head) && isSeriesTable(isWide ? firstLines(wideHead(file)) : lines);
}

/** Whether a file is the output of a tool, or JSON, whose rows all are measurements. */
function hasOnlyMeasurements(file: Located & { bytes: number }, head: string): boolean {
  const { kind, rows, skipped } = new Preview(Buffer.from(head, 'latin1').toString(), isLogRecord);
  if (kind === undefined || rows.length < MIN_ROWS || skipped.some(isLogRecord)) return false;
  if (skipped.length > (kind === 'json' ? 0 : rows.length * MAX_OTHER_LINES_PER_ROW)) return false;
  if (!rows.every((row) => isMeasurementRow(row))) return false;
  // A program may print figures for a long time before it logs its failure.
  const ends = `${head}\n${fileTail(file)}`;
  const names = new Set(rows.flatMap(({ table }) => table.names));
  const isReport = (line: string): boolean =>
    FAILURE.test(line) &&
    !/\t|=>/.test(line) &&
    !line.split(/\s+/).some((word) => FAILURE.test(word) && names.has(word));
  if (kind === 'printed') return !ends.split('\n').some(isReport);
  return (
    !LOG_MEMBER.test(ends) && !ends.split('\n').some((line) => !line.includes('"') && FAILURE.test(line))
  );
}

const isLabelName = (name: string): boolean => LABEL_COLUMN.test(normalKey(name)) || isOwnerKey(name);

/** Whether a line has a time and words. */
function isLogRecord(line: string): boolean {
  return /\d:\d\d:\d/.test(line) && / [a-z]{2,20} [a-z]{2}/i.test(line);
}

function isMeasurementRow({ table, time, cells }: Preview['rows'][number]): boolean {
  const isJson = table.family !== undefined;
  const keys = table.names.map(normalKey);
  const hasResources =
    keys.some((key) => RESOURCE_COLUMN.test(key)) || (isJson && table.context?.has('host'));
  if (table.names.some((name) => LOG_COLUMN.test(normalKey(name.slice(name.lastIndexOf('.') + 1)))))
    return false;
  // JSON without times may be a snapshot of state, and a name in it may be that of an event.
  if (isJson && !hasResources && ((time === '' && !keys.includes('time')) || keys.includes('name')))
    return false;
  // Without a header, `GET /a 500 12ms` differs from `web-1 218m 322Mi` only by a number without a unit.
  if (table.isHeadless && keys.includes('instance') && cells.some((cell) => /^\d+$/.test(cell))) return false;
  return cells.every((cell, i) => {
    const key = keys[i] ?? '';
    return isMeasurement(cell) || isLabelName(key) || (hasResources && DETAIL_COLUMN.test(key));
  });
}

function wideHead(file: Located): string {
  return tryReading(file, (content) => toUtf8(readHead(content, WIDE_HEAD_BYTES).head).toString()) ?? '';
}

/** Whether lines are CSV with a header, times and numbers, and no column of messages or of requests. */
function isSeriesTable(lines: readonly string[]): boolean {
  const header = findHeader(lines);
  if (header?.names === undefined || header.width < 2 || header.dataLine > MAX_TITLE_LINES + 3) return false;
  // Lines with a time of day above the rows are log records. A single such line is allowed, as the time of the
  // export.
  if (lines.slice(0, header.dataLine - 1).filter((line) => /\d:\d\d:\d/.test(line)).length > 1) return false;
  const all = trimmedRows(lines.slice(header.dataLine - 1), header.delimiter);
  const rows = all.filter(({ cells }) => cells.length === header.width && !repeatsHeader(cells, header));
  // One row in 40, rounded up, may have the wrong width: a total, a cut-off row or a typing error.
  if (all.filter(({ cells }) => cells.length !== header.width).length > Math.ceil(all.length / LINES))
    return false;
  const columns = header.names.map(
    (name, i): SampledColumn => ({ name, cells: rows.map(({ cells }) => cells[i] ?? ''), decimal: '.' }),
  );
  const { time, others } = findTimeColumn(columns, () => false);
  const rest = columns.filter((_, i) => !others.has(i));
  if (messageColumns(header.names.map(normalKey)).length > 0) return false;
  const moments = new Set(columns[time?.column ?? -1]?.cells);
  const areTimesShared = moments.size * 2 <= rows.length;
  // A table of samples may have an error column, as long as most of its cells are empty.
  const isPlain = ({ name, cells }: SampledColumn): boolean =>
    isLabelName(name) || isErrorName(normalKey(name)) || cells.every(isMeasurement);
  const isSampled =
    time !== undefined && (areTimesShared || (rest.every(isPlain) && areEvenlySpaced([...moments])));
  const relevant = rest.filter(
    ({ name, cells }) =>
      !(isSampled && isErrorName(normalKey(name)) && cells.filter(isMissing).length * 2 > cells.length),
  );
  if (
    relevant.some(isEventColumn) ||
    !rest.some((column) => !isLabelName(column.name) && column.cells.some(isQuantity))
  )
    return false;
  // Samples share their times. Rows that mostly have a time of their own and state an outcome, such as `failed`,
  // are events.
  if (!areTimesShared && relevant.some(hasOutcomes)) return false;
  // Rows without times are samples only if they have no column of text.
  return (
    time !== undefined || (rows.length >= MIN_ROWS && rest.every(({ cells }) => cells.every(isMeasurement)))
  );
}

/** Whether there are at least 4 times, all the same distance apart. */
function areEvenlySpaced(cells: readonly string[]): boolean {
  const times = cells.map((cell) => Number(cell) || Date.parse(cell));
  const steps = times.slice(1).map((time, i) => time - (times[i] ?? 0));
  return steps.length > MIN_ROWS && steps.every((step) => step === steps[0]);
}

/** Whether a column shows that each row is an event: it has messages, levels, requests, outcomes or ids. */
function isEventColumn({ name, cells }: SampledColumn): boolean {
  const key = normalKey(name.slice(name.lastIndexOf('.') + 1));
  const texts = cells.filter((cell) => !isMeasurement(cell));
  // A `status` column may be an HTTP status, but not if it holds words such as `up` or `running`.
  if (key === 'status' && texts.some(isStateWord)) return false;
  if (LOG_COLUMN.test(key)) return true;
  if (/status|code/.test(key) && cells.some((cell) => holdsStatus(key, cell))) return true;
  if (isLabelName(name)) return false;
  if (OUTCOME_COLUMN.test(key) && texts.some((cell) => /^\p{L}/u.test(cell))) return true;
  // An error column of requests is empty except in the few rows that failed, so the first rows may show no error.
  if (isErrorName(key) && cells.every(isMissing)) return true;
  const most = (test: (cell: string) => boolean): boolean => texts.filter(test).length * 2 > cells.length;
  // One short phrase, such as `no parent`, may be a label.
  if (most(isProse) && new Set(texts.filter(isProse)).size > 1) return true;
  return (
    texts.some((cell) => (isProse(cell) && countWords(cell) > 2) || holdsRequestLine(cell)) ||
    [holdsLevel, holdsMethod, (cell: string) => RECORD_ID.test(cell)].some(most)
  );
}

function hasOutcomes({ name, cells }: SampledColumn): boolean {
  return !isStateName(normalKey(name)) && !isLabelName(name) && cells.some((cell) => OUTCOME_WORD.test(cell));
}

/**
 * Whether a cell reads like a message. Names such as `New York` and states such as `link down` do not, though they
 * have several words.
 */
function isProse(cell: string): boolean {
  const words = countWords(cell);
  return words > 0 && / \p{Ll}|[\u3040-\u9fff]/u.test(cell) && (words > 2 || !isStateWord(cell));
}

/** Whether a cell is a number, a time, or a placeholder for a missing value. */
function isMeasurement(cell: string): boolean {
  return isQuantity(cell) || isMissing(cell) || isTimeText(cell);
}
