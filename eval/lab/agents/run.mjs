// Records one failure of a small multi-agent program, or the same run with its fix:
// node eval/lab/agents/run.mjs SCENARIO FOLDER [--fixed] [--sizes 10,20,40]
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { startBroker } from './broker.mjs';

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { fixed: { type: 'boolean' }, sizes: { type: 'string', default: '10,20,40,80,160,320' } },
});
const [scenario = '', folder] = positionals;

const namesOf = (count) => Array.from({ length: count }, (_, i) => `agent-${i + 1}`);

/** Runs `use` on a cluster with one process per group of agents. It gets the broker and a caller for each process. */
async function withCluster(job, groups, use) {
  const broker = await startBroker();
  const shared = {
    members: groups.flat(),
    job,
    port: broker.port,
    logs: join(folder, 'logs'),
    fixed: options.fixed,
  };
  const hosts = groups.map((names) =>
    fork(new URL('host.mjs', import.meta.url), [JSON.stringify({ ...shared, names })], {
      execArgv: ['--expose-gc', '--no-warnings'],
    }),
  );
  const onExit = (status) => {
    throw new Error(`An agent exited with status ${status}.`);
  };
  for (const host of hosts) host.on('exit', onExit);
  await Promise.all(hosts.map((host) => once(host, 'message')));
  const callerOf =
    (host) =>
    async (...call) => {
      host.send(call);
      return (await once(host, 'message'))[0].result;
    };
  await use(hosts.map(callerOf), broker);
  await Promise.all(hosts.map((host) => host.off('exit', onExit).kill() && once(host, 'exit')));
  broker.close();
}

const separately = (count) => namesOf(count).map((name) => [name]);

/** Calls `step` with 1 to `count`, at a fixed rate. */
async function repeat(count, intervalMs, step) {
  const startMs = performance.now();
  for (let n = 1; n <= count; n++) {
    await step(n);
    await sleep(Math.max(0, startMs + n * intervalMs - performance.now()));
  }
}

function writeMetrics(rows) {
  const lines = [Object.keys(rows[0]), ...rows.map(Object.values)];
  writeFileSync(join(folder, 'metrics.csv'), `${lines.join('\n')}\n`);
}

const SCENARIOS = {
  /** Five rounds of agreement at each cluster size. */
  async 'consensus-timeouts-at-scale'() {
    const rows = [];
    for (const agents of options.sizes.split(',').map(Number)) {
      await withCluster('agreement', [namesOf(agents)], async ([proposer], broker) => {
        for (let i = 0; i < 5; i++) {
          const before = broker.delivered;
          const round_ms = await proposer('propose', rows.length + 1, 500);
          rows.push({ agents, messages: broker.delivered - before, round_ms });
        }
      });
    }
    writeMetrics(rows);
  },

  /** Four agents vote on 120 proposals. After the 40th, agent-3 loads a policy without limits. */
  'silent-byzantine-fault': () =>
    withCluster('voting', separately(4), (agents) =>
      repeat(120, 600, async (round) => {
        await agents[0]('callVote', round, 500);
        if (round === 40) await agents[2]('reloadPolicy', { priorities: ['deploy', 'review'] });
        if (round % 8 === 0) await Promise.all(agents.map((agent) => agent('reportHealth')));
      }),
    ),

  /** Three replicas take writes for 55 s. agent-3 is cut off from second 45 to 60. */
  'state-divergence-after-partition': () =>
    withCluster('replica', separately(3), async (agents, broker) => {
      await repeat(80, 1_000, async (second) => {
        broker.isolated = new Set(second > 45 && second <= 60 ? ['agent-3'] : []);
        if (second % 5 === 0) await Promise.all(agents.map((agent) => agent('reportState')));
        if (second <= 55) await agents[second % 3]('write', `item-${second % 8}`, `draft-${second}`);
      });
      mkdirSync(join(folder, 'state'));
      for (const agent of agents) {
        const snapshot = await agent('snapshot');
        writeFileSync(join(folder, 'state', `${snapshot.node}.json`), `${JSON.stringify(snapshot)}\n`);
      }
    }),

  /** Three agents send 100 requests a second each, for a minute. */
  'memory-growth-in-agents': () =>
    withCluster('messaging', separately(3), async (agents) => {
      const rows = [];
      await repeat(30, 2_000, async () => {
        await Promise.all(agents.map((agent) => agent('sendRequests', 200)));
        const time = new Date().toISOString();
        for (const [i, agent] of agents.entries())
          rows.push({ time, node: `agent-${i + 1}`, ...(await agent('measure')) });
      });
      writeMetrics(rows);
    }),
};

function refuse(problem) {
  process.stderr.write(`${problem}\nUsage: node eval/lab/agents/run.mjs SCENARIO FOLDER [--fixed]\n`);
  process.stderr.write(`Scenarios: ${Object.keys(SCENARIOS).join(', ')}\n`);
  process.exit(2);
}

if (!Object.hasOwn(SCENARIOS, scenario) || folder === undefined) refuse('Expected a scenario and a folder.');
if (!/^[1-9]\d*(,[1-9]\d*)*$/.test(options.sizes))
  refuse(`Expected sizes such as 10,20, but got "${options.sizes}".`);
if (existsSync(join(folder, 'logs'))) refuse(`${folder} already holds a recording. Name a new folder.`);
mkdirSync(join(folder, 'logs'), { recursive: true });
await SCENARIOS[scenario]();
