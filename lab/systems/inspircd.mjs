// InspIRCd: a hub and three chat servers linked to it, harbour pilots who talk in one channel across them.
import { fileURLToPath } from 'node:url';
import {
  crash,
  crashLoop,
  cutOff,
  flap,
  oneWay,
  pause,
  planned,
  restartEach,
  skewClock,
  stopGently,
} from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';

const LEAVES = ['irc1', 'irc2', 'irc3'];
const HOSTS = ['hub', ...LEAVES];
const APPLICATION = fileURLToPath(new URL('../services/pilots.py', import.meta.url));
const LONG = { seconds: 50, after: 30 };

export const system = {
  name: 'inspircd',
  packages: ['inspircd', 'libfaketime'],
  version: ['dpkg-query', '-W', 'inspircd'],
  logFormat: 'InspIRCd: "Day Mon DD YYYY HH:MM:SS TYPE: message", and what it prints; Python logging',
  async prepare(lab) {
    await lab.addHosts([...HOSTS, 'pilots'], { own: ['/srv'] });
    lab.shareNames();
    lab.node('pilots', lab.host('pilots'));
    for (const host of HOSTS.map((name) => lab.host(name))) {
      lab.node(host.name, host);
      lab.collect(host, '/srv/ircd.log', `${host.name}.log`);
      configure(lab, host);
    }
  },
  async startHost(lab, host) {
    if (host.name === 'pilots') return;
    const server = 'exec inspircd --nofork --nopid --config /srv/inspircd.conf >> /srv/ircd.log 2>&1';
    lab.start(host, ['sh', '-c', server], { log: null, user: 'irc' });
    await lab.sleep(1);
  },
  ready: (lab) => lab.sleep(16),
  load(lab) {
    lab.start(lab.host('pilots'), ['python3', APPLICATION, ...LEAVES]);
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(['irc3', 'irc1', 'hub'], { settleSeconds: 18 }),
    'healthy-reload': planned('each server reads its configuration anew', async (lab) => {
      for (const name of HOSTS) {
        signal(lab.host(name), 'SIGHUP');
        await lab.sleep(4);
      }
    }),
    'hub-crash': crash('hub', { seconds: 35, after: 25 }),
    'leaf-crash': crash('irc2', { seconds: 35, after: 25 }),
    'leaf-pause': pause('irc1', LONG),
    'isolate-leaf': cutOff('irc3', LONG),
    'one-way': oneWay('irc2', ['hub'], {
      also: ['network-partition'],
      culpritsAccepted: ['irc2', 'hub'],
      ...LONG,
    }),
    'wrong-password': {
      fault: '{culprits} restarted with a link password that the hub does not take, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'irc3',
      ...LONG,
      inject: (lab, [host]) => restartWith(lab, host, 'ebb'),
      heal: (lab, [host]) => restartWith(lab, host),
    },
    'leaf-clock': skewClock('irc1', 900, LONG),
    'crash-loop': crashLoop('irc2', {
      spoil: (_lab, host) => run(host, ['sed', '-i', 's/spanningtree/spaningtree/', '/srv/inspircd.conf']),
      mend: configure,
      after: 25,
    }),
    flapping: flap('irc1', { times: 3, downSeconds: 26, upSeconds: 20 }),
  },
};

async function restartWith(lab, host, password) {
  await stopGently(host);
  configure(lab, host, password);
  await lab.startHost(host);
}

function configure(lab, host, password = 'tide') {
  const isHub = host.name === 'hub';
  const links = (isHub ? LEAVES : ['hub']).map(
    (name) =>
      `<link name="${name}.harbour.example" ipaddr="${lab.host(name).ip}" port="7000" timeout="8" sendpass="${password}" recvpass="${password}">`,
  );
  writeFile(
    host,
    '/srv/inspircd.conf',
    `<server name="${host.name}.harbour.example" description="Harbour chat" network="Harbour">
<bind address="${host.ip}" port="6667" type="clients">
<bind address="${host.ip}" port="7000" type="servers">
<connect allow="*" timeout="20" pingfreq="60" localmax="50" globalmax="50" resolvehostnames="no">
<dns server="127.0.0.1">
<options serverpingfreq="10" pingwarning="5">
<log method="file" type="* -USERINPUT -USEROUTPUT" level="default" target="/srv/ircd.log" flush="1">
<module name="sha256">
<module name="spanningtree">
${links.join('\n')}
${isHub ? '' : '<autoconnect period="10" server="hub.harbour.example">'}
`,
  );
}
