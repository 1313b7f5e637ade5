// Checks the rows of analyze_logs against the records, as a reader would with grep. It needs no labels.
//   node audit.mjs PROJECT_DIR CASES_DIR... [--json] [--only TEXT]
// CASES_DIR/NAME/{logs/,truth.json}. truth: symptom?. NAME-again, a second run of the same incident, is skipped.
// For each `new`, `surge` and `stopped` row, query_sql counts the lines on the row's nodes that equal the quoted one
// (same level and error, words with digits aside). A row may fold more kinds of line, so only these are faults:
//   not_new      the row is `new`, and such a line is earlier than its `time`
//   undercount   the row's interval has more such lines than its `count`
//   goes_on      the row is `new`, such lines follow its `last`, and it has no `total` that includes them
//   not_stopped  such a line is inside the interval in which it is said to have stopped
// true_rows is the share of rows without a fault, and true_answers that of answers in which all rows are true.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readArguments, readCases } from './cases.mjs';
import { mean, report } from './measures.mjs';
import { startServer } from './server.mjs';

const FAULTS = ['not_new', 'undercount', 'goes_on', 'not_stopped'];
const SLACK_MS = 2_000;
const COUNT_TOLERANCE = 1.05;
/** A longer message may have been cut by query_sql. */
const MAX_MESSAGE_CHARS = 280;
const DETAIL_KEYS = ['error', 'err', 'err.message', 'error.message', 'exception.message', 'reason', 'status'];
const DETAIL = `'=' || coalesce(${DETAIL_KEYS.map((key) => `attr(attrs, '${key}')`).join(', ')}, '')`;

const { projectDir, folders, only, json } = readArguments('audit.mjs PROJECT_DIR CASES_DIR...');
const client = await startServer(projectDir, folders);

function quote(text) {
  return `'${String(text).replaceAll("'", "''")}'`;
}

/** The text as a pattern in which numbers and ids may vary, except those that may be a status or an exit code. */
function patternOf(text) {
  const parts = String(text)
    .split(/(\w*\d\w*)/)
    .map((part, i) => (i % 2 === 1 && !/^[1-5]\d\d$/.test(part) ? '\\w*\\d\\w*' : RegExp.escape(part)));
  return quote(`^${parts.join('')}$`);
}

function isCountable(row) {
  const isAboutRequests = row.change === 'surge' && /requests/.test(row.field ?? '');
  return row.change !== 'value' && !isAboutRequests && row.file && row.time && row.nodes;
}

/** Counts the lines like the one that a row quotes. Undefined if that line cannot be matched exactly. */
async function recount(row, analysis_id) {
  const firstRow = async (sql) =>
    (await client.call('query_sql', { analysis_id, sql })).data?.rows?.[0] ?? [];
  const [message, level, detail, records] = await firstRow(
    `SELECT message, coalesce(level, '-'), ${DETAIL}, count(*)
     FROM logs WHERE file = ${quote(row.file)} AND line = ${row.line}`,
  );
  const isWhole = String(message).length <= MAX_MESSAGE_CHARS && !/\n|…|REDACTED/.test(message + detail);
  if (records !== 1 || !isWhole) return undefined;
  const from = Date.parse(row.time);
  const openEnd = row.change === 'stopped' ? Number.MAX_SAFE_INTEGER : from;
  const to = row.last ? Date.parse(row.last) : openEnd;
  const [before, within, after, inside, all] = await firstRow(
    `SELECT total(ms < ${from - SLACK_MS}), total(ms BETWEEN ${from} AND ${to}), total(ms > ${to + SLACK_MS}),
       total(ms BETWEEN ${from + SLACK_MS} AND ${to - SLACK_MS}), count(*)
     FROM logs WHERE node IN (${row.nodes.map(quote)}) AND coalesce(level, '-') = ${quote(level)}
       AND length(message) < 600 AND message REGEXP ${patternOf(message)} AND (${DETAIL}) REGEXP ${patternOf(detail)}`,
  );
  return all ? { before, within, after, inside, all } : undefined;
}

function faultsOf(row, { before, within, after, inside, all }) {
  if (row.change === 'stopped') return inside > 0 ? [`not_stopped: ${inside} lines`] : [];
  // The row's times are not those of the records, so they cannot be compared.
  if (within === 0) return undefined;
  const isNew = row.change === 'new';
  return [
    isNew && before > 0 && `not_new: ${before} earlier`,
    within > row.count * COUNT_TOLERANCE && `undercount: ${row.count} of ${within}`,
    isNew && after > 0 && (row.total ?? 0) < all && `goes_on: ${after} later`,
  ].filter(Boolean);
}

const rows = [];
for (const { name, folder, truth } of readCases(folders, only)) {
  if (name.endsWith('-again') || !existsSync(join(folder, 'logs'))) continue;
  const { data } = await client.call('analyze_logs', {
    paths: [join(folder, 'logs')],
    symptom: truth.symptom,
  });
  for (const row of data?.changes?.filter(isCountable) ?? []) {
    const counts = await recount(row, data.analysis_id);
    const faults = counts && faultsOf(row, counts);
    if (faults === undefined) continue;
    const at = `${row.file}:${row.line}`;
    rows.push({ name, at, text: row.text?.slice(0, 70), faults, is_true: faults.length === 0 });
  }
}
await client.stop();

const answers = [...Map.groupBy(rows, (row) => row.name).values()].map((own) => ({
  is_true: own.every((row) => row.is_true),
}));
const countOf = (fault) => rows.filter((row) => row.faults.some((text) => text.startsWith(fault))).length;
const summary = {
  rows: rows.length,
  answers: answers.length,
  true_rows: mean(rows, 'is_true'),
  true_answers: mean(answers, 'is_true'),
  ...Object.fromEntries(FAULTS.map((fault) => [fault, countOf(fault)])),
};
const lines = rows
  .filter((row) => !row.is_true)
  .map(({ name, at, text, faults }) => `${name} ${at} "${text}": ${faults.join('; ')}`);
report({ summary, rows, lines, json });
