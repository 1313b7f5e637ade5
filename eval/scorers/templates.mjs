// Scores `dsdebug templates` on the raw lines of loghub's labelled samples.
//   node templates.mjs PROJECT_DIR LOGHUB_DIR [--json] [--only TEXT]
// LOGHUB_DIR/NAME/{NAME_2k.log,NAME_2k.log_structured.csv}, as in logpai/loghub.
// A group is right if it has exactly the lines of a labelled one. The measures are those of logpai/logparser:
//   grouping_accuracy  the share of lines in a right group
//   group_f1           the F1 score of the right groups, among those found and those labelled
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readArguments } from './cases.mjs';
import { means, report } from './measures.mjs';

/** The end of a row: the columns EventId and EventTemplate. The message before them may hold anything. */
const EVENT_ID = /,(E\d+),(?:"(?:[^"]|"")*"|[^",]*)$/;

const { projectDir, folders, only, json } = readArguments('templates.mjs PROJECT_DIR LOGHUB_DIR');

function readLabels(csvFile) {
  const [, ...lines] = readFileSync(csvFile, 'utf8').trimEnd().split(/\r?\n/);
  return lines.map((text) => {
    const event = EVENT_ID.exec(text)?.[1];
    if (event === undefined) throw new Error(`${csvFile}: no EventId in "${text}"`);
    return { line: Number.parseInt(text, 10), event };
  });
}

/** The id of each line's template, by the number of the line. */
function mine(logFile) {
  const args = [join(projectDir, 'dist/cli.js'), 'templates', logFile, '--jsonl'];
  const printed = execFileSync(process.execPath, args, { encoding: 'utf8', maxBuffer: 2 ** 28 });
  const rows = printed
    .trimEnd()
    .split('\n')
    .map((text) => JSON.parse(text));
  return new Map(rows.map((row) => [row.line, row.template_id]));
}

function score({ name, logFile }) {
  const labels = readLabels(`${logFile}_structured.csv`);
  const templates = mine(logFile);
  const labelled = Map.groupBy(labels, ({ event }) => event);
  const found = Map.groupBy(labels, ({ line }) => templates.get(line) ?? `missing ${line}`);
  const right = [...found.values()].filter((group) => {
    const [{ event }] = group;
    return labelled.get(event).length === group.length && group.every((label) => label.event === event);
  });
  return {
    name,
    grouping_accuracy: right.flat().length / labels.length,
    group_f1: (2 * right.length) / (found.size + labelled.size),
  };
}

const [loghub] = folders;
const rows = readdirSync(loghub)
  .map((name) => ({ name, logFile: join(loghub, name, `${name}_2k.log`) }))
  .filter(({ name, logFile }) => name.includes(only) && existsSync(logFile))
  .map(score);
const lines = rows.map(
  (row) => `${row.name.padEnd(12)} ${row.grouping_accuracy.toFixed(3)} ${row.group_f1.toFixed(3)}`,
);
report({ summary: means(rows, ['grouping_accuracy', 'group_f1']), rows, lines, json });
