// Booth: three sites (a Pacemaker each) and two arbitrators that vote on which site holds a ticket; a payroll office.
import { fileURLToPath } from 'node:url';
import { crash, crashLoop, cutOff, cutPair, oneWay, pause, planned, restartEach } from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';

const SITES = ['oslo', 'bergen', 'tromso'];
const ARBITRATORS = ['arb1', 'arb2'];
const HOSTS = [...SITES, ...ARBITRATORS];
/** Which site holds which ticket at first. */
const TICKETS = { payroll: 'oslo', pensions: 'bergen' };
const APPLICATION = fileURLToPath(new URL('../services/payroll.py', import.meta.url));
const SERVER = 'boothd';
const KEY = 'the key of the payroll sites';
const LONG = { seconds: 55, after: 30 };
/** A /dev of the host's own, so that /dev/log is too. */
export const OWN_DEVICES =
  'mkdir /srv/dev && mkdir -m 1777 /srv/dev/shm && cp -a /dev/null /dev/zero /dev/urandom /srv/dev/ && mount --bind /srv/dev /dev';

export const system = {
  name: 'booth',
  packages: ['booth', 'corosync', 'pacemaker', 'pacemaker-cli-utils', 'busybox'],
  version: ['dpkg-query', '-W', 'booth'],
  logFormat: 'syslog: "Mon DD HH:MM:SS host [facility.level] program[pid]: message"; Python logging',
  async prepare(lab) {
    await lab.addHosts([...HOSTS, 'office'], {
      own: ['/srv', '/run', '/etc/booth', '/var/lib/corosync', '/var/log/pacemaker'],
      copied: ['/etc/corosync', '/var/lib/pacemaker'],
    });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      run(host, ['sh', '-c', OWN_DEVICES]);
      // Booth 1.0 waits for ever for the end of the list of IPv6 addresses that a new kernel gives it.
      run(host, ['sysctl', 'net.ipv6.conf.all.disable_ipv6=1']);
      writeKey(host, KEY);
      configure(lab, host);
    }
    for (const host of HOSTS.map((name) => lab.host(name))) {
      lab.start(host, ['busybox', 'syslogd', '-n', '-O', '/srv/syslog'], { log: null });
      if (!lab.scenario.printed) lab.collect(host, '/srv/syslog', `${host.name}.log`);
    }
    await Promise.all(SITES.map((name) => startPacemaker(lab, lab.host(name))));
  },
  startHost(lab, host) {
    if (host.name === 'office') return;
    lab.start(host, [SERVER, 'daemon', '-S'], lab.scenario.printed ? {} : { log: null });
  },
  async ready(lab) {
    await lab.sleep(8);
    for (const [ticket, site] of Object.entries(TICKETS)) run(lab.host(site), ['booth', 'grant', ticket]);
    await lab.sleep(10);
  },
  load(lab) {
    lab.start(lab.host('office'), ['python3', APPLICATION, ...SITES]);
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(['arb1', 'tromso', 'bergen', 'oslo'], { stop, settleSeconds: 12 }),
    'healthy-ticket-move': planned('a ticket revoked from its site and granted to another', async (lab) => {
      run(lab.host('oslo'), ['booth', 'revoke', 'payroll']);
      run(lab.host('tromso'), ['booth', 'grant', 'payroll']);
      await lab.sleep(15);
    }),
    'holder-crash': crash('oslo', { match: SERVER, ...LONG }),
    'arbitrator-crash': crash('arb2', { match: SERVER, ...LONG }),
    'holder-pause': pause('bergen', { match: SERVER, ...LONG }),
    'isolate-holder': cutOff('bergen', LONG),
    'one-way': oneWay('oslo', HOSTS.slice(1), { also: ['network-partition'], ...LONG }),
    'cut-pair': cutPair('oslo', 'bergen', {
      also: ['network-partition'],
      culpritsAccepted: ['oslo', 'bergen'],
      ...LONG,
    }),
    'majority-lost': {
      ...crash(['tromso', ...ARBITRATORS], { match: SERVER, also: ['node-crash'], ...LONG }),
      pattern: 'quorum-loss',
    },
    'other-key': {
      fault: '{culprits} restarted with another key than the other members have, later with theirs',
      pattern: 'tls-auth-failure',
      pick: 'tromso',
      ...LONG,
      inject: (lab, [host]) => restartWithKey(lab, host, 'the key of last year'),
      heal: (lab, [host]) => restartWithKey(lab, host, KEY),
    },
    'crash-loop': crashLoop('arb1', {
      match: SERVER,
      everySeconds: 7,
      // A start that fails never gets to syslog: what the members print is kept instead.
      printed: true,
      spoil: (_lab, host) => run(host, ['sed', '-i', 's/^transport/transprot/', '/etc/booth/booth.conf']),
      mend: configure,
    }),
  },
};

async function stop(lab, host) {
  signal(host, 'SIGTERM', SERVER);
  await lab.until(`${host.name} has stopped`, () => pidsOn(host, SERVER).length === 0);
}

const writeKey = (host, key) => writeFile(host, '/etc/booth/authkey', key, 0o600);

async function restartWithKey(lab, host, key) {
  await stop(lab, host);
  writeKey(host, key);
  await lab.startHost(host);
}

/** A cluster of one node, in which a site keeps its tickets. Its own logs are not kept. */
async function startPacemaker(lab, host) {
  run(host, ['mkdir', '-p', '/run/pacemaker']);
  run(host, ['chown', '-R', 'hacluster:haclient', '/var/lib/pacemaker', '/run/pacemaker']);
  writeFile(
    host,
    '/etc/corosync/corosync.conf',
    `totem {\n version: 2\n cluster_name: ${host.name}\n transport: udpu\n}
nodelist {\n node {\n  ring0_addr: ${host.ip}\n  name: ${host.name}\n  nodeid: 1\n }\n}
quorum {\n provider: corosync_votequorum\n}
logging {\n to_syslog: no\n}
`,
  );
  lab.start(host, ['corosync', '-f'], { log: null });
  await lab.sleep(3);
  lab.start(host, ['pacemakerd', '-f'], { log: null, env: { PCMK_logfacility: 'none' } });
  await lab.until(`${host.name} is online`, () => lab.ask(host, ['crm_mon', '-1'])?.includes('Online'), 70);
  run(host, ['crm_attribute', '--name', 'stonith-enabled', '--update', 'false']);
  run(host, ['truncate', '-s', '0', '/srv/syslog']);
}

function configure(lab, host) {
  const lines = [
    'transport = UDP',
    'port = 9929',
    'authfile = /etc/booth/authkey',
    ...SITES.map((name) => `site = ${lab.host(name).ip}`),
    ...ARBITRATORS.map((name) => `arbitrator = ${lab.host(name).ip}`),
    ...Object.keys(TICKETS).map((name) => `ticket = "${name}"\n  expire = 30\n  timeout = 2\n  retries = 4`),
  ];
  writeFile(host, '/etc/booth/booth.conf', `${lines.join('\n')}\n`);
}
