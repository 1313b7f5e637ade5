/**
 * The `around` argument of `query_logs`: shows whole lines around one line of any text file, like `grep -C`. A *record*
 * is one log entry, and the *table* has a row for each record.
 */

import { partitionPoint } from '#common/binary-search';
import type { RunContext } from '#common/run-context';
import { cleanName } from '#common/safety/clean-text';
import { MAX_QUOTE_CHARS, quoteLine } from '#common/safety/quote-line';
import { jsonBytes } from '#common/safety/safe-output';
import { truncateText } from '#common/shorten';
import { fitToSize } from '#common/size/fit-to-size';
import { UserError } from '#common/user-error';
import { type LogFile, lineNumberAt } from '#formats/logs/event';
import { type LineWindow, readLinesAround } from '#formats/logs/lines-around';
import type { Inputs } from '#telemetry/table/inputs';
import type { TableFile } from '#telemetry/table/table';
import type { TableAccess } from '#telemetry/table/table-access';
import type { QueryAnswer, RecordRow } from './answer-schema.ts';
import type { QueryArguments } from './arguments.ts';
import { streamsNamed } from './filters.ts';
import { recordRow } from './record-row.ts';

export interface AroundRequest extends NonNullable<QueryArguments['around']> {
  /** If set, only the lines of these nodes are shown and counted. */
  nodes: string[] | undefined;
  asLines: boolean;
  maxBytes: number;
}

const FILES_SHOWN = 8;

/**
 * Answers with a row for each line that is not blank. A line that starts a record also has the record's time, node and
 * level. A line with several records has a row for each.
 * @param input the notices and warnings about the input, to include in the answer
 * @throws UserError unless the request names one text file
 */
export async function queryAround(
  access: TableAccess,
  request: AroundRequest,
  input: { notices: string[]; warnings: string[] },
  context: RunContext,
): Promise<QueryAnswer> {
  const { inputs, table } = access.loaded;
  const log = findFile(inputs, request.file);
  const file = table.files.find((read) => read.log === log);
  const window = { first: Math.max(1, request.line - request.before), last: request.line + request.after };
  const windows = file && request.nodes ? linesOfNodes(access, file, request.nodes, request) : [window];
  const { texts, reached, problem } = await readLinesAround(log, windows, context);
  // The line numbers of a document count its records.
  if (file?.pipeline.context.isDocument) texts.clear();
  const starts = Map.groupBy(
    file === undefined ? [] : rowsIn(access, file, windows),
    (row) => table.line[row] ?? 0,
  );
  const quote = (text: string): string => quoteLine(text, request.maxBytes);
  const rowsAt = (line: number): RecordRow[] => {
    const [text, rows = []] = [texts.get(line), starts.get(line)];
    if (rows.length === 0) return [{ file: log.name, line, text: quote(text ?? '') }];
    return rows.slice(0, MAX_RECORDS_IN_LINE).map((row) => {
      const { event, node } = access.record(row);
      const { more_lines, ...record } = recordRow(
        log.name,
        event,
        node,
        quote((rows.length === 1 && text) || event.raw),
      );
      return record;
    });
  };
  const numbers = [...new Set([...texts.keys(), ...starts.keys()])].sort((a, b) => a - b);
  const rows = numbers.flatMap(rowsAt).filter(({ text }) => text !== '');
  const cut = problem === undefined ? [] : [`Partial: ${log.name} could be read only up to line ${reached}.`];
  const answer: QueryAnswer = {
    notice: [...cut, ...input.notices].join(' '),
    root: inputs.root,
    records: [],
    total: numbers.reduce(
      (sum, line) => sum + Math.max(0, (starts.get(line)?.length ?? 0) - MAX_RECORDS_IN_LINE),
      rows.length,
    ),
    warnings: [...input.warnings, ...(problem === undefined ? [] : [problem])],
  };
  if (problem === undefined && rows.length === 0)
    answer.hint =
      reached < window.first ? `${log.name} ends before line ${window.first}.` : 'These lines are blank.';
  return fitAround(answer, rows, request);
}

/** Limits the work for a line with very many records. No answer has room for more. */
const MAX_RECORDS_IN_LINE = 1_000;

function rowsIn(
  { loaded }: TableAccess,
  { firstRow, endRow }: TableFile,
  windows: readonly LineWindow[],
): number[] {
  const rows: number[] = [];
  const [from, to] = [windows[0]?.first ?? 0, windows.at(-1)?.last ?? 0];
  for (let row = firstRow; row < endRow; row++) {
    const line = loaded.table.line[row] ?? 0;
    if (line >= from && line <= to && windows.some(({ first, last }) => line >= first && line <= last))
      rows.push(row);
  }
  return rows;
}

/**
 * The lines of some nodes that are nearest to the requested line, in ascending order.
 * @throws UserError if the nodes have no line in the file
 */
