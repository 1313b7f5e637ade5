// CoreDNS: two caching forwarders in front of a primary and a secondary whose zone changes, two dispatchers that ask them.
import { fileURLToPath } from 'node:url';
import { installFromConda } from '../conda.mjs';
import { crash, crashLoop, cutOff, cutPair, flap, pause, planned, restartEach } from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';
import { intoSyslog, startSyslog } from '../syslog.mjs';

const CODE = fileURLToPath(new URL('../services/postrooms.mjs', import.meta.url));
const ZONE = 'post.example';
const AUTHORITIES = ['auth1', 'auth2'];
const FORWARDERS = ['fwd1', 'fwd2'];
const CLIENTS = ['app1', 'app2'];
const SERVERS = [...AUTHORITIES, ...FORWARDERS];
const COREFILE = '/srv/Corefile';
const LONG = { seconds: 35, after: 20 };
/** Writes the zone with the time as its serial number. */
const WRITE_ZONE = `{ printf '$TTL 5\\n@ SOA auth1 hostmaster %s 10 5 3600 5\\n@ NS auth1\\n' $(date +%s)
for i in $(seq 40); do echo "branch$i A 192.0.2.$i"; done; } > /srv/new; mv /srv/new /srv/zone`;

export const system = {
  name: 'coredns',
  packages: ['conda-forge::coredns', 'rsyslog'],
  version: ['coredns', '-version'],
  logFormat:
    'CoreDNS through rsyslog: "ISO-time host coredns[pid]: [LEVEL] plugin/name: message"; dispatchers: "ISO-time LEVEL message"',
  async prepare(lab) {
    lab.usePrograms([`${installFromConda('coredns')}/bin`]);
    await lab.addHosts([...SERVERS, ...CLIENTS], { own: ['/srv'], reaps: true });
    for (const host of CLIENTS.map(lab.host)) lab.node(host.name, host);
    for (const host of SERVERS.map(lab.host)) {
      await startSyslog(lab, host, 'RSYSLOG_FileFormat');
      configure(lab, host);
    }
    run(lab.host('auth1'), ['sh', '-c', WRITE_ZONE]);
  },
  async startHost(lab, host) {
    if (CLIENTS.includes(host.name)) return;
    lab.start(host, intoSyslog('coredns', ['coredns', '-conf', COREFILE]), { log: null });
    await lab.sleep(1);
  },
  ready: (lab) =>
    lab.until('all listen', () =>
      SERVERS.every((name) => lab.ask(lab.host(name), ['ss', '-Hltn', 'sport = 53'])),
    ),
  load(lab) {
    const changes = `for i in $(seq 40); do sleep 12; ${WRITE_ZONE}; done`;
    lab.start(lab.host('auth1'), ['sh', '-c', changes], { log: null });
    const addresses = FORWARDERS.map((name) => lab.host(name).ip);
    lab.start(lab.host('app1'), ['node', CODE, ZONE, ...addresses]);
    lab.start(lab.host('app2'), ['node', CODE, ZONE, ...addresses.toReversed()]);
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(SERVERS, { stop, settleSeconds: 7 }),
    'healthy-steady': planned('an ordinary hour', () => {}, { seconds: 25 }),
    'primary-crash': crash('auth1', { match: COREFILE, ...LONG }),
    'secondary-pause': pause('auth2', { match: COREFILE, ...LONG }),
    'forwarder-cut-off': cutOff('fwd2', LONG),
    'cut-pair': cutPair('auth2', 'auth1', {
      ...LONG,
      also: ['network-partition'],
      culpritsAccepted: ['auth1', 'auth2'],
    }),
    flapping: flap('auth1', { times: 4, downSeconds: 10, upSeconds: 8 }),
    'crash-loop': crashLoop('fwd1', {
      match: COREFILE,
      times: 6,
      spoil: (_lab, host) => run(host, ['sed', '-i', 's/cache/cahce/', COREFILE]),
      mend: configure,
    }),
  },
};

async function stop(lab, host) {
  signal(host, 'SIGTERM', COREFILE);
  await lab.until('CoreDNS has ended', () => pidsOn(host, COREFILE).length === 0);
}

function configure(lab, host) {
  const [primary, secondary] = AUTHORITIES.map((name) => lab.host(name).ip);
  const [zone, plugins] = {
    auth1: [ZONE, `file /srv/zone {\n reload 5s\n}\ntransfer {\n to ${secondary}\n}`],
    auth2: [ZONE, `secondary {\n transfer from ${primary}\n}`],
  }[host.name] ?? ['.', `cache 30\nforward . ${primary} ${secondary}`];
  writeFile(host, COREFILE, `${zone}:53 {\nerrors\nhealth\nreload\n${plugins}\n}\n`);
}
