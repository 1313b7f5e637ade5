// A subtitling bureau: a gateway, two shards of projects, a rates service, an orchestrator, three agents, Redis.
import { fileURLToPath } from 'node:url';
import { configure, scenarios } from '../services/subtitles/scenarios.mjs';

const NODES = 'redis rates projects1 projects2 orchestrator agent1 agent2 agent3 gateway'.split(' ');
const program = (name) => fileURLToPath(new URL(`../services/subtitles/${name}`, import.meta.url));
const python = (name) => ['/usr/bin/python3', '-uB', `/srv/app/${name}.py`];
const COMMANDS = {
  redis: 'redis-server --protected-mode no --dir /srv --save 60 100'.split(' '),
  rates: python('rates'),
  projects: python('projects'),
  orchestrator: python('orchestrator'),
  agent: python('agent'),
  gateway: ['node', program('gateway.mjs')],
};

export const system = {
  name: 'subtitles',
  packages: ['redis-server', 'python3-redis', 'libfaketime'],
  version: ['node', '--version'],
  logFormat: 'pino JSON; Python as JSON, logfmt and plain text; Redis',
  async prepare(lab) {
    const nodes = [...NODES, ...(lab.scenario.spare ?? [])];
    await lab.addHosts([...nodes, 'studios'], { own: ['/srv'] });
    lab.shareNames();
    for (const name of nodes) lab.node(name, lab.host(name));
    for (const name of lab.scenario.spare ?? []) lab.host(name).parked = true;
    for (const host of lab.hosts()) {
      lab.ask(host, ['cp', '-r', program(''), '/srv/app']);
      configure(host, {});
    }
  },
  async startHost(lab, host) {
    const kind = host.name.replace(/\d$/, '');
    if (kind === 'studios' || host.parked) return;
    lab.start(host, COMMANDS[kind]);
    if (kind !== 'agent') await lab.until(`${host.name} listens`, () => lab.ask(host, ['ss', '-Hltn']));
  },
  load: (lab) => lab.start(lab.host('studios'), python('studios'), { log: null }),
  scenarios,
};
