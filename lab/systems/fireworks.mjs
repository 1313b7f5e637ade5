// FireWorks: three workers that compute alloys, a desk that submits workflows, the MongoDB that is their LaunchPad.
import { readFileSync } from 'node:fs';
import { installFromConda } from '../conda.mjs';
import { crash, crashLoop, cutOff, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';
import { revivedAmong } from '../responses.mjs';

const CODE = readFileSync(new URL('../services/alloys.py', import.meta.url), 'utf8');
const PROGRAM = '/srv/alloys.py';
const WORKERS = ['calc1', 'calc2', 'calc3'];
const SCRATCH = '/srv/scratch';
const PASSWORD = 'eutectic';
const ENV = { PYTHONPATH: '/srv', PYTHONUNBUFFERED: '1', FW_CONFIG_FILE: '/srv/FW_config.yaml' };
/** Tasks take seconds, not days: a run that has not been heard of for 20 s is lost. */
const SETTINGS = `LAUNCHPAD_LOC: /srv/my_launchpad.yaml
FWORKER_LOC: /srv/my_fworker.yaml
PING_TIME_SECS: 5
RUN_EXPIRATION_SECS: 20
`;
const RAPIDFIRE = `cd ${SCRATCH} && exec rlaunch rapidfire --nlaunches infinite --sleep 3`;
const ADD_USER = `from pymongo import MongoClient
MongoClient().admin.command("createUser", "alloys", pwd="${PASSWORD}", roles=["readWriteAnyDatabase"])`;
const LONG = { seconds: 40, after: 18 };

/** The fault comes when the picked worker has just begun a task. */
const atWork = (scenario) => ({
  ...scenario,
  leadUp: (lab, [host]) => lab.until('a task runs', () => /Task started.*\n$/.test(logOf(lab, host))),
});

const revived = revivedAmong(WORKERS, 'rapidfire');

export const system = {
  name: 'fireworks',
  packages: ['conda-forge::fireworks', 'conda-forge::mongodb'],
  version: ['python', '-c', 'import fireworks; print("FireWorks", fireworks.__version__)'],
  logFormat: 'FireWorks and the desk: "YYYY-MM-DD HH:MM:SS,mmm LEVEL message"; MongoDB: JSON',
  async prepare(lab) {
    lab.usePrograms(['fireworks', 'mongodb'].map((name) => `${installFromConda(name)}/bin`));
    await lab.addHosts(['launchpad', ...WORKERS, 'desk'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      writeFile(host, PROGRAM, CODE);
      writeFile(host, ENV.FW_CONFIG_FILE, SETTINGS);
      writeFile(host, '/srv/my_fworker.yaml', `name: ${host.name}\ncategory: ''\nquery: '{}'\n`);
      configure(host);
      if (WORKERS.includes(host.name)) smallDisk(host, SCRATCH, '32m');
    }
  },
  async startHost(lab, host) {
    if (WORKERS.includes(host.name)) lab.start(host, ['sh', '-c', RAPIDFIRE], { env: ENV });
    if (host.name !== 'launchpad') return;
    run(host, ['mkdir', '-p', '/srv/db']);
    lab.start(host, 'mongod --dbpath /srv/db --bind_ip_all --auth --nounixsocket'.split(' '));
    await lab.until('MongoDB listens', () => lab.ask(host, ['ss', '-Hltn', 'sport = 27017']));
    if (host.founded) return;
    host.founded = true;
    run(host, ['python', '-c', ADD_USER]);
    run(lab.host('desk'), ['lpad', 'reset'], { env: ENV, input: 'fireworks\n' });
  },
  ready: (lab) =>
    lab.until('workers wait for work', () =>
      WORKERS.every((name) => logOf(lab, lab.host(name)).includes('Sleeping')),
    ),
  load: (lab) => submit(lab),
  scenarios: {
    'healthy-rolling-restart': restartEach(WORKERS, { stop, settleSeconds: 6 }),
    'healthy-busy': planned('8 more workflows submitted at once', (lab) => submit(lab, '8', '0.1'), {
      seconds: 25,
    }),
    'launchpad-crash': revived(crash('launchpad', LONG)),
    'worker-crash': atWork(crash('calc2', { also: ['orphaned-task'], ...LONG })),
    'launchpad-pause': revived(pause('launchpad', LONG)),
    'worker-pause': revived(atWork(pause('calc1', { also: ['orphaned-task'], ...LONG }))),
    'launchpad-cut-off': revived(cutOff('launchpad', { seconds: 55, after: 20 })),
    'worker-cut-off': revived(atWork(cutOff('calc3', { also: ['orphaned-task'], seconds: 55, after: 20 }))),
    'scratch-full': revived(fillDisk('calc1', SCRATCH, { seconds: 25 })),
    'crash-loop': atWork(
      crashLoop('calc3', {
        fault:
          'kill -9 on {culprits}, its my_launchpad.yaml broken, started 5 times in vain, later mended and started',
        also: ['node-crash', 'orphaned-task'],
        everySeconds: 5,
        spoil: (_lab, host) => configure(host, '"eutec'),
        mend: (_lab, host) => configure(host),
      }),
    ),
    'wrong-password': {
      fault: '{culprits} stopped, started 4 times with an old password, later with the right one',
      pattern: 'tls-auth-failure',
      also: ['crash-loop'],
      pick: 'calc2',
      seconds: 0,
      leadUp: (lab, [host]) => stop(lab, host),
      async inject(lab, [host]) {
        configure(host, 'peritectic');
        for (let i = 0; i < 4; i += 1) {
          await lab.startHost(host);
          await lab.sleep(7);
        }
      },
      heal(lab, [host]) {
        configure(host);
        return lab.startHost(host);
      },
    },
  },
};

/** A worker is interrupted between two tasks. */
async function stop(lab, host) {
  await lab.until(`${host.name} is idle`, () => /Sleeping.*\n$/.test(logOf(lab, host)), 90);
  await stopBy('SIGINT', 'rapidfire')(lab, host);
}

function configure(host, password = PASSWORD) {
  const settings = `host: launchpad\nport: 27017\nname: fireworks\nauthsource: admin\nusername: alloys\npassword: ${password}\n`;
  writeFile(host, '/srv/my_launchpad.yaml', settings);
}

function submit(lab, ...words) {
  lab.start(lab.host('desk'), ['python', PROGRAM, ...words], { env: ENV });
}

const logOf = (lab, host) => readFileSync(lab.logOf(host), 'utf8');
