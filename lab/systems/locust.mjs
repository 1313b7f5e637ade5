// Locust: a master without its web page, three workers, and the web service of a campsite that they test.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { installFromConda } from '../conda.mjs';
import { crash, cutOff, fillDisk, pause, planned, restartEach, smallDisk, stopGently } from '../faults.mjs';
import { pidsOn } from '../network.mjs';

const CODE = fileURLToPath(new URL('../services/load-test', import.meta.url));
const WORKERS = ['swarm1', 'swarm2', 'swarm3'];
const SPARE = 'swarm4';
const MASTER = '--master --headless --expect-workers 3 --enable-rebalancing -u 9 -r 3 --host http://web:8000';
const WEB = '--bind 0.0.0.0:8000 --workers 2 --threads 4 pitches:app';
const DEBIAN_LOCUST = '/usr/bin/locust';
const ENV = { PYTHONPYCACHEPREFIX: '/tmp/lab-locust-bytecode', PYTHONUNBUFFERED: '1' };

/** Workers that have given up meanwhile are started again after the healing. */
const revived = (scenario) => ({
  ...scenario,
  heal: async (lab, hosts) => {
    await scenario.heal(lab, hosts);
    await lab.sleep(5);
    for (const host of WORKERS.map((name) => lab.host(name)).filter((one) => pidsOn(one).length === 0)) {
      lab.say(`${host.name} has ended and is started again`);
      lab.startHost(host);
    }
  },
});

export const system = {
  name: 'locust',
  packages: ['conda-forge::locust', 'python3-locust', 'gunicorn', 'python3-flask'],
  version: ['locust', '--version'],
  logFormat: 'Locust: "[time] host/LEVEL/logger: message" and tables without a time; gunicorn; Flask',
  async prepare(lab) {
    lab.usePrograms([`${installFromConda('locust')}/bin`]);
    const spare = lab.scenario.grows ? [SPARE] : [];
    await lab.addHosts(['web', 'master', ...WORKERS, ...spare], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    smallDisk(lab.host('web'), '/srv/data', '4m');
  },
  startHost(lab, host) {
    if (host.name === 'web')
      lab.start(host, ['/usr/bin/gunicorn', '--pythonpath', CODE, ...WEB.split(' ')], { env: ENV });
    else if (host.name === 'master') locust(lab, host, MASTER);
    else if (host.name !== SPARE) work(lab, host);
  },
  ready: (lab) =>
    lab.until(
      'the users run',
      () => readFileSync(lab.logOf(lab.host('master')), 'utf8').includes('total users'),
      90,
    ),
  scenarios: {
    'healthy-rolling-restart': restartEach(WORKERS, { settleSeconds: 12 }),
    'healthy-steady': planned('the test runs on', () => {}, { seconds: 25 }),
    'healthy-scale-out': planned('a fourth worker joins the test', (lab) => work(lab, lab.host(SPARE)), {
      grows: true,
      seconds: 20,
    }),
    'worker-crash': crash('swarm2', { seconds: 35, after: 20 }),
    'master-crash': revived(crash('master', { seconds: 75, after: 20 })),
    'worker-pause': revived(pause('swarm3', { seconds: 30 })),
    'worker-cut-off': revived(cutOff('swarm1', { seconds: 40, after: 25 })),
    'web-crash': crash('web', { seconds: 25 }),
    'web-disk-full': fillDisk('web', '/srv/data', { seconds: 25 }),
    'old-worker': {
      fault: "{culprits} restarted with Debian's older Locust, later with the master's version",
      pattern: 'version-skew',
      pick: 'swarm2',
      seconds: 30,
      inject: async (lab, [host]) => {
        await stopGently(host);
        work(lab, host, DEBIAN_LOCUST);
      },
      heal: async (lab, [host]) => {
        await stopGently(host);
        work(lab, host);
      },
    },
  },
};

const work = (lab, host, program) => locust(lab, host, '--worker --master-host master', program);

function locust(lab, host, options, program = 'locust') {
  lab.start(host, [program, '-f', `${CODE}/locustfile.py`, ...options.split(' ')], { env: ENV });
}
