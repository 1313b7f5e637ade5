// Socket.IO: a quiz that two pubs play; three servers with the Redis adapter behind HAProxy.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  crash,
  cutOff,
  cutPair,
  fillDisk,
  flap,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { writeFile } from '../network.mjs';
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';

const CODE = fileURLToPath(new URL('../services/pub-quiz.mjs', import.meta.url));
const MODULES = join(PACKAGES_FOLDER, 'node_modules');
const PACKAGES = { 'socket.io': 4, 'socket.io-client': 4, '@socket.io/redis-adapter': 8, ioredis: 5 };
const SERVERS = ['ws1', 'ws2', 'ws3'];
const PUBS = ['anchor', 'plough'];
const REDIS = '--dir /srv/redis --requirepass tiebreak --bind 0.0.0.0 --save 10 1';
const env = { PACKAGES: PACKAGES_FOLDER, REDIS_URL: 'redis://:tiebreak@redis:6379' };
const LONG = { seconds: 32, after: 20 };
const PROXY = `global
  log stdout format rfc3164 local0
  maxconn 500
defaults
  mode http
  log global
  option httplog
  option redispatch
  timeout connect 5s
  timeout client 30s
  timeout server 30s
  timeout tunnel 1h
frontend web
  bind :80
  default_backend quiz
backend quiz
  balance leastconn
${SERVERS.map((name) => `  server ${name} ${name}:3000 check\n`).join('')}`;

export const system = {
  name: 'socket-io',
  packages: ['redis-server', 'haproxy'],
  version: ['node', '-p', `require('${MODULES}/socket.io/package.json').version`],
  logFormat: 'servers and clients: "time level: message" (Socket.IO itself logs nothing); HAProxy; Redis',
  async prepare(lab) {
    const missing = Object.keys(PACKAGES).filter((name) => !existsSync(join(MODULES, name)));
    installPackages(missing.map((name) => `${name}@${PACKAGES[name]}`));
    await lab.addHosts(['redis', ...SERVERS, 'lb', ...PUBS], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    smallDisk(lab.host('redis'), '/srv/redis', '8m');
    writeFile(lab.host('lb'), '/srv/haproxy.cfg', PROXY);
  },
  async startHost(lab, host) {
    if (PUBS.includes(host.name)) return;
    if (host.name === 'redis') lab.start(host, ['redis-server', ...REDIS.split(' ')]);
    else if (host.name === 'lb') lab.start(host, ['haproxy', '-db', '-f', '/srv/haproxy.cfg']);
    else lab.start(host, ['node', CODE, 'server'], { env });
    await lab.until(`${host.name} listens`, () => lab.ask(host, ['ss', '-Hltn']));
  },
  load(lab) {
    for (const name of PUBS) lab.start(lab.host(name), ['node', CODE, 'pub', '3'], { env });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(SERVERS),
    'healthy-steady': planned('an ordinary evening', () => {}, { seconds: 20 }),
    'server-crash': crash('ws2', { seconds: 25 }),
    'server-pause': pause('ws1', LONG),
    'redis-cut-off': cutOff('redis', { ...LONG, after: 28 }),
    'server-from-redis': cutPair('ws3', 'redis', {
      ...LONG,
      after: 28,
      also: ['network-partition'],
      culpritsAccepted: ['ws3', 'redis'],
    }),
    'server-flapping': flap('ws2', { times: 3, downSeconds: 11, upSeconds: 8 }),
    'redis-disk-full': fillDisk('redis', '/srv/redis', LONG),
  },
};
