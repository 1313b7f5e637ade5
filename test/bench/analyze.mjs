// Measures the CPU time (all threads), wall time and peak resident memory of an analysis, one process per file.
// Run after a build: node test/bench/analyze.mjs [FILE...] [--mib 200] [--rounds 3]
// Without files it generates a text log, a JSON log and a syslog of that size. On a busy machine, compare the best
// round.
import { spawnSync } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, rmSync, statSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    mib: { type: 'string', default: '200' },
    rounds: { type: 'string', default: '3' },
    measure: { type: 'boolean', default: false },
  },
});

/** Runs in the child process: analyzes one file and prints the cost. */
async function measure(file) {
  (await import('../../dist/commands/tune-engine.js')).tuneEngine();
  const { analyzeLogs } = await import('../../dist/analysis/analyze-logs.js');
  const request = { paths: [file], maxFindings: 10, detail: 'concise', maxBytes: 16_384 };
  const { analysis } = await analyzeLogs(request, { baseFolder: '/' });
  const { user, system } = process.cpuUsage();
  const rssMb = process.resourceUsage().maxRSS / 1024;
  const cost = { cpuS: (user + system) / 1e6, wallS: performance.now() / 1000, rssMb };
  const found = { lines: analysis.summary.lines, findings: analysis.findings.length };
  process.stdout.write(JSON.stringify({ ...cost, ...found }));
}

function run(files) {
  for (const file of files) {
    for (let round = 1; round <= Number(values.rounds); round++) {
      const self = fileURLToPath(import.meta.url);
      const child = spawnSync(process.execPath, [self, '--measure', file], { encoding: 'utf8' });
      if (child.status !== 0) throw new Error(`the analysis of ${file} failed: ${child.stderr}`);
      const { cpuS, wallS, rssMb, lines, findings } = JSON.parse(child.stdout);
      const size = `${(statSync(file).size / 2 ** 20).toFixed(0)} MiB, ${lines} lines`;
      const cost = `${cpuS.toFixed(2)} CPU s, ${wallS.toFixed(2)} s, ${rssMb.toFixed(0)} MB`;
      process.stdout.write(`${file} (${size}), round ${round}: ${cost}, ${findings} findings\n`);
    }
  }
}

function runOnGenerated(mib) {
  const folder = mkdtempSync(join(tmpdir(), 'dsdebug-bench-'));
  try {
    const files = { 'server.log': textLine, 'app.jsonl': jsonLine, syslog: syslogLine };
    for (const [name, formatLine] of Object.entries(files)) generate(join(folder, name), mib, formatLine);
    run(Object.keys(files).map((name) => join(folder, name)));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Writes routine cluster logs. Between 75% and 77% of the file, one node is unreachable. */
function generate(path, mib, formatLine) {
  const fd = openSync(path, 'w');
  const limit = mib * 2 ** 20;
  let written = 0;
  let timeMs = Date.UTC(2026, 0, 1);
  while (written < limit) {
    let chunk = '';
    for (let i = 0; i < 1000; i++) {
      timeMs += random(20);
      const isFailure = written > limit * 0.75 && written < limit * 0.77 && random(5) === 0;
      chunk += `${formatLine(new Date(timeMs).toISOString(), isFailure)}\n`;
    }
    written += writeSync(fd, chunk);
  }
  closeSync(fd);
}

const MESSAGES = [
  () => `Accepted connection from /10.0.${random(8)}.${random(250)}:${1024 + random(60000)}`,
  () => `Applied entry ${random(1e9)} of term ${7 + random(3)} in ${random(40)} ms`,
  () => `Snapshot ${hex(12)} written, ${random(1e6)} bytes`,
  () => `GET /api/v1/orders/${random(1e5)} took ${random(300)} ms, status 200`,
  () => `Compacted ${random(900)} segments of partition orders-${random(64)}`,
  () => `Session 0x${hex(16)} closed by client ${hex(8)}`,
];
const nextMessage = (isFailure) =>
  isFailure
    ? 'Failed to send to peer node-3 (10.0.0.3:2380): connection refused'
    : MESSAGES[random(MESSAGES.length)]();

function textLine(time, isFailure) {
  const clock = time.slice(0, 23).replace('T', ' ').replace('.', ',');
  const level = isFailure ? 'WARN ' : 'INFO ';
  return `${clock} ${level} [node-${1 + random(2)}-io-${random(16)}] org.example.store.Replica: ${nextMessage(isFailure)}`;
}

function jsonLine(time, isFailure) {
  const level = isFailure ? 'warn' : 'info';
  const node = `node-${1 + random(2)}`;
  return JSON.stringify({
    level,
    ts: time,
    node,
    caller: 'store/replica.go:120',
    msg: nextMessage(isFailure),
    trace_id: hex(32),
  });
}

/** Mixes in cron lines, so that the analysis has to separate two programs. */
function syslogLine(time, isFailure) {
  const text =
    random(500) === 0 ? 'CRON[77]: (root) CMD (run-parts)' : `replica[412]: ${nextMessage(isFailure)}`;
  return `${time} node-${1 + random(2)} ${text}`;
}

function hex(digits) {
  let text = '';
  for (let i = 0; i < digits; i++) text += '0123456789abcdef'[random(16)];
  return text;
}

/** A reproducible random integer below `limit` (an LCG with the constants of Numerical Recipes). */
function random(limit) {
  random.state = (Math.imul(random.state ?? 1, 1664525) + 1013904223) >>> 0;
  return Math.floor((random.state / 2 ** 32) * limit);
}

if (values.measure) await measure(positionals[0]);
else if (positionals.length > 0) run(positionals.map((file) => resolve(file)));
else runOnGenerated(Number(values.mib));