function linesOfNodes(
  { loaded, reader }: TableAccess,
  file: TableFile,
  nodes: readonly string[],
  { line, before, after }: AroundRequest,
): LineWindow[] {
  const { table } = loaded;
  const isWanted = streamsNamed(loaded, nodes);
  const rows: number[] = [];
  for (let row = file.firstRow; row < file.endRow; row++)
    if (isWanted[table.stream[row] ?? 0]) rows.push(row);
  if (rows.length === 0) {
    const names = new Set(loaded.nodes.byStream.filter((_, stream) => table.streams[stream]?.file === file));
    throw new UserError(
      `${file.log.name} has no line of ${nodes.join(' or ')}; leave "nodes" out, or give one of: ${[...names].slice(0, FILES_SHOWN).join(', ')}`,
    );
  }
  rows.sort((a, b) => (table.line[a] ?? 0) - (table.line[b] ?? 0));
  const next = partitionPoint(rows.length, (i) => (table.line[rows[i] ?? 0] ?? 0) <= line);
  const lines = rows.slice(Math.max(0, next - before - 1), next + after).flatMap((row) => {
    const event = reader.event(row);
    return Array.from({ length: 1 + (event.rest?.length ?? 0) }, (_, offset) => lineNumberAt(event, offset));
  });
  const sorted = [...new Set(lines)].sort((a, b) => a - b);
  const at = partitionPoint(sorted.length, (i) => (sorted[i] ?? 0) < line);
  const end = at + Number(sorted[at] === line) + after;
  return sorted.slice(Math.max(0, at - before), end).map((first) => ({ first, last: first }));
}

/** Finds a text file by its name under the root, its absolute path, or a unique suffix of its path. */
function findFile({ root, files, others, skipped }: Inputs, wanted: string): LogFile {
  const name = wanted.replace(/\\/g, '/').replace(/^\.\//, '');
  const entries = [...files.map((file) => ({ ...file, file, reason: '' })), ...others, ...skipped];
  const all = [...Map.groupBy(entries, ({ path }) => path).values()].flatMap((same) => same[0] ?? []);
  const exact = all.filter(
    (file) => file.name === name || file.path === wanted || cleanName(file.name) === wanted,
  );
  const alike = all.filter((file) => `/${file.name}`.endsWith(`/${name}`) || name.endsWith(`/${file.name}`));
  const [found] = exact.length > 0 || alike.length > 1 ? exact : alike;
  if (found?.file !== undefined) return found.file;
  if (found !== undefined && 'reason' in found)
    throw new UserError(`"around.file" ${found.name} cannot be shown: ${found.reason}`);
  const choices = alike.length > 1 ? alike : all;
  const listed = choices.slice(0, FILES_SHOWN).map((file) => file.name);
  throw new UserError(
    `"around.file" ${alike.length > 1 ? 'matches several files' : 'matches no file'}: "${wanted.slice(0, 120)}"; ` +
      `expected one of: ${listed.join(', ')}${choices.length > listed.length ? ', ...' : ''} (relative to ${root})`,
  );
}

/** Fits the answer into `maxBytes`: shortens the other lines, then drops the farthest, then cuts the requested line. */
function fitAround(
  answer: QueryAnswer,
  rows: readonly RecordRow[],
  { line, maxBytes, asLines }: AroundRequest,
): QueryAnswer {
  const nearestFirst = rows.toSorted((a, b) => Math.abs(a.line - line) - Math.abs(b.line - line));
  const more = 'raise "max_bytes"';
  return fitToSize(maxBytes, {
    caps: { rows: rows.length, otherChars: maxBytes, ownChars: maxBytes },
    reductions: [
      { shrink: 'otherChars', to: MAX_QUOTE_CHARS },
      { shrink: 'rows', to: 1 },
      { shrink: 'ownChars', to: MAX_QUOTE_CHARS },
    ],
    build(caps, omitted): QueryAnswer {
      const shown = nearestFirst
        .slice(0, caps.rows)
        .map((row, i) => ({
          ...row,
          text: truncateText(row.text ?? '', i === 0 ? caps.ownChars : caps.otherChars),
        }))
        .sort((a, b) => a.line - b.line);
      const outer = answer.total - shown.length;
      const ends = shown.filter(
        ({ text }) => text.length >= MAX_QUOTE_CHARS - 1 && text.endsWith('…'),
      ).length;
      if (outer > 0)
        omitted.add({
          what: `outer context lines (lower "around.before" and "around.after", or ${more})`,
          count: outer,
        });
      if (ends > 0)
        omitted.add({ what: `ends of long lines (${more}, or search them with "text")`, count: ends });
      return asLines
        ? { ...answer, lines: shown.map((row) => `${row.line}: ${row.text}`) }
        : { ...answer, records: shown };
    },
    measure: jsonBytes,
  });
}
