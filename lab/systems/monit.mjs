// Monit: on each of three machines of a ski resort it keeps a web server running, and watches the disk and the other two.
import { runErrands } from '../errands.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { forgetNames, recallNames } from '../names.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';

const MACHINES = ['lift1', 'lift2', 'lift3'];
const SETTINGS = '/srv/monitrc';
const SITE = '/srv/lighttpd.conf';
const DATA = '/srv/data';
const SECRET = 'powder';
const TIMES = { seconds: 30, after: 20 };

export const system = {
  name: 'monit',
  packages: ['monit', 'lighttpd', 'curl'],
  version: ['monit', '-V'],
  logFormat: `Monit's log file: "[ISO-time] level : message"; lighttpd's error log; the ticket gates: "time LEVEL message"`,
  async prepare(lab) {
    await lab.addHosts([...MACHINES, 'gates'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    lab.node('gates', lab.host('gates'));
    for (const host of MACHINES.map(lab.host)) {
      lab.node(host.name, host, host.name);
      lab.collect(host, '/srv/log', host.name);
      run(host, ['install', '-d', '-o', 'www-data', '/srv/log']);
      smallDisk(host, DATA, '8m');
      writeFile(host, '/srv/www/index.html', 'open\n');
      writeFile(host, SITE, LIGHTTPD);
      configure(host);
    }
  },
  startHost(lab, host) {
    if (host.name === 'gates') return;
    lab.start(host, ['sh', '-c', `lighttpd -f ${SITE}; monit -c ${SETTINGS}`], { log: null });
  },
  ready: (lab) =>
    lab.until('each Monit has found its web server and the others well', () =>
      MACHINES.map(lab.host).every(
        // Asked before it listens, the command would write its own failure into the daemon's log.
        (host) =>
          lab.ask(host, ['ss', '-Hltn', 'sport = 2812']) &&
          lab.ask(host, ['monit', '-B', '-c', SETTINGS, 'summary'])?.match(/ OK /g)?.length === 5,
      ),
    ),
  load(lab) {
    const errands = MACHINES.map((name) => [`ask ${name}`, `curl -sSf -m 4 http://${name}/`]);
    runErrands(lab, lab.host('gates'), Object.fromEntries(errands), { everySeconds: 3 });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(MACHINES, { stop, settleSeconds: 14 }),
    'healthy-steady': planned('nothing but the usual load', () => {}, { seconds: 20 }),
    crash: crash('lift1', TIMES),
    pause: pause('lift2', TIMES),
    isolate: cutOff('lift3', TIMES),
    'cut-pair': cutPair('lift1', 'lift3', {
      also: ['network-partition'],
      culpritsAccepted: ['lift1', 'lift3'],
      ...TIMES,
    }),
    // Monit does the starting.
    'crash-loop': {
      ...crashLoop('lift2', { ...TIMES, seconds: 40 }),
      fault:
        'settings of the web server on {culprits} broken, then kill -9; Monit starts it in vain until they are mended',
      inject: (_lab, [host]) => {
        writeFile(host, SITE, `${LIGHTTPD}server.modules += ("mod_webcams")\n`);
        signal(host, 'SIGKILL', 'lighttpd');
      },
      heal: (_lab, [host]) => writeFile(host, SITE, LIGHTTPD),
    },
    'disk-full': fillDisk('lift1', DATA, TIMES),
    'wrong-password': {
      fault: 'Monit on {culprits} reloaded with another password than the others take, later with theirs',
      pattern: 'tls-auth-failure',
      pick: 'lift3',
      ...TIMES,
      inject: (_lab, [host]) => reloadWith(host, 'slush'),
      heal: (_lab, [host]) => reloadWith(host, SECRET),
    },
    'name-unknown': {
      fault: '{culprits} resolves no name but its own, later all again',
      pattern: 'dns-failure',
      pick: 'lift2',
      ...TIMES,
      inject: (_lab, [host]) => forgetNames(host),
      heal: (_lab, [host]) => recallNames(host),
    },
  },
};

/** Monit first, or it would start the web server again. */
async function stop(lab, host) {
  await stopBy('SIGTERM', 'monit')(lab, host);
  await stopBy('SIGTERM', 'lighttpd')(lab, host);
}

function reloadWith(host, password) {
  configure(host, password);
  signal(host, 'SIGHUP', 'monit');
}

function configure(host, password = SECRET) {
  const peers = MACHINES.filter((name) => name !== host.name).map(
    (name) => `check host ${name} with address ${name}
  if failed port 80 protocol http with timeout 2 seconds for 2 cycles then alert
  if failed port 2812 protocol http username "watch" password "${password}" request "/_ping"
    with timeout 2 seconds for 2 cycles then alert`,
  );
  const text = `set daemon 4 with start delay 2
set log /srv/log/monit.log
set pidfile /srv/monit.pid
set idfile /srv/monit.id
set statefile /srv/monit.state
set httpd port 2812
  allow watch:${password}
check process lighttpd with pidfile /srv/lighttpd.pid
  start program = "/usr/sbin/lighttpd -f ${SITE}" with timeout 4 seconds
  stop program = "/sbin/start-stop-daemon --stop --retry 3 --pidfile /srv/lighttpd.pid"
  if failed host 127.0.0.1 port 80 protocol http for 2 cycles then restart
check filesystem data with path ${DATA}
  if space usage > 90% then alert
${peers.join('\n')}
`;
  writeFile(host, SETTINGS, text, 0o600);
}

const LIGHTTPD = `server.document-root = "/srv/www"
server.errorlog = "/srv/log/lighttpd-error.log"
server.pid-file = "/srv/lighttpd.pid"
server.username = "www-data"
server.groupname = "www-data"
index-file.names = ("index.html")
`;
