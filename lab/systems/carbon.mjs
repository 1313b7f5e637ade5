// Graphite's carbon: two relays that send each metric to two of three caches; greenhouses that report their climate.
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
import { run, signal, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';

const CACHES = ['cache1', 'cache2', 'cache3'];
const RELAYS = ['relay1', 'relay2'];
const SETTINGS = '/etc/carbon/carbon.conf';
const SCHEMAS = '/etc/carbon/storage-schemas.conf';
const DATA = '/srv/whisper';
const LONG = { seconds: 35, after: 25 };

export const system = {
  name: 'carbon',
  packages: ['graphite-carbon'],
  version: ['dpkg-query', '-W', 'graphite-carbon'],
  logFormat: 'carbon: a folder a node, a file a topic, "DD/MM/YYYY HH:MM:SS :: message"; what a start prints',
  async prepare(lab) {
    await lab.addHosts([...CACHES, ...RELAYS, 'greenhouses'], { own: ['/srv', '/etc/carbon'] });
    lab.shareNames();
    for (const host of [...CACHES, ...RELAYS].map((name) => lab.host(name))) {
      lab.node(host.name, host, host.name);
      lab.collect(host, '/srv/log', host.name);
      smallDisk(host, DATA, '16m');
      // TCP gives up within seconds, and holds little for a peer that does not read.
      run(host, [
        'sysctl',
        'net.ipv4.tcp_retries2=5',
        'net.ipv4.tcp_wmem=4096 16384 16384',
        'net.ipv4.tcp_rmem=4096 16384 16384',
      ]);
      configure(lab, host);
    }
  },
  startHost(lab, host) {
    if (host.name === 'greenhouses') return;
    const program = CACHES.includes(host.name) ? 'carbon-cache' : 'carbon-relay';
    const argv = [program, `--config=${SETTINGS}`, '--logdir=/srv/log', '--pidfile=/srv/carbon.pid', 'start'];
    run(host, ['rm', '-f', '/srv/carbon.pid']);
    lab.start(host, argv, { log: `${host.name}/printed.log` });
    return lab.sleep(2);
  },
  ready: (lab) =>
    lab.until('the relays reach all caches', () =>
      RELAYS.every(
        (name) => lab.ask(lab.host(name), ['ss', '-Htn', 'dport = 2004'])?.match(/ESTAB/g)?.length === 3,
      ),
    ),
  load(lab) {
    for (const name of RELAYS) report(lab, name, name.replace('relay', 'house'));
  },
  scenarios: {
    'healthy-rolling-restart': restartEach([...CACHES, ...RELAYS], { stop: terminate }),
    'healthy-new-metrics': planned(
      'a new greenhouse begins to report',
      (lab) => report(lab, 'relay1', 'house3'),
      { seconds: 25 },
    ),
    crash: crash('cache2', LONG),
    isolate: cutOff('cache3', LONG),
    pause: pause('cache1', { ...LONG, seconds: 40 }),
    'cut-pair': cutPair('relay1', 'cache2', {
      also: ['network-partition'],
      culpritsAccepted: ['relay1', 'cache2'],
      ...LONG,
    }),
    flapping: flap('cache1', { times: 3, downSeconds: 17, upSeconds: 12 }),
    'disk-full': fillDisk('cache3', DATA, LONG),
    'name-unknown': {
      fault: '{culprits} restarted, and resolves no name; later it does again',
      pattern: 'dns-failure',
      pick: 'relay2',
      ...LONG,
      inject: async (lab, [host]) => {
        await terminate(lab, host);
        writeFile(host, '/etc/hosts', '127.0.0.1 localhost\n');
        await lab.startHost(host);
      },
      heal: (lab) => lab.shareNames(),
    },
    'too-many-files': {
      fault: '{culprits} may open no more than 40 files, and 60 more clients connect to it; later they go',
      pattern: 'connection-exhaustion',
      pick: 'cache2',
      ...LONG,
      inject: (lab, [host]) => {
        limit(host, 'nofile', '40:', 'carbon-cache');
        const hold = `for i in $(seq 1 60); do exec {idle}<>/dev/tcp/${host.name}/2003; done; sleep 100`;
        lab.start(lab.host('greenhouses'), ['bash', '-c', hold], { log: null });
      },
      heal: (lab) => signal(lab.host('greenhouses'), 'SIGKILL', 'sleep 100'),
    },
    'crash-loop': crashLoop('cache1', {
      everySeconds: 4,
      after: 25,
      spoil: (_lab, host) => run(host, ['sed', '-i', 's/^retentions.*/retentions = 1x:1y/', SCHEMAS]),
      mend: configure,
    }),
  },
};

/** A hundred values a second over one connection, made anew when it breaks; every few seconds a sensor is new. */
function report(lab, relay, house) {
  const second = `for bed in $(seq 1 100) new$((EPOCHSECONDS / 4)); do echo "greenhouse.${house}.climate.bed_$bed.temperature 2$((RANDOM % 9)) $EPOCHSECONDS"; done`;
  const loop = `while ((SECONDS < 300)); do (while ((SECONDS < 300)); do ${second}; sleep 1; done) >/dev/tcp/${relay}/2003; sleep 1; done`;
  lab.start(lab.host('greenhouses'), ['bash', '-c', loop], { log: null });
}

function configure(_lab, host) {
  const common = `STORAGE_DIR = /srv
LOCAL_DATA_DIR = ${DATA}
CONF_DIR = /etc/carbon
LINE_RECEIVER_PORT = 2003
PICKLE_RECEIVER_PORT = 2004
ENABLE_TAGS = False`;
  const text = `[cache]
${common}
LOG_UPDATES = False
LOG_CREATES = False
LOG_CACHE_HITS = False
LOG_CACHE_QUEUE_SORTS = False
[relay]
${common}
RELAY_METHOD = consistent-hashing
REPLICATION_FACTOR = 2
DESTINATIONS = ${CACHES.map((name) => `${name}:2004`).join(', ')}
MAX_QUEUE_SIZE = 1000
USE_FLOW_CONTROL = False
`;
  writeFile(host, SETTINGS, text);
  writeFile(host, SCHEMAS, '[all]\npattern = .*\nretentions = 1s:10m\n');
}
