// Network UPS Tools: two hosts that each serve a UPS, three servers fed by both that watch them, a dashboard.
import { runErrands } from '../errands.mjs';
import { crash, crashLoop, cutOff, cutPair, flap, pause, planned, restartEach } from '../faults.mjs';
import { pidsOn, run, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';
import { intoSyslog, OWN_DEVICES, startSyslog } from '../syslog.mjs';

const FEEDS = ['power1', 'power2'];
const SERVERS = ['files', 'mail', 'build'];
const PROGRAMS = '/lib/nut/';
const [DRIVER, UPSD, UPSMON] = ['dummy-ups', 'upsd', 'upsmon'].map((name) => PROGRAMS + name);
const PASSWORD = 'brownout';
const LONG = { seconds: 35, after: 18 };

export const system = {
  name: 'nut',
  packages: ['nut-server', 'nut-client', 'rsyslog'],
  version: [UPSD, '-V'],
  logFormat: 'syslog: "ISO-time host program[pid]: message"; the dashboard: "time LEVEL message"',
  async prepare(lab) {
    await lab.addHosts([...FEEDS, ...SERVERS, 'dashboard'], {
      own: ['/srv', '/run', '/etc/nut'],
      reaps: true,
    });
    lab.shareNames();
    for (const host of [...FEEDS, ...SERVERS].map(lab.host)) {
      run(host, ['sh', '-ec', `${OWN_DEVICES}; chmod 755 /run; install -d -m 770 -g nut /run/nut`]);
      await startSyslog(lab, host, 'RSYSLOG_FileFormat');
      configureMonitor(host);
      if (FEEDS.includes(host.name)) configureFeed(host);
    }
    lab.node('dashboard', lab.host('dashboard'));
  },
  async startHost(lab, host) {
    if (host.name === 'dashboard') return;
    // As Debian's units start them; what runs is left alone.
    const start = (program, unit, argv = [program, '-F']) => {
      if (pidsOn(host, program).length === 0) lab.start(host, intoSyslog(unit, argv), { log: null });
    };
    if (FEEDS.includes(host.name)) {
      start(DRIVER, 'nut-driver@ups', ['upsdrvctl', 'start', 'ups']);
      await lab.sleep(1.5);
      start(UPSD, 'nut-server');
      await lab.sleep(1);
    }
    start(UPSMON, 'nut-monitor');
  },
  async ready(lab) {
    for (const name of FEEDS)
      await lab.until(`the UPS of ${name}`, () => lab.ask(lab.host('dashboard'), ['upsc', `ups@${name}`]));
  },
  load(lab) {
    const readings = FEEDS.map((name) => [`read ups@${name}`, `upsc ups@${name} battery.charge`]);
    runErrands(lab, lab.host('dashboard'), Object.fromEntries(readings), { everySeconds: 3 });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach([...SERVERS, ...FEEDS], {
      stop: stopBy('SIGTERM', PROGRAMS),
      settleSeconds: 7,
    }),
    'healthy-battery-test': planned(
      'each UPS in turn runs on its battery for 12 s, as a monthly test has it',
      async (lab) => {
        for (const host of FEEDS.map(lab.host))
          for (const status of ['OB DISCHRG', 'OL']) {
            const login = ['-u', 'admin', '-p', PASSWORD];
            run(host, ['upsrw', '-s', `ups.status=${status}`, ...login, 'ups@localhost']);
            await lab.sleep(12);
          }
      },
      { seconds: 0, after: 8 },
    ),
    'server-crash': crash('power1', { match: UPSD, ...LONG }),
    'driver-crash': crash('power2', { match: DRIVER, ...LONG }),
    'server-pause': pause('power2', { match: PROGRAMS, ...LONG }),
    'isolate-feed': cutOff('power1', LONG),
    'isolate-monitor': cutOff('mail', LONG),
    'cut-pair': cutPair('build', 'power2', {
      also: ['network-partition'],
      culpritsAccepted: ['build', 'power2'],
      ...LONG,
    }),
    flapping: flap('power2', { times: 3, downSeconds: 14, upSeconds: 12, after: 8 }),
    'crash-loop': crashLoop('power1', {
      fault:
        'kill -9 upsd on {culprits}, set to listen on an address it does not have, started 5 times in vain, later mended and started',
      match: UPSD,
      everySeconds: 2,
      spoil: (_lab, host) => listenOn(host, '10.90.1.77'),
      mend: (_lab, host) => listenOn(host),
    }),
    'wrong-password': {
      fault: 'upsmon of {culprits} restarted with an old password, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'files',
      seconds: 30,
      inject: (lab, [host]) => restartMonitor(lab, host, 'blackout'),
      heal: (lab, [host]) => restartMonitor(lab, host),
    },
  },
};

async function restartMonitor(lab, host, password) {
  await stopBy('SIGTERM', UPSMON)(lab, host);
  configureMonitor(host, password);
  await lab.startHost(host);
}

function configure(host, name, text) {
  writeFile(host, `/etc/nut/${name}`, text, 0o640);
  run(host, ['chgrp', 'nut', `/etc/nut/${name}`]);
}

const listenOn = (host, address = '0.0.0.0') => configure(host, 'upsd.conf', `LISTEN ${address} 3493\n`);

/** Debian's settings, but for a shutdown that is only logged. */
function configureMonitor(host, password = PASSWORD) {
  const watched = FEEDS.includes(host.name)
    ? [`ups@localhost 1 local ${password} primary`]
    : FEEDS.map((name) => `ups@${name} 1 remote ${password} secondary`);
  const settings = `${watched.map((line) => `MONITOR ${line}`).join('\n')}
MINSUPPLIES 1
SHUTDOWNCMD "logger shutdown"
POLLFREQ 5
POLLFREQALERT 5
HOSTSYNC 15
DEADTIME 15
POWERDOWNFLAG /etc/nut/killpower
NOCOMMWARNTIME 300
FINALDELAY 5
`;
  configure(host, 'upsmon.conf', settings);
}

/** The UPS is the one that NUT's own driver simulates. */
function configureFeed(host) {
  const user = (name, rights) => `[${name}]\npassword = ${PASSWORD}\n${rights}\n`;
  const users = [user('local', 'upsmon primary'), user('remote', 'upsmon secondary')];
  configure(host, 'upsd.users', [...users, user('admin', 'actions = SET')].join(''));
  listenOn(host);
  configure(host, 'ups.conf', '[ups]\ndriver = dummy-ups\nport = rack.dev\n');
  configure(host, 'rack.dev', 'battery.charge: 100\nups.load: 38\nups.status: OL\n');
}
