// OpenBGPD: an internet exchange's two route servers and three members that peer with both; routes come and go.
import { crash, crashLoop, cutOff, flap, memoryOf, oneWay, pause, planned, restartEach } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';

const SERVERS = ['rs1', 'rs2'];
const MEMBERS = ['cable', 'campus', 'mobile'];
const SETTINGS = '/srv/bgpd.conf';
const OWN_DEVICES =
  'mkdir /srv/dev && cp -a /dev/null /dev/zero /dev/random /dev/urandom /srv/dev/ && mount --bind /srv/dev /dev';
const BGPD = { match: 'bgpd' };
const LONG = { seconds: 35, after: 35 };
const stop = stopBy('SIGTERM', SETTINGS);

export const system = {
  name: 'openbgpd',
  packages: ['openbgpd', 'busybox'],
  version: ['dpkg-query', '-W', 'openbgpd'],
  logFormat: 'syslog: "Mon DD HH:MM:SS host facility.level program[pid]: message"',
  async prepare(lab) {
    await lab.addHosts([...SERVERS, ...MEMBERS], { own: ['/srv', '/run'], reaps: true });
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      run(host, ['sh', '-c', `${OWN_DEVICES} && mkdir /run/openbgpd`]);
      configure(lab, host);
      lab.start(host, ['busybox', 'syslogd', '-n', '-O', '/srv/syslog'], { log: null });
      lab.collect(host, '/srv/syslog', `${host.name}.log`);
    }
    await lab.sleep(1);
  },
  startHost(lab, host) {
    // What it prints before it has opened syslog goes there too, as under systemd.
    lab.start(host, ['sh', '-c', `bgpd -f ${SETTINGS} 2>&1 | busybox logger -t bgpd`], { log: null });
  },
  ready: (lab) =>
    lab.until('all routes are everywhere', () => lab.hosts().every((host) => hasRoutes(lab, host)), 60),
  load(lab) {
    const loop =
      'for i in $(seq 1 60); do for verb in add delete; do bgpctl network $verb 172.21.$i.0/24; sleep 2; done; done';
    lab.start(lab.host('campus'), ['sh', '-c', loop], { log: null });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach([...SERVERS, ...MEMBERS], { stop, settleSeconds: 14 }),
    'healthy-administration': planned(
      'settings reloaded everywhere, a session of rs1 shut for 15 s',
      async (lab) => {
        for (const host of lab.hosts()) {
          reload(lab, host, `network 172.22.${numberOf(host)}.0/24`);
          await lab.sleep(3);
        }
        run(lab.host('rs1'), ['bgpctl', 'neighbor', 'cable', 'down', 'planned maintenance']);
        await lab.sleep(15);
        run(lab.host('rs1'), ['bgpctl', 'neighbor', 'cable', 'up']);
      },
    ),
    crash: atOnce(crash('rs2', { ...BGPD, ...LONG })),
    isolate: cutOff('mobile', LONG),
    pause: pause('rs1', { ...BGPD, ...LONG }),
    'one-way': oneWay('cable', SERVERS, { also: ['network-partition'], ...LONG }),
    flapping: flap('campus', { times: 3, downSeconds: 12, upSeconds: 24 }),
    'out-of-memory': {
      fault:
        '{culprits} gets no more memory while campus announces 8000 routes; later started again without the limit',
      pattern: 'memory-exhaustion',
      also: ['node-crash'],
      pick: 'rs1',
      ...LONG,
      inject: (lab, [host]) => {
        limitEngines(host, `as=${memoryOf(host, 'bgpd')}`);
        const routes = Array.from({ length: 8000 }, (_, i) => `network 100.${64 + (i >> 8)}.${i & 255}.0/24`);
        reload(lab, lab.host('campus'), routes.join('\n'));
      },
      heal: (lab, [host]) => lab.startHost(host),
    },
    'too-many-files': {
      fault: '{culprits} may open no more than 8 files and its sessions are cleared, later as many as before',
      pattern: 'connection-exhaustion',
      pick: 'rs2',
      ...LONG,
      inject: (_lab, [host]) => {
        run(host, ['bgpctl', 'neighbor', 'group', 'exchange', 'clear']);
        limitEngines(host, 'nofile=8');
      },
      heal: (_lab, [host]) => limitEngines(host, 'nofile=1024'),
    },
    'crash-loop': atOnce(
      crashLoop('cable', {
        ...BGPD,
        everySeconds: 6,
        after: 30,
        spoil: (_lab, host) => run(host, ['sed', '-i', 's/remote-as/remoteas/', SETTINGS]),
        mend: configure,
      }),
    ),
  },
};

const numberOf = (host) => [...SERVERS, ...MEMBERS].indexOf(host.name) + 1;
const hasRoutes = (lab, host) =>
  new Set(lab.ask(host, ['bgpctl', 'show', 'rib'])?.match(/172\.20\.\d/g)).size === 5;
// The limits of a process that began as root and changed its user can be set by that user alone.
const limitEngines = (host, limit) =>
  run(
    host,
    ['sh', '-c', `for pid in $(pgrep -u _openbgpd -x bgpd); do prlimit --pid $pid --${limit}:; done`],
    { user: '_openbgpd' },
  );

function reload(lab, host, more) {
  configure(lab, host, more);
  run(host, ['bgpctl', 'reload']);
}

/** Its processes stand still before they are killed: else one that outlives the others bids its peers farewell. */
function atOnce(scenario) {
  const inject = (lab, hosts) => {
    signal(hosts[0], 'SIGSTOP', 'bgpd');
    return scenario.inject(lab, hosts);
  };
  return { ...scenario, inject };
}

function configure(lab, host, more = '') {
  const isServer = SERVERS.includes(host.name);
  const neighbours = (isServer ? MEMBERS : SERVERS)
    .map((name) => lab.host(name))
    .map((peer) => `neighbor ${peer.ip} {\ndescr "${peer.name}"\nremote-as ${65000 + numberOf(peer)}\n}`);
  const text = `AS ${65000 + numberOf(host)}
router-id ${host.ip}
holdtime 9
connect-retry 5
fib-update no
network 172.20.${numberOf(host)}.0/24
${more}
group exchange {
${isServer ? 'transparent-as yes' : 'enforce neighbor-as no'}
${neighbours.join('\n')}
}
allow from any
allow to any
`;
  writeFile(host, SETTINGS, text, 0o600);
}
