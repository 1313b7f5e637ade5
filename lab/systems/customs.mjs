// A freight forwarder's customs paperwork: an API, a tariff, a ledger, a coordinator, three agents, two Redis.
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { mountFile } from '../network.mjs';
import { configure, scenarios } from '../services/customs/scenarios.mjs';

const NODES = ['queue', 'cache', 'tariff', 'ledger', 'coordinator', 'agent1', 'agent2', 'agent3', 'api'];
const PROGRAMS = new URL('../services/customs', import.meta.url);
const COMMANDS = {
  queue: 'redis-server --protected-mode no --dir /srv --appendonly yes',
  cache: 'redis-server --protected-mode no --dir /srv --maxmemory 32mb',
  tariff: '/usr/bin/python3 -u /srv/app/tariff.py',
};

export const system = {
  name: 'customs',
  packages: ['redis-server', 'python3', 'libfaketime'],
  version: ['node', '--version'],
  logFormat: 'JSON as pino writes it; Python logging; Redis',
  async prepare(lab) {
    await lab.addHosts([...NODES, 'shippers'], { own: ['/srv'] });
    lab.shareNames();
    for (const name of NODES) lab.node(name, lab.host(name));
    for (const host of lab.hosts()) {
      cpSync(PROGRAMS, join(host.dir, 'srv/app'), { recursive: true });
      mountFile(host, '/etc/resolv.conf', 'nameserver 127.0.0.1\n');
      configure(host);
    }
  },
  async startHost(lab, host) {
    const kind = host.name.replace(/\d$/, '');
    if (kind === 'shippers') return;
    const child = lab.start(host, (COMMANDS[kind] ?? `node /srv/app/${kind}.mjs`).split(' '));
    await lab.until(`${host.name} listens`, () => child.exitCode !== null || lab.ask(host, ['ss', '-Hltn']));
  },
  load: (lab) => lab.start(lab.host('shippers'), ['node', '/srv/app/shippers.mjs'], { log: null }),
  scenarios,
};
