// Nebula: an overlay network of four wind farms that find each other by a lighthouse, and pings between each two.
import { crash, crashLoop, cutOff, cutPair, flap, pause, planned, restartEach } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';

const FARMS = ['anholt', 'borkum', 'gemini', 'thanet'];
const HOSTS = ['beacon', ...FARMS];
const SETTINGS = '/srv/nebula.yml';
const DAEMON = 'nebula';
const LONG = { seconds: 40, after: 22 };

export const system = {
  name: 'nebula',
  packages: ['nebula', 'iputils-ping'],
  version: ['dpkg-query', '-W', 'nebula'],
  logFormat: 'logrus: time="..." level=... msg="..." key=value, times in seconds',
  async prepare(lab) {
    await lab.addHosts(HOSTS, { own: ['/srv'] });
    for (const name of ['wind', 'trial'])
      run(lab.host('beacon'), ['nebula-cert', 'ca', '-name', name, ...outputs(`${lab.dir}/${name}`)]);
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      sign(lab, host);
      configure(lab, host);
    }
  },
  async startHost(lab, host) {
    lab.start(host, [DAEMON, '-config', SETTINGS]);
    await lab.sleep(0.5);
    if (!FARMS.includes(host.name)) return;
    // The pings belong to a farm: they begin with it, and end when its processes do.
    signal(host, 'SIGKILL', 'ping');
    for (const name of FARMS.filter((other) => other !== host.name))
      lab.start(host, ['sh', '-c', `for i in $(seq 300); do ping -c1 -W1 ${overlay(name)}; sleep 2; done`], {
        log: null,
      });
  },
  ready: (lab) =>
    lab.until('a tunnel is up', () => lab.ask(lab.host('anholt'), ['ping', '-c1', '-W1', overlay('thanet')])),
  scenarios: {
    'healthy-rolling-restart': restartEach(HOSTS, { stop: terminate, settleSeconds: 12 }),
    'healthy-renewal': planned('each host gets a new certificate and reloads', async (lab) => {
      for (const host of lab.hosts()) {
        sign(lab, host);
        signal(host, 'SIGHUP', DAEMON);
        await lab.sleep(5);
      }
    }),
    isolate: cutOff('gemini', LONG),
    crash: crash('borkum', LONG),
    pause: pause('thanet', LONG),
    'cut-pair': cutPair('anholt', 'gemini', {
      also: ['network-partition'],
      culpritsAccepted: ['anholt', 'gemini'],
      ...LONG,
    }),
    flapping: flap('borkum', { times: 3, downSeconds: 32, upSeconds: 15 }),
    'foreign-certificate': {
      fault: '{culprits} restarted with a certificate of another authority, later with one of the right one',
      pattern: 'tls-auth-failure',
      pick: 'thanet',
      ...LONG,
      inject: (lab, [host]) => restartWith(lab, host, 'trial'),
      heal: (lab, [host]) => restartWith(lab, host, 'wind'),
    },
    'expired-certificate': {
      fault: '{culprits} restarted with a certificate that runs out 4 s later, later with a new one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: 'anholt',
      ...LONG,
      inject: (lab, [host]) => restartWith(lab, host, 'wind', ['-duration', '4s']),
      heal: (lab, [host]) => restartWith(lab, host, 'wind'),
    },
    'crash-loop': crashLoop('gemini', {
      everySeconds: 6,
      after: 22,
      spoil: (_lab, host) => run(host, ['truncate', '-s', '40', '/srv/host.key']),
      mend: (lab, host) => sign(lab, host),
    }),
  },
};

const overlay = (name) => `172.30.0.${HOSTS.indexOf(name) + 1}`;
const outputs = (path) => ['-out-crt', `${path}.crt`, '-out-key', `${path}.key`];

function sign(lab, host, authority = 'wind', more = []) {
  const by = ['-ca-crt', `${lab.dir}/${authority}.crt`, '-ca-key', `${lab.dir}/${authority}.key`];
  const who = ['-name', host.name, '-ip', `${overlay(host.name)}/24`];
  run(host, ['rm', '-f', '/srv/host.crt', '/srv/host.key']);
  run(host, ['nebula-cert', 'sign', ...by, ...who, ...outputs('/srv/host'), ...more]);
  run(host, ['cp', `${lab.dir}/wind.crt`, '/srv/ca.crt']);
}

async function restartWith(lab, host, authority, more) {
  await terminate(lab, host);
  sign(lab, host, authority, more);
  await lab.startHost(host);
}

function configure(lab, host) {
  const isFarm = FARMS.includes(host.name);
  const rules = '[{ port: any, proto: any, host: any }]';
  writeFile(
    host,
    SETTINGS,
    `pki: { ca: /srv/ca.crt, cert: /srv/host.crt, key: /srv/host.key, disconnect_invalid: true }
static_host_map: { ${isFarm ? `"${overlay('beacon')}": ["${lab.host('beacon').ip}:4242"]` : ''} }
lighthouse: { am_lighthouse: ${!isFarm}, interval: 10, hosts: [${isFarm ? `"${overlay('beacon')}"` : ''}] }
listen: { host: 0.0.0.0, port: 4242 }
tun: { dev: nebula1 }
firewall: { outbound: ${rules}, inbound: ${rules} }
`,
  );
}
