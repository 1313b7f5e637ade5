// Times each tool over MCP, on the command line and in the library, on a small and a large input of a job queue.
// Usage: npm run bench -- interfaces [TOOL...]. Each figure is the CPU time of one call in a new process. Over MCP
// and in the library it is without the start of that process.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { createRandom } from './random.mjs';
import { INTERFACES, inLibrary, timeCall } from './time-call.mjs';

const START_MS = Date.UTC(2026, 5, 3, 9);
const SIZES = { small: 200, large: 100_000 };
const WORKERS = 6;
const SQL = "SELECT node, percentile(attr(attrs, 'took_ms'), 95) FROM logs GROUP BY 1";
const REPORT = 'workers time out after a failover and some jobs run twice';

/** Writes the inputs for a number of jobs. From the middle on, those of one worker time out. */
function writeInputs(folder, jobs) {
  const random = createRandom(jobs);
  const files = new Map();
  const add = (name, line) => files.get(name)?.push(line) ?? files.set(name, [line]);
  const attribute = (key, stringValue) => ({ key, value: { stringValue } });
  add('metrics.csv', ['time', ...Array.from({ length: WORKERS }, (_, i) => `worker-${i}:took_ms`)].join());
  for (let job = 0; job < jobs; job++) {
    const [ms, worker] = [START_MS + job * 40, `worker-${job % WORKERS}`];
    const time = new Date(ms).toISOString();
    const isLate = job > jobs / 2;
    const fails = isLate && job % WORKERS === 2;
    const tookMs = fails ? 3000 : 5 + Math.floor(random.fraction() * 30);
    add(
      `logs/${worker}.log`,
      `${time} INFO [pool-${job % 4}] q.Runner - leased job=j${job} queue=mail attempt=1`,
    );
    add(
      `logs/${worker}.log`,
      `${time} ${fails ? 'ERROR' : 'INFO'} [pool-${job % 4}] q.Runner - ${fails ? 'store timed out for' : 'finished'} job=j${job} took_ms=${tookMs}`,
    );
    const span = (id, parent, name, kind) => ({
      traceId: (job + 1).toString(16).padStart(32, '0'),
      spanId: id.repeat(16),
      parentSpanId: parent.repeat(16),
      name,
      kind,
      startTimeUnixNano: `${ms}000000`,
      endTimeUnixNano: `${ms + tookMs}000000`,
      status: { code: fails ? 2 : 0 },
    });
    const resource = { attributes: [attribute('service.name', 'worker'), attribute('host.name', worker)] };
    const spans = [span('1', '', 'run job', 2), span('2', '1', 'store put', 3)];
    add('spans.jsonl', JSON.stringify({ resourceSpans: [{ resource, scopeSpans: [{ spans }] }] }));
    const levels = Array.from(
      { length: WORKERS },
      (_, i) => (isLate && i === 2 ? 3000 : 20) + random.fraction() * 9,
    );
    add('metrics.csv', [time, ...levels.map((level) => level.toFixed(1))].join());
    for (const replica of ['a', 'b', 'c'])
      add(
        `state/${replica}.jsonl`,
        JSON.stringify({ id: `j${job}`, version: replica === 'c' && job % 97 === 0 ? 1 : 2, queue: 'mail' }),
      );
    for (const type of ['invoke', 'ok'])
      add(
        'history.jsonl',
        JSON.stringify({
          process: job % WORKERS,
          type,
          f: job % 2 ? 'read' : 'write',
          value: job - (job % 2),
        }),
      );
  }
  for (const [name, lines] of files) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), `${lines.join('\n')}\n`);
  }
  return files
    .get('logs/worker-2.log')
    .slice(-Math.min(jobs / 10, 500))
    .join('\n');
}

/** For each tool: its function, its arguments and its command line. */
function callsIn(folder, excerpt) {
  const at = (name) => join(folder, name);
  const paths = [at('logs')];
  return {
    analyze_logs: ['analyzeLogs', { paths }, ['analyze', ...paths]],
    reconstruct_trace: ['reconstructTrace', { paths: [at('spans.jsonl')] }, ['trace', at('spans.jsonl')]],
    match_failure_pattern: [
      'matchFailurePattern',
      { symptoms: REPORT, logs: excerpt },
      ['match', '--symptoms', REPORT, '--logs', at('excerpt.log')],
    ],
    query_logs: ['queryLogs', { paths, group_by: 'node' }, ['query', ...paths, '--group-by', 'node']],
    query_sql: ['querySql', { paths, sql: SQL }, ['sql', ...paths, '--sql', SQL]],
    find_differences: [
      'findDifferences',
      { paths, where: ['took_ms>1000'] },
      ['diff', ...paths, '--where', 'took_ms>1000'],
    ],
    analyze_metrics: ['analyzeMetrics', { paths: [at('metrics.csv')] }, ['metrics', at('metrics.csv')]],
    compare_state: ['compareState', { paths: [at('state')] }, ['compare-state', at('state')]],
    check_history: ['checkHistory', { path: at('history.jsonl') }, ['check-history', at('history.jsonl')]],
    memory_search: ['search', { query: REPORT }, ['memory', 'search', '--query', REPORT]],
    memory_create: [
      'create',
      { content: REPORT, type: 'episodic' },
      ['memory', 'create', '--content', REPORT, '--type', 'episodic'],
    ],
  };
}

const FILL = `const memory = await library.openMemory();
  for (let i = 0; i < process.argv[1]; i++)
    await memory.create({ type: 'episodic', content: 'Cause: queue q' + (i % 53) + ' lost lease ' + i + ' in a failover. Fix: raise timeout t' + (i % 17) });`;

const wanted = process.argv.slice(2);
const rows = new Map();
for (const jobs of Object.values(SIZES)) {
  const folder = mkdtempSync(join(tmpdir(), 'dsdebug-bench-'));
  try {
    const excerpt = writeInputs(folder, jobs);
    writeFileSync(join(folder, 'excerpt.log'), excerpt);
    for (const [tool, call] of Object.entries(callsIn(folder, excerpt))) {
      if (wanted.length > 0 && !wanted.includes(tool)) continue;
      // Only the memory's own tools get a filled store.
      process.env.DSDEBUG_DB = join(folder, tool.startsWith('memory') ? 'filled.db' : 'empty.db');
      if (tool === 'memory_search') inLibrary(FILL, String(jobs / 100));
      const costs = await timeCall(folder, tool, call);
      rows.set(tool, [...(rows.get(tool) ?? []), ...costs]);
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
}
const heads = Object.keys(SIZES).flatMap((size) => INTERFACES.map((way) => `${size}: ${way}`));
process.stdout.write(`| tool | ${heads.join(' | ')} |\n|---|${'---:|'.repeat(heads.length)}\n`);
for (const [tool, costs] of rows)
  process.stdout.write(`| \`${tool}\` | ${costs.map((seconds) => seconds.toFixed(2)).join(' | ')} |\n`);
