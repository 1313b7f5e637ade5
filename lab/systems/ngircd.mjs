// ngIRCd: a hub and three chat servers linked to it, mountain huts that talk in one channel; logs through syslog.
import { crash, cutOff, cutPair, flap, pause, planned, restartEach } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';

const LEAVES = ['chat1', 'chat2', 'chat3'];
const HOSTS = ['core', ...LEAVES];
const SERVER = 'ngircd';
const SETTINGS = '/srv/ngircd.conf';
const LONG = { seconds: 40, after: 25 };
/** A /dev of the host's own, so that /dev/log is too. */
const OWN_DEVICES =
  'mkdir /srv/dev && cp -a /dev/null /dev/zero /dev/random /dev/urandom /srv/dev/ && mount --bind /srv/dev /dev';
const stop = stopBy('SIGTERM', SERVER);

export const system = {
  name: 'ngircd',
  packages: ['ngircd', 'busybox'],
  version: [SERVER, '--version'],
  logFormat: 'syslog: "Mon DD HH:MM:SS host facility.level ngircd[pid]: message"',
  async prepare(lab) {
    await lab.addHosts([...HOSTS, 'huts'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of HOSTS.map((name) => lab.host(name))) {
      lab.node(host.name, host);
      run(host, ['sh', '-c', OWN_DEVICES]);
      configure(host);
      lab.start(host, ['busybox', 'syslogd', '-n', '-O', '/srv/syslog'], { log: null });
      lab.collect(host, '/srv/syslog', `${host.name}.log`);
    }
    await lab.sleep(1);
  },
  async startHost(lab, host) {
    if (host.name === 'huts') return;
    lab.start(host, [SERVER, '-f', SETTINGS], { log: null });
    await lab.sleep(1);
  },
  ready: (lab) => lab.sleep(8),
  load(lab) {
    for (const name of LEAVES) visit(lab, name, `hut${name.at(-1)}`, 12);
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(['chat2', 'core', 'chat1'], { stop, settleSeconds: 18 }),
    'healthy-reload': planned('each server reads its configuration anew', async (lab) => {
      for (const name of HOSTS) {
        signal(lab.host(name), 'SIGHUP', SERVER);
        await lab.sleep(6);
      }
    }),
    isolate: cutOff('chat2', LONG),
    crash: crash('core', { match: SERVER, ...LONG }),
    pause: pause('chat3', { match: SERVER, ...LONG }),
    'cut-pair': cutPair('chat1', 'core', {
      also: ['network-partition'],
      culpritsAccepted: ['chat1', 'core'],
      ...LONG,
    }),
    flapping: flap('chat3', { times: 3, downSeconds: 20, upSeconds: 18 }),
    'wrong-password': {
      fault: '{culprits} restarted with a link password that the hub does not take, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'chat1',
      ...LONG,
      inject: (lab, [host]) => restart(lab, host, () => configure(host, 'valley')),
      heal: (lab, [host]) => restart(lab, host, () => configure(host)),
    },
    'connection-limit': {
      fault: '30 more clients keep connecting to {culprits}, which takes 20 connections',
      pattern: 'connection-exhaustion',
      pick: 'chat2',
      ...LONG,
      inject: (lab, [host]) => {
        for (let i = 0; i < 30; i += 1) visit(lab, host.name, `guest${i}`, 60);
      },
      heal: (lab) => signal(lab.host('huts'), 'SIGKILL', 'guest'),
    },
    'name-unknown': {
      fault: '{culprits} restarted, and no longer finds the hub by its name; later it does',
      pattern: 'dns-failure',
      pick: 'chat3',
      ...LONG,
      inject: (lab, [host]) =>
        restart(lab, host, () => writeFile(host, '/etc/hosts', '127.0.0.1 localhost\n')),
      heal: (lab) => lab.shareNames(),
    },
  },
};

/** A client signs on, says something every three seconds for some `rounds`, leaves, and comes again. */
function visit(lab, server, nick, rounds) {
  const session = `printf 'NICK ${nick}n%s\\r\\nUSER hut 0 * :Hut\\r\\n' $n; sleep 2; printf 'JOIN #weather\\r\\n'
    for i in $(seq ${rounds}); do printf 'PRIVMSG #weather :all well\\r\\n'; sleep 3; done; printf 'QUIT\\r\\n'; sleep 1`;
  const loop = `for n in $(seq 60); do (${session}) | busybox nc -w 5 ${server} 6667; sleep 4; done`;
  lab.start(lab.host('huts'), ['sh', '-c', loop], { log: null });
}

async function restart(lab, host, change) {
  await stop(lab, host);
  change();
  await lab.startHost(host);
}

/** The leaves call the hub, which only waits for them. */
function configure(host, password = 'summit') {
  const isHub = host.name === 'core';
  const links = (isHub ? LEAVES : ['core']).map(
    (name) => `[Server]
Name = ${name}.huts.example
${isHub ? '' : `Host = ${name}\nPort = 6667`}
MyPassword = ${password}
PeerPassword = ${password}
`,
  );
  writeFile(
    host,
    SETTINGS,
    `[Global]
Name = ${host.name}.huts.example
Info = Chat of the huts
AdminInfo1 = Alpine club
AdminInfo2 = Huts
AdminEMail = warden@huts.example
Listen = 0.0.0.0
MotdPhrase = Welcome
ServerUID = irc
ServerGID = irc
[Limits]
ConnectRetry = 8
MaxConnections = 20
MaxConnectionsIP = 0
MaxNickLength = 16
PingTimeout = 8
PongTimeout = 6
[Options]
DNS = no
Ident = no
PAM = no
${links.join('')}`,
  );
}
