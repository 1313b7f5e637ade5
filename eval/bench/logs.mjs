// Compares the analysis of logs with a `JSON.parse` loop, ripgrep, lnav and DuckDB: npm run bench -- logs [MIB] [--otlp | --shapes]
// With --otlp it measures only the rows for OTLP, and with --shapes only the ordinary logs of many shapes.
// Runs on Linux and macOS. Exits with 1 if an analysis skips lines or misses the planted fault.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { availableParallelism, cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { OTLP_FOLDERS } from './generate-otlp.mjs';
import { SHAPES, writeShape } from './generate-shapes.mjs';
import { CLI } from './mcp-client.mjs';
import { canMeasureMemory } from './measure-command.mjs';
import { withServer } from './measure-server.mjs';
import {
  ABSENT_TEXT,
  duckDbLineRows,
  duckDbMessageRows,
  errorPipelineRows,
  lnavRows,
  parseLoopRow,
  ripgrepRows,
} from './peers.mjs';
import { medianCost, renderTable } from './table.mjs';

const DEFAULT_MIB = 200;
/** The logs of many shapes have this share of the size. */
const SHAPE_SHARE = 0.1;
const STARTUP_ROUNDS = 5;
/** Long enough for a server to warm up. */
const IDLE_MS = 4_000;
/** Long enough for any size, so that every analysis reads all of its input. */
const BUDGET_MS = 3_600_000;
const GENERATOR = [
  'encode-otlp.mjs',
  'generate-logs.mjs',
  'generate-otlp.mjs',
  'log-formats.mjs',
  'log-messages.mjs',
  'random.mjs',
];
/** Logs of real programs, from the archives in `eval/recordings`. */
const RECORDED = {
  'small case': { archive: 'subset.tar.gz', paths: 'nestjs-release-leaks/logs' },
  'medium case': { archive: 'fixtures/combine.tar.gz', paths: 'mongodb-*/logs/*' },
};

const beside = (name) => fileURLToPath(new URL(name, import.meta.url));
const metaOf = (logs) => JSON.parse(readFileSync(join(logs, 'meta.json'), 'utf8'));
const progress = (text) => process.stderr.write(`${text}\n`);

