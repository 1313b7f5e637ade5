// Caddy: two reverse proxies with active and passive health checks before three Caddy file servers; a map archive.
import { certify, TLS } from '../certificates.mjs';
import { installFromConda } from '../conda.mjs';
import { crash, crashLoop, cutOff, cutPair, flap, pause, planned, restartEach } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';

const SERVERS = ['maps1', 'maps2', 'maps3'];
const PROXIES = ['front1', 'front2'];
const CADDYFILE = '/srv/Caddyfile';
const ENV = { HOME: '/srv' };
const LONG = { seconds: 30, after: 18 };
const THROTTLE = 'tc qdisc add dev eth0 root tbf rate 40kbit burst 4kb latency 4s';

export const system = {
  name: 'caddy',
  packages: ['conda-forge::caddy', 'curl', 'openssl'],
  version: ['caddy', 'version'],
  logFormat: 'Caddy: a JSON object a line, with seconds since 1970; no access log',
  async prepare(lab) {
    lab.usePrograms([`${installFromConda('caddy')}/bin`]);
    await lab.addHosts([...SERVERS, ...PROXIES, 'readers'], { own: ['/srv'] });
    lab.shareNames();
    certify(lab);
    for (const name of [...SERVERS, ...PROXIES]) lab.node(name, lab.host(name));
    for (const name of PROXIES) configureProxy(lab.host(name), SERVERS);
    for (const host of SERVERS.map((name) => lab.host(name))) {
      configureServer(host);
      writeFile(host, '/srv/www/health', 'ok\n');
      for (let i = 0; i < 9; i += 1) writeFile(host, `/srv/www/sheets/${i}.svg`, '<path/>'.repeat(6000));
    }
  },
  async startHost(lab, host) {
    if (host.name === 'readers') return;
    lab.start(host, ['caddy', 'run', '--config', CADDYFILE], { env: ENV });
    await lab.sleep(1.5);
  },
  ready: (lab) =>
    lab.until('both proxies answer', () =>
      PROXIES.every((name) =>
        lab.ask(lab.host('readers'), ['curl', '-fs', '--noproxy', '*', `${name}/health`]),
      ),
    ),
  load(lab) {
    for (const name of PROXIES) {
      const loop = `for i in $(seq 400); do curl -s --noproxy '*' -m 10 ${name}/sheets/$((i % 9)).svg & sleep 0.7; done`;
      lab.start(lab.host('readers'), ['sh', '-c', loop], { log: null });
    }
  },
  scenarios: {
    'healthy-rolling-restart': restartEach([...SERVERS, ...PROXIES], { stop: terminate, settleSeconds: 6 }),
    'healthy-reload': planned(
      'maps2 taken out of both proxies by a reload, stopped for 15 s, started and put back by another',
      async (lab) => {
        reload(lab, ['maps1', 'maps3']);
        await lab.sleep(5);
        await terminate(lab, lab.host('maps2'));
        await lab.sleep(15);
        await lab.startHost(lab.host('maps2'));
        await lab.sleep(2);
        reload(lab, SERVERS);
      },
      { seconds: 2 },
    ),
    crash: crash('maps2', LONG),
    pause: pause('maps3', LONG),
    isolate: cutOff('maps1', LONG),
    'cut-pair': cutPair('front1', 'maps3', {
      also: ['network-partition'],
      culpritsAccepted: ['front1', 'maps3'],
      ...LONG,
    }),
    flapping: flap('maps2', { times: 3, downSeconds: 10, upSeconds: 9, after: 10 }),
    'crash-loop': crashLoop('maps1', {
      fault: 'kill -9 on {culprits}, its key file emptied, started 5 times in vain, later mended and started',
      spoil: (_lab, host) => run(host, ['sh', '-c', `cp ${TLS.key} /srv/key.old && : > ${TLS.key}`]),
      mend: (_lab, host) => run(host, ['cp', '/srv/key.old', TLS.key]),
    }),
    'expired-certificate': {
      fault: '{culprits} reloaded with an expired certificate, later with a good one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: 'maps3',
      ...LONG,
      inject: (_lab, [host]) => reloadWith(host, TLS.expired),
      heal: (_lab, [host]) => reloadWith(host),
    },
    'slow-link': {
      fault: 'what {culprits} sends limited to 40 kbit/s, later lifted',
      pattern: 'latency-spike',
      also: ['message-delay'],
      pick: 'maps1',
      ...LONG,
      inject: (_lab, [host]) => run(host, THROTTLE.split(' ')),
      heal: (_lab, [host]) => run(host, 'tc qdisc del dev eth0 root'.split(' ')),
    },
  },
};

const load = (host) => run(host, ['caddy', 'reload', '--config', CADDYFILE], { env: ENV });

function reload(lab, servers) {
  for (const host of PROXIES.map((name) => lab.host(name))) {
    configureProxy(host, servers);
    load(host);
  }
}

function reloadWith(host, certificate) {
  configureServer(host, certificate);
  load(host);
}

function configureServer(host, certificate = TLS.own) {
  const site = `:443 {\n\ttls ${certificate} ${TLS.key}\n\troot * /srv/www\n\tfile_server\n}\n`;
  writeFile(host, CADDYFILE, `{\n\tauto_https off\n}\n\n${site}`);
}

function configureProxy(host, servers) {
  const text = `:80 {
  reverse_proxy ${servers.map((name) => `${name}:443`).join(' ')} {
    lb_policy round_robin
    lb_try_duration 3s
    health_uri /health
    health_interval 5s
    health_timeout 2s
    fail_duration 10s
    max_fails 2
    unhealthy_status 5xx
    unhealthy_latency 2s
    transport http {
      tls_trust_pool file ${TLS.authority}
      response_header_timeout 5s
    }
  }
}
`;
  writeFile(host, CADDYFILE, text.replaceAll('  ', '\t'));
}
