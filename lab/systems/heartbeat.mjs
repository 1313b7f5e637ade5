// Linux-HA Heartbeat: two web servers of tide tables that share an address and ping their router, and a display.
import { fileURLToPath } from 'node:url';
import { crash, crashLoop, cutOff, cutPair, oneWay, pause, planned, restartEach } from '../faults.mjs';
import { pidsOn, run, writeFile } from '../network.mjs';

const SERVERS = ['tide1', 'tide2'];
const ADDRESS = '10.90.1.100';
const PROGRAM = '/usr/libexec/heartbeat/heartbeat';
const APPLICATION = fileURLToPath(new URL('../services/tides.py', import.meta.url));
const TIMES = { seconds: 30, after: 35 };

export const system = {
  name: 'heartbeat',
  packages: ['heartbeat', 'busybox', 'python3'],
  version: [PROGRAM, '-V'],
  logFormat:
    'Heartbeat: "Mon DD HH:MM:SS host program: [pid]: level: message", lines of its scripts; Python logging',
  async prepare(lab) {
    await lab.addHosts(SERVERS, { own: ['/srv', '/run', '/var/lib/heartbeat'], copied: ['/etc/ha.d'] });
    await lab.addHosts(['display', 'router']);
    lab.shareNames();
    lab.node('display', lab.host('display'));
    for (const host of SERVERS.map((name) => lab.host(name))) {
      lab.node(host.name, host);
      lab.collect(host, '/srv/ha-log', `${host.name}.log`);
      run(host, ['mkdir', '-p', '/run/heartbeat', '/run/resource-agents']);
      for (const user of ['root', 'nobody', 'hacluster'])
        run(host, ['install', '-d', '-o', user, `/var/lib/heartbeat/cores/${user}`]);
      run(host, ['install', '-m', '666', '/dev/null', '/srv/ha-log']);
      writeFile(host, '/srv/www/index.html', 'high water 06:12 and 18:37\n');
      configure(lab, host);
    }
  },
  startHost(lab, host) {
    if (!SERVERS.includes(host.name)) return;
    if (pidsOn(host, 'httpd').length === 0)
      lab.start(host, ['busybox', 'httpd', '-f', '-h', '/srv/www'], { log: null });
    // What a machine that starts anew no longer has.
    run(host, ['rm', '-f', '/run/heartbeat.pid']);
    lab.ask(host, ['ip', 'address', 'del', `${ADDRESS}/24`, 'dev', 'eth0']);
    lab.start(host, ['python3', '-c', REAPER, PROGRAM], { log: null });
  },
  async ready(lab) {
    const first = lab.host('tide1');
    await lab.until('the shared address', () => run(first, ['ip', 'address']).includes(ADDRESS), 80);
  },
  load(lab) {
    lab.start(lab.host('display'), ['python3', APPLICATION, `http://${ADDRESS}/`]);
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(['tide2', 'tide1'], { stop, settleSeconds: 22 }),
    'healthy-handover': planned('the address handed to tide2 and back', async (lab) => {
      for (const name of SERVERS) {
        run(lab.host(name), ['/usr/share/heartbeat/hb_standby']);
        await lab.sleep(15);
      }
    }),
    'active-crash': crash('tide1', TIMES),
    'active-pause': pause('tide1', { ...TIMES, also: ['split-brain'] }),
    'standby-short-pause': pause('tide2', { seconds: 7 }),
    'isolate-active': cutOff('tide1', { ...TIMES, also: ['split-brain'] }),
    'cut-pair': cutPair('tide1', 'tide2', {
      ...TIMES,
      also: ['network-partition', 'split-brain'],
      culpritsAccepted: SERVERS,
    }),
    'one-way': oneWay('tide1', ['tide2'], {
      ...TIMES,
      also: ['network-partition'],
      culpritsAccepted: SERVERS,
    }),
    'crash-loop': crashLoop('tide2', {
      spoil: (_lab, host) => run(host, ['sed', '-i', 's/eth0/eth1/', '/etc/ha.d/ha.cf']),
      mend: configure,
      everySeconds: 7,
      after: 25,
    }),
    'other-key': {
      fault: '{culprits} restarted with another key than its peer has, later with the same',
      pattern: 'tls-auth-failure',
      pick: 'tide2',
      seconds: 22,
      after: 40,
      inject: (lab, [host]) => restartWith(lab, host, 'spring-tide'),
      heal: (lab, [host]) => restartWith(lab, host),
    },
  },
};

/** Runs a daemon and buries its orphans, as init does: Heartbeat takes a zombie for a running instance. */
const REAPER = `import ctypes, os, sys
PR_SET_CHILD_SUBREAPER = 36
ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1)
os.spawnv(os.P_NOWAIT, sys.argv[1], sys.argv[1:])
while True: os.wait()`;

function stop(_lab, host) {
  run(host, [PROGRAM, '-k'], { seconds: 90 });
}

function restartWith(lab, host, key) {
  stop(lab, host);
  configure(lab, host, key);
  lab.startHost(host);
}

function configure(lab, host, key = 'neap-tide') {
  const peer = lab.host(SERVERS.find((name) => name !== host.name));
  writeFile(host, '/etc/ha.d/authkeys', `auth 1\n1 sha1 ${key}\n`, 0o600);
  writeFile(host, '/etc/ha.d/haresources', `tide1 IPaddr2::${ADDRESS}/24/eth0\n`);
  writeFile(
    host,
    '/etc/ha.d/ha.cf',
    `logfile /srv/ha-log
keepalive 1
warntime 5
deadtime 10
initdead 30
realtime off
ucast eth0 ${peer.ip}
ping ${lab.host('router').ip}
respawn hacluster /usr/libexec/heartbeat/ipfail
auto_failback on
node ${SERVERS.join(' ')}
`,
  );
}
