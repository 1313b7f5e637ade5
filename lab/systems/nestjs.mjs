// NestJS: a campsite's reservations; an HTTP gateway and four microservices over TCP, each under pm2-runtime.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { crash, cutOff, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { pidsOn, signal, writeFile } from '../network.mjs';
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';
import { everydayScenarios } from '../services/everyday/nestjs.mjs';

const CODE = fileURLToPath(new URL('../services/campsite.mjs', import.meta.url));
const INSTALLED = '/srv/app/main.mjs';
const MODULES = join(PACKAGES_FOLDER, 'node_modules');
const SERVICES = ['pitches', 'payments', 'mailer', 'reservations'];
/** Releases that run on Node.js 20. */
const PACKAGES = {
  '@nestjs/common': 11,
  '@nestjs/core': 11,
  '@nestjs/microservices': 11,
  '@nestjs/platform-express': 11,
  'reflect-metadata': 0.2,
  rxjs: 7,
  pm2: 6,
};
const LONG = { seconds: 30, after: 20 };

export const system = {
  name: 'nestjs',
  packages: ['curl'],
  version: ['node', '-p', `require('${MODULES}/@nestjs/core/package.json').version`],
  logFormat:
    'Nest: "[Nest] pid - MM/DD/YYYY, h:mm:ss PM LEVEL [Context] message" in colours, stacks; pm2: "time: PM2 log: message"',
  async prepare(lab) {
    const missing = Object.keys(PACKAGES).filter((name) => !existsSync(join(MODULES, name)));
    installPackages(missing.map((name) => `${name}@${PACKAGES[name]}`));
    await lab.addHosts([...SERVICES, 'gateway', 'client'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    for (const host of lab.hosts()) writeFile(host, INSTALLED, readFileSync(CODE));
    smallDisk(lab.host('payments'), '/srv/journal', '2m');
  },
  startHost(lab, host) {
    if (host.name === 'client') return;
    const app = {
      name: host.name,
      script: INSTALLED,
      node_args: '--max-old-space-size=128',
      restart_delay: 2000,
      env: { ROLE: host.name, PACKAGES: PACKAGES_FOLDER, API_KEY: 'tentpeg', ...host.settings },
    };
    writeFile(host, '/srv/ecosystem.json', JSON.stringify({ apps: [app] }));
    lab.start(host, ['node', `${MODULES}/pm2/bin/pm2-runtime`, 'start', '/srv/ecosystem.json'], {
      env: { PM2_HOME: '/srv/pm2' },
    });
  },
  async ready(lab) {
    const listens = (name) => lab.ask(lab.host(name), ['ss', '-Hltn']);
    await lab.until('all listen', () => [...SERVICES, 'gateway'].every(listens), 90);
  },
  load: (lab) => startGuests(lab, 500),
  scenarios: {
    'healthy-rolling-restart': restartEach(SERVICES, { stop: stopPm2, settleSeconds: 10 }),
    'healthy-steady': planned('an ordinary hour', () => {}, { seconds: 25 }),
    'healthy-busy': planned(
      'five times as many guests for 25 s, and the rates of a season planned',
      async (lab) => {
        startGuests(lab, 125, ['timeout', '25']);
        planSeason(lab, 180);
        await lab.sleep(25);
      },
    ),
    'payments-crash': crash('payments', LONG),
    'gateway-crash': crash('gateway', LONG),
    'pitches-pause': pause('pitches', LONG),
    'reservations-cut-off': cutOff('reservations', { seconds: 35, after: 30 }),
    'payments-disk-full': fillDisk('payments', '/srv/journal', LONG),
    'crash-loop': deployed(
      'reservations',
      { API_KEY: '' },
      {
        fault:
          '{culprits} deployed without its API key: it ends at each start and pm2 starts it again; later deployed with it',
        pattern: 'crash-loop',
        also: ['node-crash'],
        seconds: 40,
      },
    ),
    'wrong-key': deployed(
      'reservations',
      { API_KEY: 'guyline' },
      {
        fault: '{culprits} deployed with an API key that payments does not take, later with the right one',
        pattern: 'tls-auth-failure',
      },
    ),
    'out-of-memory': {
      fault:
        '{culprits} is twice asked for a calendar that does not fit into its heap: it dies, and pm2 starts it again',
      pattern: 'memory-exhaustion',
      also: ['node-crash'],
      pick: 'pitches',
      seconds: 20,
      inject: async (lab) => {
        planSeason(lab, 365000);
        await lab.sleep(22);
        planSeason(lab, 365000);
      },
      heal: () => {},
    },
    ...everydayScenarios(stopPm2, startGuests),
  },
};

function startGuests(lab, everyMs, prefix = []) {
  const env = { ROLE: 'client', PACKAGES: PACKAGES_FOLDER, EVERY_MS: String(everyMs) };
  lab.start(lab.host('client'), [...prefix, 'node', CODE], { env });
}

function planSeason(lab, days) {
  const request = ['--noproxy', '*', '--json', JSON.stringify({ days }), 'http://gateway:3000/seasons'];
  lab.start(lab.host('client'), ['curl', ...request], { log: null });
}

/** As `docker stop` does: SIGTERM to pm2 alone, which stops its application. */
async function stopPm2(lab, host) {
  signal(host, 'SIGTERM', 'pm2-runtime');
  await lab.until('pm2 has ended', () => pidsOn(host).length === 0);
}

/** A service runs with other `settings` for a while. */
function deployed(pick, settings, truth) {
  const deploy = async (lab, host, values) => {
    await stopPm2(lab, host);
    host.settings = values;
    await lab.startHost(host);
  };
  return {
    pick,
    ...LONG,
    ...truth,
    inject: (lab, [host]) => deploy(lab, host, settings),
    heal: (lab, [host]) => deploy(lab, host, {}),
  };
}
