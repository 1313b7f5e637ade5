// A desk that reads public tenders: seven Node.js agents on NATS JetStream, a tool API, and a model provider outside.
// collector > fetcher > classifier > summariser and screener > reviewer (joins both, may ask for a revision) > filer

import { crash, cutOff, fillDisk, pause, planned, stopGently } from '../faults.mjs';
import {
  deploy,
  desk,
  FIRST_BUILD,
  instances,
  keyOf,
  provider,
  provision,
  push,
  setRate,
  USUAL_RATE,
} from '../services/tenders/desk.mjs';
import { lastingToTheEnd } from '../timings.mjs';

const TIMES = { before: 40, seconds: 40, after: 20 };
const NEXT_BUILD = '1.32.0';

const lasting = lastingToTheEnd();

const release = (agent, what, edits, truth) => ({
  fault: `a release to {culprits} ${what}`,
  pick: instances(agent),
  seconds: 40 - 4 * instances(agent).length,
  inject: (lab) => deploy(lab, agent, NEXT_BUILD, edits),
  heal: (lab) => deploy(lab, agent, FIRST_BUILD, [], 1),
  ...truth,
});

const atProvider = (caller, settings, truth) => ({
  pick: instances(caller),
  culpritsAccepted: ['models', ...instances(caller)],
  notes: `The model provider (models) is outside and leaves no log: ${caller} stands for it.`,
  inject: (lab) => provider(lab, settings),
  heal: (lab) => provider(lab, {}),
  ...truth,
});

const atRate = (what, rate) => ({
  ...planned(what, (lab) => setRate(lab, rate), { seconds: 40 }),
  heal: (lab) => setRate(lab, USUAL_RATE),
});

const scenarios = {
  'healthy-rolling-release': planned(
    'a good release to three agents, instance by instance',
    async (lab) => {
      for (const agent of ['fetcher', 'classifier', 'summariser'])
        await deploy(lab, agent, NEXT_BUILD, [], 4);
    },
    { seconds: 0 },
  ),
  'healthy-scaling': planned(
    'summariser-3 and fetcher-2 scaled away, and back 35 s later',
    async (lab) => {
      const hosts = ['summariser-3', 'fetcher-2'].map(lab.host);
      for (const host of hosts) await stopGently(host);
      await lab.sleep(35);
      for (const host of hosts) await lab.startHost(host);
    },
    { seconds: 0 },
  ),
  'healthy-burst': atRate('the portals send twice as many notices for a while', 12),
  'healthy-lull': atRate('the portals send almost nothing for a while', 0.1),

  'model-rate-limited': lasting(
    atProvider(
      'summariser',
      { perSecond: 2 },
      {
        fault: 'the provider allows {culprits} a third of the calls that they need',
        pattern: 'throughput-collapse',
        also: ['retry-storm', 'message-delay', 'limit-reached'],
      },
    ),
  ),
  'model-slow': atProvider(
    'summariser',
    { slower: 8 },
    {
      fault: 'the model that {culprits} call takes eight times as long; later as usual',
      pattern: 'latency-spike',
      also: ['message-delay', 'throughput-collapse'],
    },
  ),
  'api-key-revoked': lasting(
    atProvider(
      'classifier',
      { revoked: keyOf('classifier') },
      {
        fault: "the provider's key that {culprits} use is revoked",
        pattern: 'tls-auth-failure',
      },
    ),
  ),
  'prompt-changed': release(
    'summariser',
    "has a prompt to which most of the model's answers cannot be parsed; later taken back",
    [['Reply with JSON only.', 'Use Markdown where it helps, and give the result as JSON.']],
    { pattern: 'faulty-release' },
  ),
  'field-changed': lasting(
    release(
      'screener',
      'hands the risk on in another form, which the reviewer rejects',
      [['{ buyer, risk: data.risk }', "{ buyer, risk: { level: data.risk, source: 'register' } }"]],
      { pattern: 'version-skew', also: ['faulty-release'] },
    ),
  ),
  'revision-loop': lasting(
    release(
      'reviewer',
      'has a pass mark that no brief reaches, so that briefs go round between it and the summarisers',
      [['PASS_MARK = 0.6', 'PASS_MARK = 7']],
      { pattern: 'livelock', also: ['faulty-release', 'throughput-collapse'] },
    ),
  ),
  'cache-leak': release(
    'classifier',
    'keeps something of every tender until the heap is full; later taken back',
    [
      ['const ask =', 'const embeddings = new Map();\nconst ask ='],
      ['const began =', 'embeddings.set(job.tender, new Array(160000).fill(0.5));\n    const began ='],
    ],
    { pattern: 'memory-leak', also: ['memory-exhaustion', 'faulty-release'], seconds: 42 },
  ),
  'broken-document': lasting({
    fault: 'one truncated document ends each of {culprits} that gets it, again and again',
    pattern: 'poison-message',
    also: ['crash-loop'],
    pick: instances('fetcher'),
    inject: (lab) => push(lab, '904417.pdf'),
  }),
  'screener-killed': lasting(
    crash('screener', { fault: 'kill -9 on {culprits}, one of the two branches that are joined' }),
  ),
  'archive-full': lasting(
    fillDisk('filer', '/srv/archive', { fault: 'the archive volume of {culprits} is full' }),
  ),
  'broker-killed': crash('nats', { seconds: 35, after: 25 }),
  'toolbox-frozen': pause('toolbox'),
  'ack-wait-too-short': {
    fault:
      'the ack wait of the consumer of {culprits} is set below the time that a job takes; later set back',
    pattern: 'message-duplication',
    also: ['task-double-claim', 'retry-storm'],
    pick: instances('summariser'),
    culpritsAccepted: ['nats', ...instances('summariser')],
    inject: (lab) => provision(lab, 'summariser', '0.7'),
    heal: (lab) => provision(lab, 'summariser', '30'),
  },
  'instance-cut-off': cutOff('classifier-2'),
};

export const system = {
  ...desk,
  name: 'tenders',
  packages: ['nats-server'],
  version: ['nats-server', '--version'],
  logFormat: "pino's and winston's JSON; log4js' basic layout; morgan; nats-server",
  scenarios: Object.fromEntries(Object.entries(scenarios).map(([name, one]) => [name, { ...TIMES, ...one }])),
};
