// Analyses the lab's recordings and prints how often the diagnosis is right. Needs a build; see USAGE.
import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import envPaths from 'env-paths';
import { analyzeIncidents } from './analyze.mjs';
import { extractCorpus } from './extract-corpus.mjs';
import { labelledIncidents } from './labelled-incidents.mjs';
import { scoreRecording, totalsOf } from './score.mjs';

const USAGE = `Usage: npm run eval:corpus -- [OPTIONS]
  --subset      the recordings in the tree, instead of the full corpus from the git history
  --only TEXT   only recordings whose name contains TEXT
  --every N     only every Nth recording, in name order (after --only)
  --offset N    skip the first N recordings (after --only, before --every)
  --rows FILE   also write one line of JSON per recording to FILE
  --json        print the totals as JSON
  --cache DIR   where to extract the full corpus (default: the user's cache folder)
`;
const SUBSET = fileURLToPath(new URL('../recordings', import.meta.url));
const LABELS = {
  exact: 'exact pattern',
  accepted: 'accepted pattern',
  topThree: 'accepted pattern in the first three findings or alternatives',
  culprit: 'culprit',
  onset: 'onset within 10 s',
  sureAndWrong: 'sure and wrong',
  severe: 'right first findings that are high or critical',
  falseAlarm: 'healthy runs with a high or critical finding',
  named: 'faults named in multi-fault runs',
};

const options = readOptions();
const incidents = selectIncidents(options);
// Fail on a path that cannot be written before the analysis, not after it.
if (options.rows !== undefined) orExit(() => writeFileSync(options.rows, '', { flag: 'a' }));
const answers = await analyzeIncidents(incidents);
const rows = incidents.map((incident, i) => scoreRecording(incident, answers[i]));
if (options.rows !== undefined)
  writeFileSync(options.rows, rows.map((row) => `${JSON.stringify(row)}\n`).join(''));
process.stdout.write(options.json ? `${JSON.stringify(totalsOf(rows))}\n` : formatTotals(rows));

function readOptions() {
  const { values } = orExit(
    () =>
      parseArgs({
        options: {
          subset: { type: 'boolean' },
          only: { type: 'string', default: '' },
          every: { type: 'string', default: '1' },
          offset: { type: 'string', default: '0' },
          rows: { type: 'string' },
          json: { type: 'boolean' },
          cache: { type: 'string', default: envPaths('dsdebug', { suffix: '' }).cache },
          help: { type: 'boolean' },
        },
      }),
    USAGE,
  );
  if (values.help) {
    process.stdout.write(USAGE);
    process.exit(0);
  }
  if (!/^[1-9]\d*$/.test(values.every)) exit(`--every takes a positive integer, not "${values.every}".`);
  if (!/^\d+$/.test(values.offset)) exit(`--offset takes a whole number, not "${values.offset}".`);
  return { ...values, every: Number(values.every), offset: Number(values.offset) };
}

function selectIncidents({ subset, cache, only, every, offset }) {
  const folder = subset ? SUBSET : orExit(() => extractCorpus(cache));
  const matching = labelledIncidents([folder]).filter(({ name }) => name.includes(only));
  if (matching.length === 0) exit(`No recording has "${only}" in its name. Names are SYSTEM-SCENARIO.`);
  return matching.slice(offset).filter((_, i) => i % every === 0);
}

function formatTotals(rows) {
  const countOf = (kind) => rows.filter((row) => row.kind === kind).length;
  const width = Math.max(...Object.values(LABELS).map((label) => label.length));
  const lines = Object.entries(totalsOf(rows))
    .filter(([, { of }]) => of > 0)
    .map(
      ([measure, { count, of }]) =>
        `${LABELS[measure].padEnd(width)}  ${(count / of).toFixed(3)}  ${count} of ${of}\n`,
    );
  const kinds = `${countOf('fault')} with one fault, ${countOf('healthy')} healthy, ${countOf('multi-fault')} multi-fault`;
  return `${rows.length} ${rows.length === 1 ? 'recording' : 'recordings'}: ${kinds}\n${lines.join('')}`;
}

function orExit(action, advice = '') {
  try {
    return action();
  } catch (error) {
    return exit(`${error.message}\n${advice}`.trimEnd());
  }
}

function exit(message) {
  process.stderr.write(`${message}\n`);
  process.exit(2);
}
