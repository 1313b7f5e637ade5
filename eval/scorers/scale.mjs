// Speed and growth through the MCP server, as ratios measured in one run (Linux): node scale.mjs PROJECT_DIR DATA_DIR [MEGABYTES=200]
// J is the CPU time of a plain loop that calls JSON.parse on each line of app.jsonl. Each analysis has a server and a cache of its own.
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { exitWithUsage, print, startServer } from './server.mjs';

const [projectDir, dataDir, megabytes = '200'] = process.argv
  .slice(2)
  .filter((argument) => argument !== '--json');
if (!dataDir) exitWithUsage('scale.mjs PROJECT_DIR DATA_DIR [MEGABYTES]');
const logsOf = (size) => {
  const dir = join(tmpdir(), `dsdebug-big-${size}`);
  if (!existsSync(join(dir, 'meta.json')))
    execFileSync(process.execPath, [
      join(dirname(fileURLToPath(import.meta.url)), 'make-big-logs.mjs'),
      size,
      dir,
      join(dataDir, 'loghub'),
    ]);
  return dir;
};
const big = logsOf(megabytes),
  work = mkdtempSync(join(tmpdir(), 'scale-'));

const PARSE_LOOP = `let rest='';for await(const c of (await import('node:fs')).createReadStream(process.argv[1],{encoding:'utf8',highWaterMark:1<<20})){const l=(rest+c).split('\\n');rest=l.pop();for(const x of l)JSON.parse(x)}const u=process.cpuUsage();console.log((u.user+u.system)/1e6)`;
const J = [0, 1, 2]
  .map(() =>
    Number(
      execFileSync(process.execPath, ['--input-type=module', '-e', PARSE_LOOP, join(big, 'app.jsonl')], {
        encoding: 'utf8',
      }),
    ),
  )
  .sort((a, b) => a - b)[1];

const cpuOf = (pid) => {
  const f = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' ');
  return (Number(f[11]) + Number(f[12])) / 100;
};
const peakMbOf = (pid) =>
  Math.round(Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))[1]) / 1024);
const round = (n) => +n.toFixed(2);

async function withServer(use) {
  const client = await startServer(projectDir, [big, work], { DSDEBUG_BUDGET_MS: '900000' });
  const timed = async (tool, args) => {
    const before = cpuOf(client.pid);
    let running = true,
      pingMs = 0;
    const pings = (async () => {
      while (running) {
        const t = performance.now();
        await client.request('ping', {});
        pingMs = Math.max(pingMs, performance.now() - t);
        await sleep(100);
      }
    })();
    const { data, ms, result, text } = await client.call(tool, args).finally(() => {
      running = false;
    });
    await pings;
    if (result.isError) throw new Error(`${tool}: ${text.slice(0, 200)}`);
    return { data, cpu: cpuOf(client.pid) - before, wall: ms / 1000, pingMs, mb: peakMbOf(client.pid) };
  };
  try {
    return await use(timed);
  } finally {
    await client.stop();
  }
}

const blamesPlanted = ({ data }) => String(data.findings?.[0]?.culprits).includes('node-3');
const text = await withServer((timed) => timed('analyze_logs', { paths: [join(big, 'mixed.log')] }));
const json = await withServer(async (timed) => {
  const paths = [join(big, 'app.jsonl')],
    first = await timed('analyze_logs', { paths }),
    { analysis_id, summary } = first.data;
  const middle = (Date.parse(summary.start) + Date.parse(summary.end)) / 2,
    at = (ms) => new Date(middle + ms).toISOString();
  return {
    first,
    search: await timed('query_logs', { analysis_id, text: 'a text that is not there' }),
    window: await timed('query_logs', { analysis_id, since: at(0), until: at(60_000) }),
    again: await timed('analyze_logs', { paths }),
  };
});

/** Analyzes a JSON log of some MiB whose lines are dealt out to the files of several nodes. */
function analyzeDealt(size, nodes) {
  const dir = join(work, `nodes-${nodes}`);
  const lines = readFileSync(join(logsOf(size), 'app.jsonl'), 'utf8')
    .split('\n')
    .filter(Boolean);
  const files = Array.from({ length: nodes }, () => []);
  for (const [i, line] of lines.entries())
    files[i % nodes].push(line.replace(/node-\d+/, `node-${i % nodes}`));
  mkdirSync(dir);
  for (const [i, own] of files.entries()) writeFileSync(join(dir, `node-${i}.log`), `${own.join('\n')}\n`);
  return withServer((timed) => timed('analyze_logs', { paths: [dir] }));
}

const byNodes = {};
for (const nodes of [5, 50, 500]) byNodes[nodes] = await analyzeDealt('20', nodes);
const files100 = await analyzeDealt('50', 100);
// Real inputs of the sizes that people bring, each as the first call of a server.
const real = {};
for (const [name, from] of Object.entries({
  small: 'incidents/etcd-01-isolate-leader',
  medium: 'outages/opsbench-trainticket-1',
  otel: 'otel/checkout-fails',
})) {
  cpSync(join(dataDir, from, 'logs'), join(work, name), { recursive: true });
  real[name] = await withServer((timed) => timed('analyze_logs', { paths: [join(work, name)] }));
}
rmSync(work, { recursive: true, force: true });

/** J200 is J for 200 MiB. */
const inJ200 = ({ cpu }) => round(cpu / ((J * 200) / Number(megabytes)));
const all = [text, json.first, files100, ...Object.values(byNodes), ...Object.values(real)];
print(
  JSON.stringify(
    {
      summary: {
        megabytes: Number(megabytes),
        J_s: round(J),
        json_cpu_J: round(json.first.cpu / J),
        json_wall_J: round(json.first.wall / J),
        text_cpu_J: round(text.cpu / J),
        text_wall_J: round(text.wall / J),
        search_cpu_J: round(json.search.cpu / J),
        window_cpu_J: round(json.window.cpu / J),
        again_of_first: round(json.again.cpu / json.first.cpu),
        nodes_50_of_5: round(byNodes[50].cpu / byNodes[5].cpu),
        nodes_500_of_5: round(byNodes[500].cpu / byNodes[5].cpu),
        nodes_5_cpu_J200: inJ200(byNodes[5]),
        nodes_500_cpu_J200: inJ200(byNodes[500]),
        files_100_cpu_J200: inJ200(files100),
        small_cpu_J200: inJ200(real.small),
        medium_cpu_J200: inJ200(real.medium),
        otel_cpu_J200: inJ200(real.otel),
        peak_mb: Math.max(...all.map((r) => r.mb)),
        worst_ping_ms: Math.round(Math.max(...all.map((r) => r.pingMs))),
        planted_first: [text, json.first].filter(blamesPlanted).length,
      },
    },
    null,
    1,
  ),
);
