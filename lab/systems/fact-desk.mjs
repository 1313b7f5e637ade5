// A newsroom's fact checks: a coordinator, six agents of three roles and a tool server (Python), Redis, a scripted model.
// coordinator > researcher > writer > reviewer over queues in Redis, with leases and retries

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { redeployer } from '../changes.mjs';
import {
  crash,
  cutOff,
  cutPair,
  faketime,
  fillDisk,
  oneWay,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { listening } from '../services/sites/site.mjs';
import { lastingToTheEnd } from '../timings.mjs';

const [RESEARCHERS, WRITERS, REVIEWERS] = ['researcher', 'writer', 'reviewer'].map((role) => [
  `${role}-1`,
  `${role}-2`,
]);
const AGENTS = [...RESEARCHERS, ...WRITERS, ...REVIEWERS];
const SERVICES = ['tools', 'coordinator', ...AGENTS];
const FOLDER = fileURLToPath(new URL('../services/fact-desk/', import.meta.url));
const SUPERVISED = ['sh', '-c', 'trap "exit 0" TERM; until "$@"; do sleep 3; done', 'sh'];
const SETTINGS = { BUILD: '0.9.4', PROMPT: 'v7', MODEL_KEY: 'key-2' };
const TIMES = { before: 18, seconds: 22, after: 10 };

const python = (name, ...words) => ['/usr/bin/python3', '-Bu', `/srv/app/${name}.py`, ...words];
const setPace = (lab, name, pace) => writeFile(lab.host(name), '/srv/pace', String(pace));
const isBusy = (lab, host) => /Claimed.*\n$/.test(readFileSync(lab.logOf(host), 'utf8'));
const lasting = lastingToTheEnd(28);
const redeploy = redeployer(SETTINGS);
const redeployed = (settings) => ({
  inject: (lab, hosts) => redeploy(lab, hosts, settings()),
  heal: (lab, hosts) => redeploy(lab, hosts),
});

const scenarios = {
  'healthy-steady': planned('the usual claims', () => {}, { seconds: 12 }),
  'healthy-rolling-restart': { ...restartEach([...AGENTS, 'coordinator'], { settleSeconds: 2 }), after: 4 },
  'healthy-rush': {
    ...planned('2.5 times as many claims for a while', (lab) => setPace(lab, 'editors', 2.5), {
      seconds: 18,
    }),
    heal: (lab) => setPace(lab, 'editors', 1),
  },
  'coordinator-killed': crash('coordinator'),
  'agent-frozen': pause('writer-1', {
    leadUp: (lab, [host]) => lab.until('a task in hand', () => isBusy(lab, host)),
  }),
  'tools-cut-off': cutOff('tools'),
  'cut-pair': cutPair('researcher-1', 'tools', {
    also: ['network-partition'],
    culpritsAccepted: ['researcher-1', 'tools'],
  }),
  'one-way': oneWay('reviewer-2', ['redis'], {
    also: ['network-partition'],
    culpritsAccepted: ['reviewer-2', 'redis'],
  }),
  'all-writers-killed': lasting(crash(WRITERS), 'kill -9 on {culprits}, all agents of their role'),
  'disk-full': fillDisk('redis', '/srv/disk'),
  'model-slow': {
    fault: 'the API of {culprits} takes 25 times as long, about as long as the agents wait; later as usual',
    pattern: 'latency-spike',
    also: ['throughput-collapse'],
    notes: 'The model is a third party and has no log.',
    pick: 'model',
    inject: (lab) => setPace(lab, 'model', 25),
    heal: (lab) => setPace(lab, 'model', 1),
  },
  'old-key': {
    fault: '{culprits} restarted with a revoked key for the model, later with the right one',
    pattern: 'tls-auth-failure',
    also: ['faulty-release'],
    pick: 'writer-2',
    ...redeployed(() => ({ MODEL_KEY: 'key-1' })),
  },
  'clock-behind': {
    fault:
      '{culprits} restarted with its clock 40 s behind, so that its leases are over when taken; later with the right one',
    pattern: 'clock-skew',
    also: ['message-duplication'],
    pick: 'researcher-2',
    ...redeployed(() => ({ LD_PRELOAD: faketime(), FAKETIME: '-40', DONT_FAKE_MONOTONIC: '1' })),
  },
  'poison-task': lasting({
    fault:
      'a claim without text is sent in; it ends whichever of {culprits} takes it, and is queued again when the lease is over',
    pattern: 'poison-message',
    also: ['crash-loop'],
    pick: RESEARCHERS,
    inject: (lab) => run(lab.host('redis'), ['redis-cli', 'rpush', 'inbox', '{"image":"scan-114.png"}']),
  }),
  'endless-revisions': lasting({
    fault:
      'a new prompt on {culprits} approves no draft: writers and reviewers hand jobs back and forth, none is finished',
    pattern: 'livelock',
    also: ['faulty-release', 'throughput-collapse'],
    pick: REVIEWERS,
    ...redeployed(() => ({ PROMPT: 'v8' })),
  }),
};

export const system = {
  name: 'fact-desk',
  packages: ['redis-server', 'python3-redis', 'python3-requests', 'python3-flask', 'libfaketime'],
  version: ['redis-server', '--version'],
  logFormat: "Python's logging as plain text (with urllib3 and Werkzeug), tracebacks; Redis",
  async prepare(lab) {
    await lab.addHosts(['redis', 'model', 'editors', ...SERVICES], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const name of ['redis', ...SERVICES]) lab.node(name, lab.host(name));
    for (const host of lab.hosts()) {
      host.env = SETTINGS;
      run(host, ['cp', '-r', FOLDER, '/srv/app']);
    }
    for (const name of ['model', 'editors']) setPace(lab, name, 1);
    smallDisk(lab.host('redis'), '/srv/disk', '32m');
  },
  async startHost(lab, host) {
    if (host.name === 'redis') {
      lab.start(host, 'redis-server --dir /srv/disk --protected-mode no --appendonly yes'.split(' '));
      await listening(lab, host, 6379);
    } else if (host.name === 'model') lab.start(host, python('outside', 'model'), { log: null });
    else if (SERVICES.includes(host.name))
      lab.start(host, [...SUPERVISED, ...python(AGENTS.includes(host.name) ? 'agent' : host.name)]);
  },
  async ready(lab) {
    for (const name of ['model', 'tools']) await listening(lab, lab.host(name), 8080);
  },
  load: (lab) => lab.start(lab.host('editors'), python('outside', 'editors'), { log: null }),
  scenarios: Object.fromEntries(Object.entries(scenarios).map(([name, one]) => [name, { ...TIMES, ...one }])),
};
