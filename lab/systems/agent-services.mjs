// LangGraph.js: a travel desk of three agents with checkpoints in PostgreSQL, two MCP tool servers, a scripted model.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { crash, cutOff, cutPair, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { writeFile } from '../network.mjs';
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';
import { badDeploy, startService } from '../services/deploys.mjs';
import { everydayScenarios } from '../services/everyday/agent-services.mjs';
import { install, listening, preparePostgres, startPostgres } from '../services/sites/site.mjs';

const MODULES = join(PACKAGES_FOLDER, 'node_modules');
const PACKAGES = {
  '@langchain/core': 1,
  '@langchain/langgraph': 1,
  '@langchain/langgraph-checkpoint-postgres': 1,
  '@langchain/mcp-adapters': 2,
  '@langchain/openai': 1,
  '@modelcontextprotocol/sdk': 1,
  express: 5,
  morgan: 1,
  pg: 8,
  pino: 10,
  'pino-http': 11,
  zod: 4,
};
/** Each host's program, in the order of their start. */
const PROGRAMS = {
  llm: 'model',
  timetable: 'tools',
  rooms: 'tools',
  trains: 'agent',
  hotels: 'agent',
  supervisor: 'agent',
};
/** As under a supervisor: when it fails, it is started again; SIGTERM is waited out. */
const SUPERVISED = 'trap exit TERM; for i in $(seq 30); do node /srv/app/server.mjs "$0"; sleep 3; done';
const TIMES = { before: 16, seconds: 28, after: 16 };
const TRIP = 'curl -sfm 40 -X POST http://supervisor:8000/runs';
const TRIPS = `for city in Ghent Porto Graz Lund; do ${TRIP}/$city & sleep 1.$(shuf -i 1-9 -n 1); done`;
const TRAVELLERS = ['sh', '-c', `for i in $(seq 70); do ${TRIPS}; done`];

export const system = {
  name: 'agent-services',
  packages: ['postgresql-15', 'curl'],
  version: [
    'node',
    '-p',
    `'LangGraph.js ' + require('${MODULES}/@langchain/langgraph/package.json').version`,
  ],
  logFormat:
    "agents: pino's JSON, with pino-http and LangChain's callbacks; tool servers and model: morgan's combined lines; PostgreSQL stderr",
  async prepare(lab) {
    const missing = Object.keys(PACKAGES).filter((name) => !existsSync(join(MODULES, name)));
    installPackages(missing.map((name) => `${name}@${PACKAGES[name]}`));
    await lab.addHosts(['db', ...Object.keys(PROGRAMS)], { own: ['/srv'], reaps: true });
    for (const host of lab.hosts()) lab.node(host.name, host, host.name);
    await lab.addHosts(['travellers']);
    lab.shareNames();
    preparePostgres(lab.host('db'));
    smallDisk(lab.host('rooms'), '/srv/journal', '2m');
    for (const host of Object.keys(PROGRAMS).map(lab.host)) {
      host.env = {
        PACKAGES: PACKAGES_FOLDER,
        NODE_ENV: 'production',
        OPENAI_BASE_URL: 'http://llm:8000/v1',
        OPENAI_API_KEY: 'sk-lab-of-this-year',
      };
      install(host, `../travel-desk/${PROGRAMS[host.name]}.mjs`, 'server.mjs');
    }
  },
  async startHost(lab, host) {
    if (host.name === 'db') return startPostgres(lab, host, 'agents', '');
    if (host.name === 'travellers') return;
    startService(lab, host, ['sh', '-c', SUPERVISED, host.name]);
    await listening(lab, host, 8000);
  },
  ready: (lab) => lab.until('a trip', () => lab.ask(lab.host('travellers'), `${TRIP}/Ghent`.split(' '))),
  load: (lab) => lab.start(lab.host('travellers'), TRAVELLERS, { log: null }),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(['timetable', 'rooms', 'hotels']), before: 16, after: 8 },
    'healthy-steady': planned('the usual travellers', () => {}, { ...TIMES, seconds: 15 }),
    'tool-server-killed': crash('timetable', TIMES),
    'database-killed': crash('db', { ...TIMES, after: 24 }),
    'agent-pause': pause('hotels', TIMES),
    'tool-server-cut-off': cutOff('rooms', { ...TIMES, seconds: 32 }),
    'model-link-cut': cutPair('trains', 'llm', {
      ...TIMES,
      also: ['network-partition'],
      culpritsAccepted: ['trains', 'llm'],
      seconds: 32,
    }),
    'disk-full': fillDisk('rooms', '/srv/journal', TIMES),
    'wrong-key': badDeploy(
      'hotels',
      { OPENAI_API_KEY: 'sk-lab-of-last-year' },
      {
        fault: '{culprits} is deployed with a revoked key for the model, later with the right one',
        pattern: 'tls-auth-failure',
        ...TIMES,
      },
    ),
    'rate-limited': {
      fault:
        '{culprits} allows 60 requests a minute, a fifth of what the agents ask; later the limit is raised',
      pattern: 'limit-reached',
      also: ['retry-storm', 'throughput-collapse'],
      pick: 'llm',
      ...TIMES,
      inject: (_lab, [host]) => writeFile(host, '/srv/limits.json', '{"perMinute":60}'),
      heal: (_lab, [host]) => writeFile(host, '/srv/limits.json', '{}'),
    },
    'agent-loops': badDeploy(
      'trains',
      { RELEASE: '1.9.0' },
      {
        fault:
          "a release on {culprits} has a prompt with which it calls the same tool until LangGraph's limit of steps; later taken back",
        pattern: 'livelock',
        ...TIMES,
      },
    ),
    ...everydayScenarios(TRAVELLERS),
  },
};
