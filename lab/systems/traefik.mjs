// Traefik: two proxies that check the health of three Caddy servers and reach them over TLS; a museum's web site.
import { certify, TLS } from '../certificates.mjs';
import { installFromConda } from '../conda.mjs';
import { crash, crashLoop, cutOff, cutPair, flap, pause, planned, restartEach } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';

const SERVERS = ['web1', 'web2', 'web3'];
const PROXIES = ['edge1', 'edge2'];
const CADDYFILE = '/srv/Caddyfile';
const LONG = { seconds: 30, after: 20 };
const PROXY = [
  'traefik',
  '--entryPoints.web.address=:80',
  '--providers.file.filename=/srv/routes/museum.yml',
  '--global.checkNewVersion=false',
  '--log.level=INFO',
  '--log.noColor',
  '--accessLog',
];

export const system = {
  name: 'traefik',
  packages: ['conda-forge::traefik', 'caddy', 'curl'],
  version: ['traefik', 'version'],
  logFormat: 'Traefik: "time LVL message key=value" and its access log; Caddy: a JSON object a line',
  async prepare(lab) {
    lab.usePrograms([`${installFromConda('traefik')}/bin`]);
    await lab.addHosts([...SERVERS, ...PROXIES, 'visitors'], { own: ['/srv'] });
    lab.shareNames();
    certify(lab);
    for (const name of [...SERVERS, ...PROXIES]) lab.node(name, lab.host(name));
    for (const name of SERVERS) configure(lab.host(name));
    route(lab, SERVERS);
  },
  async startHost(lab, host) {
    if (PROXIES.includes(host.name)) lab.start(host, PROXY);
    if (!SERVERS.includes(host.name)) return;
    lab.start(host, ['caddy', 'run', '--config', CADDYFILE], { env: { HOME: '/srv' } });
    await lab.sleep(1);
  },
  ready: (lab) =>
    lab.until('both proxies answer', () =>
      PROXIES.every((name) => lab.ask(lab.host('visitors'), ['curl', '-fs', '--noproxy', '*', name])),
    ),
  load(lab) {
    for (const name of PROXIES) {
      const loop = `for i in $(seq 1 400); do curl -s --noproxy '*' -m 8 ${name}/exhibits/$((i % 23)); sleep 0.8; done`;
      lab.start(lab.host('visitors'), ['sh', '-c', loop], { log: null });
    }
  },
  scenarios: {
    'healthy-rolling-restart': restartEach([...SERVERS, ...PROXIES], { stop: terminate }),
    'healthy-drain': planned(
      'web2 taken out of the routes, stopped for 20 s, started and put back',
      async (lab) => {
        route(lab, ['web1', 'web3']);
        await lab.sleep(5);
        await terminate(lab, lab.host('web2'));
        await lab.sleep(20);
        await lab.startHost(lab.host('web2'));
        await lab.sleep(3);
        route(lab, SERVERS);
      },
    ),
    isolate: cutOff('web3', LONG),
    crash: crash('web1', LONG),
    pause: pause('web2', LONG),
    'cut-pair': cutPair('edge2', 'web1', {
      also: ['network-partition'],
      culpritsAccepted: ['edge2', 'web1'],
      ...LONG,
    }),
    flapping: flap('web2', { times: 4, downSeconds: 9, upSeconds: 9 }),
    'crash-loop': crashLoop('web3', {
      everySeconds: 5,
      spoil: (_lab, host) => run(host, ['sed', '-i', 's/respond/responde/', CADDYFILE]),
      mend: (_lab, host) => configure(host),
    }),
    'expired-certificate': {
      fault: '{culprits} restarted with an expired certificate, later with a good one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: 'web1',
      ...LONG,
      inject: (lab, [host]) => restartWith(lab, host, TLS.expired),
      heal: (lab, [host]) => restartWith(lab, host),
    },
    'unknown-name': {
      fault: '{culprits} restarted, and no longer resolves any name; later it does again',
      pattern: 'dns-failure',
      pick: 'edge1',
      ...LONG,
      inject: async (lab, [host]) => {
        await terminate(lab, host);
        writeFile(host, '/etc/hosts', '127.0.0.1 localhost\n');
        await lab.startHost(host);
      },
      heal: (lab) => lab.shareNames(),
    },
  },
};

async function restartWith(lab, host, certificate) {
  await terminate(lab, host);
  configure(host, certificate);
  await lab.startHost(host);
}

function configure(host, certificate = TLS.own) {
  const site = `:443 {\n\ttls ${certificate} ${TLS.key}\n\trespond "The museum is open."\n}\n`;
  writeFile(host, CADDYFILE, `{\n\tauto_https off\n}\n\n${site}`);
}

/** Both proxies watch this file, and would read it half written: so it is moved into place. */
function route(lab, servers) {
  const text = `http:
  routers:
    museum: { rule: "PathPrefix(\`/\`)", service: museum }
  serversTransports:
    inner:
      rootCAs: [${TLS.authority}]
      forwardingTimeouts: { dialTimeout: 3s, responseHeaderTimeout: 4s }
  services:
    museum:
      loadBalancer:
        serversTransport: inner
        healthCheck: { path: /health, interval: 4s, timeout: 2s }
        servers: [${servers.map((name) => `{ url: "https://${name}" }`).join(', ')}]
`;
  for (const host of PROXIES.map((name) => lab.host(name))) {
    writeFile(host, '/srv/next.yml', text);
    run(host, ['sh', '-c', 'mkdir -p /srv/routes && mv /srv/next.yml /srv/routes/museum.yml']);
  }
}
