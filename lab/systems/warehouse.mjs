// A warehouse's stock: nginx, two APIs, an inventory service, PostgreSQL, four partitions in Redis, two indexers.
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { mountFile, run } from '../network.mjs';
import { everydayScenarios } from '../services/everyday/warehouse.mjs';
import { AS_POSTGRES, configure, scenarios } from '../services/warehouse/scenarios.mjs';

const HOSTS = ['db', 'queue', 'inventory', 'indexer1', 'indexer2', 'api1', 'api2', 'edge', 'scanners'];
const PROGRAMS = new URL('../services/warehouse', import.meta.url);
const COMMANDS = {
  db: 'postgres -D /srv/pg',
  queue: 'redis-server --protected-mode no --dir /srv --save 60 100',
  inventory: 'gunicorn --chdir /srv/app --bind 0.0.0.0:8000 --threads 12 inventory:app',
  indexer: '/usr/bin/python3 -u /srv/app/indexer.py',
  api: 'node /srv/app/api.mjs',
  edge: 'nginx -e /srv/log/error.log -c /srv/app/nginx.conf',
};
const PYTHON = ['flask', 'sqlalchemy', 'psycopg2', 'redis', 'structlog', 'requests'].map(
  (n) => `python3-${n}`,
);

export const system = {
  name: 'warehouse',
  packages: ['nginx', 'postgresql-15', 'redis-server', 'gunicorn', 'libfaketime', ...PYTHON],
  version: ['sh', '-c', 'nginx -v 2>&1'],
  logFormat:
    'nginx access and error log; ECS JSON; gunicorn, structlog JSON; Spring Boot; PostgreSQL; Redis; Python',
  async prepare(lab) {
    await lab.addHosts(HOSTS, { own: ['/srv', '/srv/log'] });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host, host.name === 'edge' ? 'edge' : undefined);
      cpSync(PROGRAMS, join(host.dir, 'srv/app'), { recursive: true });
      mountFile(host, '/etc/resolv.conf', 'nameserver 127.0.0.1\n');
    }
    configure(lab, lab.hosts());
    lab.collect(lab.host('edge'), '/srv/log', 'edge');
    run(lab.host('db'), ['sh', '/srv/app/initdb.sh'], AS_POSTGRES);
  },
  async startHost(lab, host) {
    const kind = host.name.replace(/\d$/, '');
    if (kind === 'scanners') return;
    lab.start(host, COMMANDS[kind].split(' '), { db: AS_POSTGRES, edge: { log: null } }[kind]);
    if (kind !== 'indexer') await lab.until(`${host.name} listens`, () => lab.ask(host, ['ss', '-Hltn']));
  },
  ready: (lab) => lab.sleep(3),
  load: (lab) => lab.start(lab.host('scanners'), ['/usr/bin/python3', '/srv/app/scanners.py']),
  scenarios: { ...scenarios, ...everydayScenarios() },
};
