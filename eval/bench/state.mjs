// Measures compare_state on generated snapshots: time and peak memory for each format, each in its own process.
// Usage: npm run bench -- state [--nodes 10] [--mb 50] [--changed 0.001] [FORMAT...]
// `changed` is the share of entries in which each node is behind. On a busy machine, compare the CPU time.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    nodes: { type: 'string', default: '10' },
    mb: { type: 'string', default: '50' },
    changed: { type: 'string', default: '0.001' },
    measure: { type: 'boolean', default: false },
  },
});

const fields = ({ owner, status, version, ts }) => ({ owner, status, version, ts });
const lines = (row, line) => Object.entries(fields(row)).map(line).join('\n');

/** Each format: the text of one entry, and the file around the entries. */
const FORMATS = {
  json: [(row) => `"${row.id}":${JSON.stringify(fields(row))}`, (all) => `{"items":{${all.join(',')}}}`],
  jsonl: [(row) => JSON.stringify(row), (all) => all.join('\n')],
  yaml: [
    (row) => `  ${row.id}:\n${lines(row, ([name, value]) => `    ${name}: ${value}`)}`,
    (all) => `items:\n${all.join('\n')}`,
  ],
  csv: [(row) => Object.values(row).join(','), (all) => `id,owner,status,version,ts\n${all.join('\n')}`],
  properties: [(row) => lines(row, ([name, value]) => `${row.id}.${name}=${value}`), (all) => all.join('\n')],
};

function entry(i, node) {
  const isBehind = (i + node * 7) % Math.round(1 / Number(values.changed)) === 0;
  return {
    id: `item-${1_000_000 + i}`,
    owner: `worker-${100 + (i % 900)}.eu-west.example.internal`,
    status: isBehind ? `queued-${node}` : 'finished',
    version: isBehind ? 10 + node : 99,
    ts: 1_798_906_490 + i,
  };
}

/** Each node starts at another entry, so that no two files are in the same order. */
function generate(folder, format) {
  const [write, wrap] = FORMATS[format];
  const count = Math.floor((Number(values.mb) * 1e6) / (write(entry(1, 0)).length + 1));
  for (let node = 0; node < Number(values.nodes); node++) {
    const all = Array.from({ length: count }, (_, i) => write(entry((i + node * 1009) % count, node)));
    writeFileSync(join(folder, `node-${node}.${format}`), wrap(all));
  }
  return count;
}

/** Runs in the child process. */
async function measure(folder) {
  const { compareState } = await import('../../dist/index.js');
  const startMs = performance.now();
  const { verdict, totals } = await compareState({ paths: [folder] });
  const seconds = (performance.now() - startMs) / 1000;
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  const cost = `${seconds.toFixed(1)} s, ${((userCPUTime + systemCPUTime) / 1e6).toFixed(1)} s of CPU, ${(maxRSS / 1024).toFixed(0)} MB`;
  process.stdout.write(`${verdict} ${JSON.stringify(totals ?? {})}, ${cost}`);
}

function run(format) {
  if (!Object.hasOwn(FORMATS, format)) throw new Error(`formats: ${Object.keys(FORMATS).join(', ')}`);
  const folder = mkdtempSync(join(tmpdir(), 'dsdebug-bench-'));
  try {
    const count = generate(folder, format);
    const self = fileURLToPath(import.meta.url);
    const child = spawnSync(process.execPath, [self, '--measure', folder], { encoding: 'utf8' });
    if (child.status !== 0) throw new Error(`comparing ${format} failed: ${child.stderr}`);
    process.stdout.write(`${format}, ${values.nodes} x ${values.mb} MB, ${count} entries: ${child.stdout}\n`);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

if (values.measure) await measure(positionals[0]);
else for (const format of positionals.length > 0 ? positionals : Object.keys(FORMATS)) run(format);
