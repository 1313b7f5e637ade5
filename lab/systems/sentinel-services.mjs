// ioredis: shopping baskets under Express on two hosts behind nginx; the servers and sentinels of `redis-sentinel.mjs`.
import { crash, cutOff, cutPair, fillDisk, pause, restartEach } from '../faults.mjs';
import { run } from '../network.mjs';
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';
import { badDeploy, startService, wrongPassword } from '../services/deploys.mjs';
import {
  APPS,
  addSite,
  install,
  listening,
  PASSWORD,
  proxy,
  startNginx,
  startVisitors,
  steady,
  visit,
} from '../services/sites/site.mjs';
import { system as cluster } from './redis-sentinel.mjs';

const SERVERS = ['cache1', 'cache2', 'cache3'];
const SETTINGS = `appendonly yes\nmaxmemory 24mb\nmaxclients 30\nuser baskets on >${PASSWORD} ~* &* +@all\n`;
const TIMES = { before: 15, seconds: 22, after: 13 };
const PAGES = { 'GET /baskets/#': 22, 'POST /baskets/#/items': 16, 'GET /favicon.ico': 1, 'GET /.env': 1 };
/** Keeps the server busy for 3 s: less than the sentinels wait. */
const REPORT = "local from = redis.call('time')[1] while redis.call('time')[1] - from < 3 do end";

export const system = {
  name: 'sentinel-services',
  packages: [...cluster.packages, 'nginx', 'curl'],
  version: ['node', '-p', `'ioredis ' + require('${PACKAGES_FOLDER}/node_modules/ioredis/package').version`],
  logFormat: `winston's JSON: {"level","message","stack","timestamp"}, with morgan's access lines; nginx access and error logs; ${cluster.logFormat}`,
  async prepare(lab) {
    installPackages(['express', 'ioredis', 'morgan', 'winston']);
    // The servers alone, without the client of that system.
    const addHosts = (_names, options) => lab.addHosts(SERVERS, options);
    await cluster.prepare({ ...lab, addHosts, scenario: { disk: '100m', settings: SETTINGS } });
    await addSite({ ...lab, hosts: () => [...APPS, 'www'].map(lab.host) }, APPS);
    for (const host of APPS.map(lab.host)) {
      host.env = { PACKAGES: PACKAGES_FOLDER, NODE_ENV: 'production' };
      install(host, '../baskets.mjs', 'baskets.mjs');
    }
  },
  async startHost(lab, host) {
    if (SERVERS.includes(host.name)) cluster.startHost(lab, host);
    if (host.name === 'www') startNginx(lab, host, 8000, proxy(10));
    if (!APPS.includes(host.name)) return;
    startService(lab, host, ['node', '/srv/app/baskets.mjs']);
    await listening(lab, host, 8000);
  },
  async ready(lab) {
    const state = (name) => lab.ask(lab.host(name), ['redis-cli', '-h', name, '-p', '26379', 'info']);
    await lab.until('all know all', () => SERVERS.every((name) => /slaves=2,sentinels=3/.test(state(name))));
    await lab.until('the site', () => visit(lab, '/baskets/1'));
  },
  load: (lab) => startVisitors(lab, 4, PAGES),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(APPS, { settleSeconds: 10 }), before: 15, after: 6 },
    'healthy-steady': { ...steady('/baskets/7?filter=cheap'), before: 8, seconds: 1, after: 3 },
    'master-killed': {
      ...crash('cache1', { ...TIMES, match: 'redis-server', after: 16 }),
      heal: (lab, [host]) => lab.start(host, ['redis-server', '/srv/redis.conf']),
    },
    'master-cut-off': cutOff('cache1', { ...TIMES, after: 20 }),
    'app-pause': pause('app1', TIMES),
    'master-link-cut': cutPair('app2', 'cache1', {
      ...TIMES,
      also: ['network-partition'],
      culpritsAccepted: ['app2', 'cache1', 'sentinel-cache1'],
    }),
    'wrong-password': wrongPassword('app1', TIMES),
    'disk-full': fillDisk('cache1', '/srv/data', TIMES),
    'memory-full': {
      fault:
        'an import fills {culprits} beyond its maxmemory with keys that never expire; later they are removed',
      pattern: 'memory-exhaustion',
      pick: 'cache1',
      ...TIMES,
      inject: (_lab, [host]) => {
        const fill = "for i = 1, 260 do redis.call('set', 'feed:' .. i, string.rep('x', 100000)) end";
        run(host, ['redis-cli', '-n', '1', 'eval', fill, '0']);
      },
      heal: (_lab, [host]) => run(host, ['redis-cli', '-n', '1', 'flushdb']),
    },
    'connections-leaked': badDeploy(
      'app2',
      { RELEASE: '1.9.0' },
      {
        fault:
          'a release on {culprits} opens a connection a request and closes none; cache1 allows 30; later taken back',
        pattern: 'connection-exhaustion',
        culpritsAccepted: ['app2', 'cache1'],
        ...TIMES,
        seconds: 56,
      },
    ),
    'slow-script': {
      fault:
        'a report runs a Lua script of up to 3 s on {culprits}, again and again: commands wait behind it',
      pattern: 'latency-spike',
      pick: 'cache1',
      ...TIMES,
      inject: (lab, [host]) => {
        const repeat = ['timeout', String(TIMES.seconds), 'redis-cli', '-r', '20', '-i', '0.2'];
        lab.start(host, [...repeat, 'eval', REPORT, '0'], { log: null });
      },
      heal: () => {},
    },
  },
};
