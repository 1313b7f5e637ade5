// GoBGP: four routers, each an autonomous system, with a session between each two; routes come and go.
import { crash, crashLoop, cutOff, cutPair, flap, oneWay, pause, planned, restartEach } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';

const HOSTS = ['ams', 'fra', 'lon', 'par'];
const SETTINGS = '/srv/gobgpd.conf';
const LONG = { seconds: 40, after: 35 };

export const system = {
  name: 'gobgp',
  packages: ['gobgpd'],
  version: ['gobgpd', '--version'],
  logFormat: 'logrus: a JSON object a line, times in seconds',
  async prepare(lab) {
    await lab.addHosts(HOSTS, { own: ['/srv'] });
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      configure(lab, host);
    }
  },
  startHost(lab, host) {
    lab.start(host, ['gobgpd', '-f', SETTINGS, '--pprof-disable']);
    lab.start(host, ['sh', '-c', `sleep 2; gobgp global rib add 172.20.${numberOf(host)}.0/24`], {
      log: null,
    });
  },
  ready: (lab) =>
    lab.until('all sessions are up', () => lab.hosts().every((host) => isMeshed(lab, host)), 90),
  load(lab) {
    const loop =
      'for i in $(seq 1 100); do for verb in add del; do gobgp global rib $verb 172.21.$i.0/24; sleep 2; done; done';
    lab.start(lab.host('ams'), ['sh', '-c', loop], { log: null });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(HOSTS, { settleSeconds: 28 }),
    'healthy-administration': planned(
      'routes announced, a prefix set added by reload, soft resets',
      administer,
    ),
    crash: crash('fra', LONG),
    isolate: cutOff('lon', LONG),
    pause: pause('par', LONG),
    'one-way': oneWay('ams', HOSTS.slice(1), { also: ['network-partition'], ...LONG }),
    'cut-pair': cutPair('fra', 'par', {
      also: ['network-partition'],
      culpritsAccepted: ['fra', 'par'],
      ...LONG,
    }),
    flapping: flap('ams', { times: 4, downSeconds: 12, upSeconds: 26 }),
    'crash-loop': crashLoop('lon', {
      everySeconds: 6,
      after: 30,
      spoil: (_lab, host) => run(host, ['sed', '-i', 's/router-id/routerid/', SETTINGS]),
      mend: configure,
    }),
  },
};

const numberOf = (host) => HOSTS.indexOf(host.name) + 1;
const isMeshed = (lab, host) => lab.ask(host, ['gobgp', 'neighbor'])?.match(/Establ/g)?.length === 3;

async function administer(lab) {
  const set = `[[defined-sets.prefix-sets]]
prefix-set-name = "customers"
[[defined-sets.prefix-sets.prefix-list]]
ip-prefix = "172.22.0.0/16"
`;
  for (const host of lab.hosts()) {
    run(host, ['gobgp', 'global', 'rib', 'add', `172.22.${numberOf(host)}.0/24`]);
    configure(lab, host, set);
    signal(host, 'SIGHUP', 'gobgpd');
    await lab.sleep(4);
    run(host, ['gobgp', 'neighbor', lab.hosts().find((peer) => peer !== host).ip, 'softreset']);
    await lab.sleep(4);
  }
}

function configure(lab, host, more = '') {
  const neighbours = lab
    .hosts()
    .filter((peer) => peer !== host)
    .map(
      (peer) => `[[neighbors]]
[neighbors.config]
neighbor-address = "${peer.ip}"
peer-as = ${65000 + numberOf(peer)}
[neighbors.timers.config]
hold-time = 9
keepalive-interval = 3
connect-retry = 5
`,
    );
  const own = `[global.config]\nas = ${65000 + numberOf(host)}\nrouter-id = "${host.ip}"\n`;
  writeFile(host, SETTINGS, [own, ...neighbours, more].join(''));
}
