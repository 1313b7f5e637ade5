// Nine proxies side by side before the same three services of a shop; only their access logs are kept.
// `split.mjs` makes a recording for each proxy out of a run.
import { fileURLToPath } from 'node:url';
import { installFromConda } from '../conda.mjs';
import { crash, flap, pause, planned, restartEach, stopGently } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { ACCESS_LOG, CONFIG, PROXIES } from '../services/frontdoor/proxies.mjs';

export const SERVICES = [
  { name: 'cart', prefix: '/api/cart', instances: ['cart1', 'cart2'] },
  { name: 'search', prefix: '/api/search', instances: ['search1'] },
  { name: 'web', prefix: '/', instances: ['web1', 'web2', 'web3'] },
];
const BACKENDS = SERVICES.flatMap(({ instances }) => instances);
const CART = SERVICES[0].instances;
const DOORS = Object.keys(PROXIES);
const FOLDER = fileURLToPath(new URL('../services/frontdoor', import.meta.url));
const INTERNET = ['198.51.100.0/24', '203.0.113.0/24'];
const TIMES = { before: 40, seconds: 40, after: 25 };
const VERSIONS =
  'nginx -v 2>&1; apache2 -v | head -1; haproxy -v | head -1 | cut -d" " -f1-3; echo Traefik; traefik version | head -1; echo Caddy; caddy version';
const BAD_RELEASE = {
  pattern: 'faulty-release',
  notes: 'An access log does not show the cause of its 500s.',
};

const scenarios = {
  'healthy-rolling-restart': restartEach(['web1', 'cart1', 'web2', 'search1', 'web3', 'cart2'], {
    settleSeconds: 7,
    stop: async (lab, host) => {
      await stopGently(host);
      await lab.sleep(1);
    },
  }),
  'healthy-surge': visitors('three times as many visitors for a while', { times: 3 }),
  'healthy-lull': visitors('a quarter of the visitors for a while', { times: 0.25 }),
  'healthy-scanner': visitors('a scanner provokes 404s, 400s and a few 500s', { scanner: 8 }),
  'healthy-broken-endpoint': planned('/api/cart/coupons fails always, as it has for long', () => {}, {
    ...TIMES,
    settings: { broken: '/api/cart/coupons' },
  }),
  'instance-crash': crash('web2'),
  'service-crash': crash(CART),
  'instance-pause': pause('cart1'),
  'only-instance-pause': pause('search1'),
  'instance-cut': {
    fault: 'all packets to and from {culprits} dropped, later no longer',
    pattern: 'network-partition',
    pick: 'web3',
    inject: (_lab, [host]) => dropAll(host, '-A'),
    heal: (_lab, [host]) => dropAll(host, '-D'),
  },
  'instance-slow': ailing(
    'web1',
    { delayMs: 900 },
    {
      fault: '{culprits} takes about 0.9 s longer for each request',
      pattern: 'latency-spike',
    },
  ),
  'service-slow': ailing(
    CART,
    { delayMs: 1200 },
    {
      fault: '{culprits} take about 1.2 s longer for each request',
      pattern: 'latency-spike',
    },
  ),
  'service-errors': ailing(
    CART,
    { failing: 0.45 },
    {
      fault: '{culprits} answer 45 % of the requests with 500, as after a bad release',
      ...BAD_RELEASE,
    },
  ),
  'instance-errors': ailing(
    'web3',
    { failing: 0.7 },
    {
      fault: '{culprits} answers 70 % of the requests with 500, as after a bad release',
      ...BAD_RELEASE,
    },
  ),
  'crash-loop': {
    ...crash('cart2', { pattern: 'crash-loop', also: ['node-crash'], seconds: 7 }),
    fault: 'kill -9 on {culprits} five times: each time it is away for 7 s and runs for 4 s',
    inject: async (lab, [host]) => {
      for (let i = 0; i < 4; i += 1) {
        signal(host, 'SIGKILL');
        await lab.sleep(7);
        await lab.startHost(host);
        await lab.sleep(4);
      }
      signal(host, 'SIGKILL');
    },
  },
  flapping: flap('web1', { times: 4, downSeconds: 8, upSeconds: 7 }),
};

export const system = {
  name: 'frontdoor',
  packages: ['nginx-light', 'apache2', 'haproxy', 'caddy', 'conda-forge::traefik'],
  version: ['sh', '-c', `echo $(${VERSIONS})`],
  logFormat: `access logs alone: ${DOORS.map((name) => PROXIES[name].format).join('; ')}`,
  async prepare(lab) {
    lab.usePrograms([`${installFromConda('traefik')}/bin`]);
    await lab.addHosts([...BACKENDS, ...DOORS, 'visitors'], { own: ['/srv'] });
    const services = SERVICES.map((one) => ({ ...one, hosts: one.instances.map(lab.host) }));
    const outside = lab.host('visitors');
    for (const net of INTERNET) run(outside, ['ip', 'route', 'add', 'local', net, 'dev', 'lo']);
    for (const host of lab.hosts()) setMode(host, lab.scenario.settings || {});
    for (const name of [...BACKENDS, ...DOORS]) lab.node(name, lab.host(name));
    for (const host of DOORS.map(lab.host)) {
      run(host, ['ip', 'route', 'add', 'default', 'via', outside.ip]);
      writeFile(host, CONFIG, PROXIES[host.name].config(services));
      lab.collect(host, ACCESS_LOG, `${host.name}.log`);
    }
  },
  startHost(lab, host) {
    if (BACKENDS.includes(host.name)) lab.start(host, [process.execPath, `${FOLDER}/backend.mjs`]);
    if (DOORS.includes(host.name))
      lab.start(host, PROXIES[host.name].argv, { log: null, env: { HOME: '/srv', ...NO_PROXY } });
  },
  /** Asks no proxy for a page: the logs begin with the load. */
  async ready(lab) {
    for (const name of [...BACKENDS, ...DOORS]) {
      const socket = `exec 3<>/dev/tcp/127.0.0.1/${DOORS.includes(name) ? 80 : 8080}`;
      await lab.until(`${name} listens`, () => lab.ask(lab.host(name), ['bash', '-c', socket]) === '');
    }
    await lab.sleep(4);
  },
  load(lab) {
    const addresses = DOORS.map((name) => lab.host(name).ip);
    lab.start(lab.host('visitors'), [process.execPath, `${FOLDER}/visitors.mjs`, ...addresses], {
      log: null,
    });
  },
  scenarios: Object.fromEntries(Object.entries(scenarios).map(([name, one]) => [name, { ...TIMES, ...one }])),
};

/** The machine's own way to the web is not the proxies'. */
const NO_PROXY = { NO_PROXY: '*', no_proxy: '*' };

function setMode(host, mode) {
  writeFile(host, '/srv/mode.json', JSON.stringify(mode));
}

/** The picked hosts' programs are in a `mode` for a while. */
function ailing(pick, mode, truth) {
  const setAll = (next) => (_lab, hosts) => {
    for (const host of hosts) setMode(host, next);
  };
  return { pick, ...truth, inject: setAll(mode), heal: setAll({}) };
}

function visitors(what, mode) {
  return ailing('visitors', mode, { fault: `none: ${what}`, pattern: 'none' });
}

function dropAll(host, action) {
  for (const chain of ['INPUT', 'OUTPUT']) run(host, ['iptables', action, chain, '-j', 'DROP']);
}
