// Gearman: two job servers with queues in SQLite, three workers that resize photos, a shop that uploads them.
import { fileURLToPath } from 'node:url';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  flap,
  limit,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { run } from '../network.mjs';
import { terminate } from '../operations.mjs';

const SERVERS = ['jobs1', 'jobs2'];
const WORKERS = ['worker1', 'worker2', 'worker3'];
const QUEUE = '/srv/data/queue.db';
const LONG = { seconds: 32, after: 20 };
const SERVER = [
  'gearmand',
  '--verbose=INFO',
  '--log-file=/srv/gearmand.log',
  '--pid-file=/srv/gearmand.pid',
  '--listen=0.0.0.0',
  '--threads=2',
  '--round-robin',
  '--queue-type=libsqlite3',
  `--libsqlite3-db=${QUEUE}`,
  '--keepalive',
  '--keepalive-idle=5',
  '--keepalive-interval=2',
  '--keepalive-count=3',
];

export const system = {
  name: 'gearman',
  packages: ['gearman-job-server', 'php-cli', 'php-gearman'],
  version: ['dpkg-query', '-W', 'gearman-job-server'],
  logFormat:
    'gearmand: "LEVEL time [ thread ] message"; Monolog: "[time] channel.LEVEL: message {context} []"',
  async prepare(lab) {
    await lab.addHosts([...SERVERS, ...WORKERS, 'shop'], { own: ['/srv'] });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    for (const host of SERVERS.map(lab.host)) {
      smallDisk(host, '/srv/data', '4m');
      lab.collect(host, '/srv/gearmand.log', `${host.name}.log`);
    }
  },
  async startHost(lab, host) {
    if (WORKERS.includes(host.name)) for (const name of SERVERS) lab.start(host, php('worker', name));
    if (!SERVERS.includes(host.name)) return;
    lab.start(host, SERVER, { log: null });
    await lab.sleep(1);
  },
  ready: (lab) => lab.sleep(1),
  load: (lab) => lab.start(lab.host('shop'), php('shop', '600', '600')),
  scenarios: {
    'healthy-rolling-restart': restartEach([...SERVERS, ...WORKERS], { stop: terminate, settleSeconds: 6 }),
    'healthy-album-import': planned(
      'an album of 300 photos is uploaded at once and worked off',
      (lab) => lab.start(lab.host('shop'), php('shop', '300', '15')),
      { seconds: 22 },
    ),
    isolate: cutOff('worker2', LONG),
    crash: crash('jobs2', LONG),
    pause: pause('jobs1', LONG),
    'cut-pair': cutPair('worker3', 'jobs1', {
      also: ['network-partition'],
      culpritsAccepted: ['worker3', 'jobs1'],
      ...LONG,
    }),
    'crash-loop': crashLoop('jobs1', {
      everySeconds: 5,
      spoil: (_lab, host) =>
        run(host, ['sh', '-c', `cp ${QUEUE} /srv/good.db; yes | head -c 8192 > ${QUEUE}`]),
      mend: (_lab, host) => run(host, ['cp', '/srv/good.db', QUEUE]),
    }),
    'disk-full': fillDisk('jobs2', '/srv/data', LONG),
    'descriptor-limit': {
      fault:
        'gearmand on {culprits} may have 64 open files, and a script holds 80 connections to it for a while',
      pattern: 'connection-exhaustion',
      pick: 'jobs1',
      ...LONG,
      inject: (lab, [host]) => {
        limit(host, 'nofile', '64:', 'gearmand');
        const hold = `for i in $(seq 80); do exec {fd}<>/dev/tcp/${host.name}/4730; sleep 0.1; done; sleep 24`;
        lab.start(lab.host('shop'), ['timeout', '32', 'bash', '-c', hold], { log: null });
      },
      heal: (_lab, [host]) => limit(host, 'nofile', '1024:', 'gearmand'),
    },
    flapping: flap('jobs2', { times: 4, downSeconds: 11, upSeconds: 11 }),
  },
};

function php(name, ...rest) {
  return ['php', fileURLToPath(new URL(`../services/photos/${name}.php`, import.meta.url)), ...rest];
}