/** The folder with the generated logs. They are kept for the next run, until the generator changes. */
function logsOf(mib) {
  const hash = createHash('sha256');
  for (const name of GENERATOR) hash.update(readFileSync(beside(name)));
  const folder = join(tmpdir(), `dsdebug-bench-${mib}-${hash.digest('hex').slice(0, 8)}`);
  if (existsSync(join(folder, 'meta.json'))) return folder;
  progress(`Generating ${folder}`);
  const draft = mkdtempSync(`${folder}-draft-`);
  try {
    execFileSync(process.execPath, [beside('generate-logs.mjs'), draft, String(mib)], { stdio: 'inherit' });
    rmSync(folder, { recursive: true, force: true });
    renameSync(draft, folder);
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
  return folder;
}

/** Runs `use` on a server whose cache and memory store are in `home`. */
function withDsdebug(logs, home, use) {
  const env = {
    DSDEBUG_CACHE: join(home, 'cache'),
    DSDEBUG_CACHE_MB: undefined,
    DSDEBUG_DB: join(home, 'memory.db'),
    DSDEBUG_BUDGET_MS: String(BUDGET_MS),
  };
  return withServer([CLI, 'serve', logs], env, use);
}

/** Says whether an analysis read everything and blames the culprit. Logs alone give no suspect, so their verdict must name it. */
function checkAnalysis({ verdict, suspects: [first] = [], summary }, unit, count, culprit) {
  if (summary[unit] !== count)
    return { isWrong: true, result: `WRONG: read ${summary[unit]} of ${count} ${unit}` };
  const isWrong = first === undefined ? !verdict.includes(culprit) : first.component !== culprit;
  return { isWrong, result: isWrong ? `WRONG, the fault is on ${culprit}` : `${culprit}: correct` };
}

async function dsdebugRows(logs, work) {
  const { lines, dealt, culprit, middleMs } = metaOf(logs);
  const rows = [];
  const measure = async ({ call }, task, tool, input, describe) => {
    progress(`dsdebug: ${task}`);
    const { answer, ...cost } = await call(tool, input);
    rows.push({ program: 'dsdebug', task, ...cost, ...describe(answer) });
    return answer;
  };
  const analyze = (server, task, name) =>
    measure(server, task, 'analyze_logs', { paths: [join(logs, name)], format: 'fields' }, (answer) =>
      checkAnalysis(answer, 'lines', lines[name], culprit),
    );
  const query = (server, task, input) =>
    measure(server, task, 'query_logs', input, ({ total = 0 }) => ({ result: `${total} records` }));
  // All servers for one input share a cache, which is empty for the first.
  const serve = (name, use) => withDsdebug(logs, join(work, name), use);

  for (const [task, { archive, paths }] of Object.entries(RECORDED)) {
    const folder = mkdtempSync(join(work, 'recorded-'));
    execFileSync('tar', ['-xzf', beside(`../recordings/${archive}`), '-C', folder]);
    for (const [idleMs, suffix] of [
      [0, ''],
      [IDLE_MS, ', warm server'],
    ])
      await withDsdebug(folder, join(work, task + suffix), async (server) => {
        await sleep(idleMs);
        await measure(
          server,
          task + suffix,
          'analyze_logs',
          { paths: [join(folder, paths)], format: 'fields' },
          ({ summary }) => ({
            result: `${(summary.bytes / 2 ** 20).toFixed(1)} MiB in ${summary.files} files`,
          }),
        );
      });
  }
  for (const { nodes, mib } of dealt) {
    const name = `nodes-${nodes}`;
    await serve(name, (server) => analyze(server, `${mib} MiB in ${nodes} files, JSON`, name));
    await serve(name, (server) =>
      query(server, `first query, ${mib} MiB in ${nodes} files`, { paths: [join(logs, name)] }),
    );
  }
  for (const [name, kind] of Object.entries({ 'app.jsonl': 'JSON', 'mixed.log': 'text' })) {
    await serve(name, async (server) => {
      await analyze(server, `first analysis, ${kind}`, name);
      await analyze(server, `same analysis again, ${kind}`, name);
    });
    await serve(name, async (server) => {
      const paths = [join(logs, name)];
      const [since, until] = [middleMs, middleMs + 60_000].map((ms) => new Date(ms).toISOString());
      await query(server, `first query, ${kind}`, { paths });
      await query(server, `query for absent text, ${kind}`, { paths, text: ABSENT_TEXT });
      await query(server, `query for one minute, ${kind}`, { paths, since, until });
      await query(server, `query by template, ${kind}`, { paths, group_by: 'template' });
      await query(server, `query on a field, ${kind}`, { paths, where: ['items>60'] });
    });
  }
  return rows;
}

/** The same exports in each layout. ripgrep and lnav get the JSON file with both signals. */
async function otlpRows(logs, work) {
  const { mib, spans, culprit } = metaOf(logs).otlp;
  const file = join(logs, OTLP_FOLDERS.mixed, 'signals.jsonl');
  const rows = [...ripgrepRows(file, 'OTLP JSON'), ...lnavRows(file, 'OTLP JSON', work)];
  for (const [name, task] of [
    [OTLP_FOLDERS.json, `${mib} MiB of OTLP JSON, a file for each signal`],
    [OTLP_FOLDERS.mixed, 'the same in one file'],
    [OTLP_FOLDERS.protobuf, 'the same as protobuf'],
  ]) {
    progress(`dsdebug: ${task}`);
    const { answer, ...cost } = await withDsdebug(logs, join(work, name), ({ call }) =>
      call('analyze_logs', { paths: [join(logs, name)], format: 'fields' }),
    );
    rows.push({ program: 'dsdebug', task, ...cost, ...checkAnalysis(answer, 'spans', spans, culprit) });
  }
  return rows;
}

/** Each shape against the plain log, which is the first. */
async function shapeRows(mib, work) {
  const rows = [];
  for (const name of Object.keys(SHAPES)) {
    const task = `${mib} MiB: ${name}`;
    progress(`dsdebug: ${task}`);
    const folder = writeShape(join(work, 'shapes'), name, mib * 2 ** 20);
    const { answer, ...cost } = await withDsdebug(folder, `${folder}-home`, ({ call }) =>
      call('analyze_logs', { paths: [folder], format: 'fields' }),
    );
    rmSync(folder, { recursive: true });
    // Lines without a header are in no known format, which the verdict rightly says.
    const isPartial = /^Partial result: (?!not understood)/.test(answer.verdict);
    const result = `${(cost.cpuS / (rows[0] ?? cost).cpuS).toFixed(1)} times the plain log${isPartial ? ', PARTIAL' : ''}`;
    rows.push({ program: 'dsdebug', task, ...cost, result, isWrong: isPartial });
  }
  return rows;
}

/** The longest ping and the highest peak among the tool calls. */
function worstRows(rows) {
  const calls = rows.filter(({ pingMs }) => pingMs !== undefined);
  const worstOf = (key) => calls.reduce((worst, row) => (row[key] > worst[key] ? row : worst));
  const [slowest, largest] = ['pingMs', 'peakMib'].map(worstOf);
  return [
    {
      program: 'dsdebug',
      task: 'longest unanswered ping',
      wallS: slowest.pingMs / 1000,
      result: slowest.task,
    },
    { program: 'dsdebug', task: 'peak memory', peakMib: largest.peakMib, result: largest.task },
  ];
}

/** The two servers alternate, so that load affects both equally. */
async function startupRows(logs, work) {
  progress('Startup');
  const [own, bare] = [[], []];
  for (let round = 0; round < STARTUP_ROUNDS; round++) {
    own.push(await withDsdebug(logs, join(work, 'startup'), ({ startup }) => startup));
    bare.push(await withServer([beside('bare-server.mjs')], {}, ({ startup }) => startup));
  }
  const [ownCost, bareCost] = [own, bare].map(medianCost);
  const result = `${(ownCost.cpuS / bareCost.cpuS).toFixed(2)} times the minimal server's CPU time`;
  return [
    { program: 'dsdebug', task: 'start and initialize', ...ownCost, result },
    { program: 'minimal MCP server', task: 'start and initialize', ...bareCost },
  ];
}

/** @param part `--otlp` or `--shapes` to measure only that */
async function run(mib, part) {
  const logs = logsOf(mib);
  const [jsonFile, textFile] = [join(logs, 'app.jsonl'), join(logs, 'mixed.log')];
  const work = mkdtempSync(join(tmpdir(), 'dsdebug-bench-work-'));
  try {
    progress('JSON.parse, ripgrep, lnav and DuckDB');
    const reference = parseLoopRow(jsonFile);
    const rows = [reference];
    if (part === undefined)
      rows.push(
        ...ripgrepRows(jsonFile, 'JSON'),
        ...lnavRows(textFile, 'text', work),
        ...errorPipelineRows(jsonFile, 'JSON'),
        ...errorPipelineRows(textFile, 'text'),
        ...duckDbMessageRows(jsonFile),
        ...duckDbLineRows([textFile], 'text'),
        ...(await dsdebugRows(logs, work)),
      );
    if (part !== '--shapes') rows.push(...(await otlpRows(logs, work)));
    if (part !== '--otlp') rows.push(...(await shapeRows(mib * SHAPE_SHARE, work)));
    rows.push(...worstRows(rows));
    if (part === undefined) rows.push(...(await startupRows(logs, work)));
    const machine = `${availableParallelism()} cores (${cpus()[0]?.model}), ${process.platform}`;
    const notes = [
      `${mib} MiB per file; ${machine}, Node ${process.versions.node}.`,
      'J is the CPU time of the first row. CPU time covers all threads.',
      "A tool call is measured once, and its memory is the server's peak so far. lnav runs once too. Other rows are medians.",
      ...(canMeasureMemory
        ? []
        : ['Peak memory of the other programs needs /usr/bin/time: apt install time.']),
    ];
    process.stdout.write(`\n${renderTable(rows, reference.cpuS)}\n\n${notes.join('\n')}\n`);
    return rows.some((row) => row.isWrong) ? 1 : 0;
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

const args = process.argv.slice(2);
const part = args.find((arg) => arg === '--otlp' || arg === '--shapes');
const [size = String(DEFAULT_MIB), ...extra] = args.filter((arg) => arg !== part);
if (process.platform === 'win32') {
  progress('The benchmark measures other programs through sh. Run it on Linux, macOS or WSL.');
  process.exitCode = 2;
} else if (!/^[1-9]\d*$/.test(size) || extra.length > 0) {
  progress(`Expected one size in MiB, such as ${DEFAULT_MIB}, but got "${[size, ...extra].join(' ')}".`);
  progress('Usage: npm run bench -- logs [MIB] [--otlp | --shapes]');
  process.exitCode = 2;
} else process.exitCode = await run(Number(size), part);
