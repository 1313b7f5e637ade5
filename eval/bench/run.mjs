// Builds the program and runs one benchmark: npm run bench -- NAME [arguments]
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

/** Each is the file of that name in this folder, whose first comment gives its arguments. */
const BENCHMARKS = {
  interfaces: 'each tool over MCP, on the command line and in the library',
  logs: 'analyze_logs and query_logs on generated logs, beside other programs',
  memory: 'the memory tools, beside the MCP reference memory server',
  metrics: 'analyze_metrics on each input format',
  objects: 'analyze_logs on the state of a Kubernetes cluster',
  real: 'the tools on recorded incidents, beside ripgrep, DuckDB and lnav',
  recall: 'the time that a large memory adds to an analysis',
  record: 'the spans per second that dsdebug record receives',
  sources: 'the reduction of logs in ClickHouse',
  sql: 'SQL queries, beside an analysis of the same input',
  state: 'compare_state on each snapshot format',
  'stress-memory': 'whether the memory loses a write when its servers are killed',
  taps: 'the latency and throughput of a tap',
  traces: 'the reading and analysis of spans',
};

const [name, ...args] = process.argv.slice(2);
if (!Object.hasOwn(BENCHMARKS, name)) {
  const isHelp = [undefined, '--help', '-h'].includes(name);
  const list = Object.entries(BENCHMARKS).map(([each, what]) => `  ${each.padEnd(15)}${what}\n`);
  const usage = `Usage: npm run bench -- NAME [arguments]\n\n${list.join('')}`;
  if (isHelp) process.stdout.write(usage);
  else process.stderr.write(`There is no benchmark "${name}".\n${usage}`);
  process.exit(isHelp ? 0 : 2);
}

// The build writes to stderr, so that stdout has only the results.
const build = spawnSync('npm run build', { shell: true, stdio: ['ignore', 2, 2] });
if (build.status !== 0) process.exit(build.status ?? 1);
const script = join(import.meta.dirname, `${name}.mjs`);
process.exit(spawnSync(process.execPath, [script, ...args], { stdio: 'inherit' }).status ?? 1);
