// Times the tools on recorded incidents, beside ripgrep, DuckDB and lnav: npm run bench -- real CASE...
// A case is a folder with `logs/`, and perhaps `baseline/`. Each figure is the CPU time of one call in a new process.
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { analyzeLogs } from '../../dist/index.js';
import { duckDbLineRows, errorPipelineRows, lnavRows } from './peers.mjs';
import { INTERFACES, timeCall } from './time-call.mjs';

const SQL = 'SELECT node, level, count(DISTINCT message) FROM logs GROUP BY 1, 2';

/** For each tool that the case has input for: its function, its arguments and its command line. */
function callsFor(folder, { summary: { events, spans, series }, verdict: symptoms }) {
  const [logs, baseline] = ['logs', 'baseline'].map((name) => join(folder, name));
  const paths = [logs];
  const sql = events ? SQL : `SELECT name, count(*) FROM ${spans ? 'spans' : 'metrics'} GROUP BY 1`;
  return {
    analyze_logs: ['analyzeLogs', { paths }, ['analyze', logs]],
    query_logs: events && ['queryLogs', { paths, group_by: 'kind' }, ['query', logs, '--group-by', 'kind']],
    query_sql: ['querySql', { paths, sql }, ['sql', logs, '--sql', sql]],
    find_differences: existsSync(baseline) && [
      'findDifferences',
      { paths, baseline_paths: [baseline] },
      ['diff', logs, '--baseline', baseline],
    ],
    reconstruct_trace: spans && ['reconstructTrace', { paths }, ['trace', logs]],
    analyze_metrics: series && ['analyzeMetrics', { paths }, ['metrics', logs]],
    match_failure_pattern: ['matchFailurePattern', { symptoms }, ['match', `--symptoms=${symptoms}`]],
  };
}

function printRow(cells) {
  const texts = cells.map((cell) => (typeof cell === 'number' ? cell.toFixed(2) : (cell ?? '')));
  process.stdout.write(`| ${texts.join(' | ')} |\n`);
}

async function measureCase(folder, work) {
  const logs = join(folder, 'logs');
  const analysis = await analyzeLogs({ paths: [logs] });
  for (const [tool, call] of Object.entries(callsFor(folder, analysis)))
    if (call) printRow([basename(folder), tool, ...(await timeCall(folder, tool, call))]);
  const files = readdirSync(logs, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name));
  const peers = [errorPipelineRows(logs, 'all'), duckDbLineRows(files, 'all'), lnavRows(logs, 'all', work)];
  for (const { program, task, cpuS, result } of peers.flat())
    printRow([basename(folder), `${program}, ${task}: ${result}`, undefined, cpuS, undefined]);
}

const cases = process.argv.slice(2).map((folder) => resolve(folder));
if (cases.length === 0 || cases.some((folder) => !existsSync(join(folder, 'logs')))) {
  process.stderr.write('Usage: npm run bench -- real CASE...\nEach CASE is a folder with logs/ in it.\n');
  process.exit(2);
}
const work = mkdtempSync(join(tmpdir(), 'dsdebug-bench-'));
process.env.DSDEBUG_DB = join(work, 'memory.db');
process.env.DSDEBUG_CACHE = join(work, 'cache');
try {
  printRow(['case', 'tool', ...INTERFACES]);
  printRow(['---', '---', ...INTERFACES.map(() => '---:')]);
  for (const folder of cases) await measureCase(folder, work);
} finally {
  rmSync(work, { recursive: true, force: true });
}
