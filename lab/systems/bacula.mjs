// Bacula: a director, a storage daemon and three machines of an architects' office that are backed up in turn.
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
import { run, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';

const CLIENTS = ['accounts', 'drawings', 'models'];
const HOSTS = ['store', ...CLIENTS, 'director'];
const SETTINGS = '/srv/bacula.conf';
const VOLUMES = '/srv/volumes';
const TABLES = '/usr/share/dbconfig-common/data/bacula-director-sqlite3/install/sqlite3';
const LONG = { seconds: 40, after: 30 };
const DAEMON = { match: 'bacula-', ...LONG };
/** A /dev of the host's own, so that /dev/log is too. */
const OWN_DEVICES =
  'mkdir /srv/dev && cp -a /dev/null /dev/zero /dev/random /dev/urandom /srv/dev/ && mount --bind /srv/dev /dev';
const stop = stopBy('SIGTERM', 'bacula-');

export const system = {
  name: 'bacula',
  packages: [
    'bacula-director',
    'bacula-director-sqlite3',
    'bacula-sd',
    'bacula-fd',
    'bacula-console',
    'busybox',
  ],
  version: ['dpkg-query', '-W', 'bacula-director'],
  logFormat: 'syslog: "Mon DD HH:MM:SS host facility.level daemon: message"',
  async prepare(lab) {
    await lab.addHosts(HOSTS, { own: ['/srv'] });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      configure(host);
      run(host, ['sh', '-c', `${OWN_DEVICES} && mkdir /srv/files && seq 20000 > /srv/files/plan`]);
      // Bacula's own log file tells the time in minutes only.
      lab.start(host, ['busybox', 'syslogd', '-n', '-O', '/srv/syslog'], { log: null });
      lab.collect(host, '/srv/syslog', `${host.name}.log`);
    }
    smallDisk(lab.host('store'), VOLUMES, '32m');
    run(lab.host('director'), [
      'sqlite3',
      '-cmd',
      'pragma synchronous=off',
      '/srv/bacula.db',
      `.read ${TABLES}`,
    ]);
    writeFile(
      lab.host('director'),
      '/srv/console.conf',
      'Director { Name = director; Address = localhost; Password = lintel\n}\n',
    );
  },
  startHost(lab, host) {
    const daemon = { director: 'dir', store: 'sd' }[host.name] ?? 'fd';
    lab.start(host, [`bacula-${daemon}`, '-fP', '-c', SETTINGS], { log: null });
  },
  ready: (lab) => lab.until('the director listens', () => lab.ask(lab.host('director'), ['ss', '-Hltn']), 15),
  load(lab) {
    const job = 'test -e /srv/hold || echo "run job=$name yes" | timeout 5 bconsole -c /srv/console.conf';
    const loop = `for i in $(seq 1 40); do for name in ${CLIENTS.join(' ')}; do ${job}; sleep 4; done; done`;
    lab.start(lab.host('director'), ['sh', '-c', loop], { log: null });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(HOSTS, { stop: stopBetweenJobs, settleSeconds: 10 }),
    'healthy-administration': planned('settings reloaded, a volume closed, files restored', async (lab) => {
      const restore = 'restore client=drawings fileset=files where=/srv/restored select current all done yes';
      for (const order of ['reload', 'update volume=Vol0001 volstatus=Used', restore]) {
        tell(lab, order);
        await lab.sleep(10);
      }
    }),
    'isolate-client': cutOff('models', LONG),
    'storage-crash': crash('store', DAEMON),
    'client-pause': pause('accounts', DAEMON),
    'cut-pair': cutPair('drawings', 'store', {
      also: ['network-partition'],
      culpritsAccepted: ['drawings', 'store'],
      ...LONG,
    }),
    flapping: flap('store', { times: 4, downSeconds: 13, upSeconds: 13 }),
    'disk-full': fillDisk('store', VOLUMES, LONG),
    'wrong-password': {
      fault: '{culprits} restarted with a password that the director does not have, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'drawings',
      ...LONG,
      inject: (lab, [host]) => restartWith(lab, host, 'rafter'),
      heal: (lab, [host]) => restartWith(lab, host),
    },
    'unknown-name': {
      fault: 'the name of the storage daemon no longer resolves on {culprits}, later again',
      pattern: 'dns-failure',
      pick: 'accounts',
      ...LONG,
      inject: (_lab, [host]) => writeFile(host, '/etc/hosts', '127.0.0.1 localhost\n'),
      heal: (lab) => lab.shareNames(),
    },
  },
};

const tell = (lab, order) =>
  lab.ask(lab.host('director'), ['bconsole', '-c', '/srv/console.conf'], { input: `${order}\n` });

/** No job is begun from shortly before the stop until shortly after the start. */
async function stopBetweenJobs(lab, host) {
  run(lab.host('director'), ['touch', '/srv/hold']);
  await lab.until('no job runs', () => tell(lab, 'status dir')?.includes('No Jobs running'));
  await stop(lab, host);
  lab.start(lab.host('director'), ['sh', '-c', 'sleep 3; rm /srv/hold'], { log: null });
}

async function restartWith(lab, host, password) {
  await stopBetweenJobs(lab, host);
  configure(host, password);
  await lab.startHost(host);
}

function configure(host, password = 'lintel') {
  const own = `Name = ${host.name}; WorkingDirectory = /srv; PidDirectory = /srv; Maximum Concurrent Jobs = 20`;
  const member = `Director { Name = director; Password = ${password} }
Messages { Name = Standard; syslog = all, !skipped, !restored, !saved; director = director = all, !skipped, !restored, !saved }\n`;
  const store = `Storage { ${own}; Client Connect Wait = 15 }
Device { Name = disk; Media Type = File; Archive Device = ${VOLUMES}; Label Media = yes; Random Access = yes
  Automatic Mount = yes; Removable Media = no; Always Open = no }\n${member}`;
  const client = `FileDaemon { ${own}; SD Connect Timeout = 10 }\n${member}`;
  const jobs = CLIENTS.map(
    (
      name,
    ) => `Client { Name = ${name}; Address = ${name}; Password = ${password}; Catalog = main; Maximum Concurrent Jobs = 5 }
Job { Name = ${name}; Type = Backup; Level = Full; Client = ${name}; JobDefs = usual }\n`,
  );
  const director = `Director { ${own}; Password = ${password}; QueryFile = /dev/null; Messages = Standard
  FD Connect Timeout = 10; SD Connect Timeout = 10 }
Catalog { Name = main; dbname = bacula; user = ""; password = "" }
Messages { Name = Standard; syslog = all, !skipped, !restored, !saved }
Storage { Name = store; Address = store; Password = ${password}; Device = disk; Media Type = File; Maximum Concurrent Jobs = 20 }
Pool { Name = daily; Pool Type = Backup; Label Format = Vol }
FileSet { Name = files; Include { Options { signature = MD5 }
  File = /srv/files } }
JobDefs { Name = usual; FileSet = files; Storage = store; Pool = daily; Messages = Standard; Maximum Concurrent Jobs = 5
  Max Run Time = 20 }
Job { Name = restore; Type = Restore; Client = drawings; JobDefs = usual }\n${jobs.join('')}`;
  // A brace closes a resource only on a line of its own.
  writeFile(host, SETTINGS, ({ director, store }[host.name] ?? client).replaceAll(' }', '\n}'));
}
