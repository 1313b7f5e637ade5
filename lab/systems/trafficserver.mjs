// Apache Traffic Server: two edges of a map publisher behind two parent caches, an origin, and readers of tiles.
import { runErrands } from '../errands.mjs';
import { crash, crashLoop, cutOff, cutPair, flap, pause, planned, restartEach } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';

const PARENTS = ['mid1', 'mid2'];
const EDGES = ['edge1', 'edge2'];
const CACHES = [...PARENTS, ...EDGES];
const SETTINGS = '/etc/trafficserver';
const LOGS = '/var/log/trafficserver';
const LOG_FILES = ['diags.log', 'manager.log', 'error.log', 'squid.log', 'traffic.out'];
const SITE = 'tiles.example';
const TIMES = { seconds: 30, after: 20 };
const TILES = 'mkdir /srv/www; for i in $(seq 0 399); do seq $i 3000 > /srv/www/$i.txt; done';
/** Debian's access log, as text instead of binary. */
const TEXT_LOG = `sed -i 's/mode: binary/mode: ascii/' ${SETTINGS}/logging.yaml`;
/** Traffic Server asks a name server, not /etc/hosts. */
const NAME_SERVER = 'dnsmasq --no-daemon --conf-file= --no-resolv --local=/#/ --local-ttl=300';
const stop = stopBy('SIGTERM', 'traffic_');

export const system = {
  name: 'trafficserver',
  packages: ['trafficserver', 'busybox', 'curl', 'dnsmasq-base'],
  version: ['dpkg-query', '-W', 'trafficserver'],
  logFormat:
    'diags.log, manager.log: "[Mon DD HH:MM:SS.mmm] thread LEVEL: message"; error.log: "YYYYMMDD.HHhMMmSSs message"; squid.log: Squid\'s access format; the readers: "time LEVEL message"',
  async prepare(lab) {
    await lab.addHosts(['origin'], { own: ['/srv'], reaps: true });
    await lab.addHosts(CACHES, {
      own: [LOGS, '/var/cache/trafficserver', '/run'],
      copied: [SETTINGS],
      reaps: true,
    });
    await lab.addHosts(['readers', 'names']);
    lab.shareNames();
    lab.start(lab.host('names'), NAME_SERVER.split(' '), { log: null });
    run(lab.host('origin'), ['sh', '-c', TILES]);
    lab.node('origin', lab.host('origin'));
    lab.node('readers', lab.host('readers'));
    for (const host of CACHES.map(lab.host)) {
      lab.node(host.name, host, host.name);
      for (const file of LOG_FILES) lab.collect(host, `${LOGS}/${file}`, `${host.name}/${file}`);
      host.records = run(host, ['cat', `${SETTINGS}/records.config`]);
      configure(lab, host);
      const owned = `/run/trafficserver /var/cache/trafficserver ${SETTINGS} ${LOGS}`;
      run(host, ['sh', '-ec', `${TEXT_LOG}; mkdir /run/trafficserver; chown -R trafficserver: ${owned}`]);
    }
  },
  startHost(lab, host) {
    if (host.name === 'origin') lab.start(host, ['busybox', 'httpd', '-f', '-vv', '-h', '/srv/www']);
    if (CACHES.includes(host.name)) lab.start(host, ['traffic_manager'], { log: null });
  },
  async ready(lab) {
    for (const name of CACHES)
      await lab.until(name, () => lab.ask(lab.host('readers'), ['bash', '-c', fetchFrom(name)]));
  },
  load(lab) {
    const errands = EDGES.map((name) => [`tile from ${name}`, fetchFrom(name)]);
    runErrands(lab, lab.host('readers'), Object.fromEntries(errands), { everySeconds: 0.4, patience: 15 });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(CACHES, { stop, settleSeconds: 10 }),
    'healthy-reload': planned('each cache given a second site, and reloaded', async (lab) => {
      for (const host of CACHES.map(lab.host)) {
        reload(host, { sites: [SITE, 'charts.example'] });
        await lab.sleep(5);
      }
    }),
    'parent-crash': crash('mid1', TIMES),
    'parent-pause': pause('mid2', TIMES),
    'isolate-parent': cutOff('mid2', TIMES),
    'cut-pair': cutPair('edge1', 'mid1', {
      also: ['network-partition'],
      culpritsAccepted: ['edge1', 'mid1'],
      ...TIMES,
    }),
    flapping: flap('mid1', { times: 4, downSeconds: 10, upSeconds: 8 }),
    'crash-loop': crashLoop('edge2', {
      fault:
        'kill -9 on {culprits}, remap.config broken; its manager starts the server in vain until it is mended',
      times: 1,
      everySeconds: 35,
      spoil: (_lab, host) => writeFile(host, `${SETTINGS}/remap.config`, `mop http://${SITE}/\n`),
      mend: (_lab, host) => mapSites(host),
    }),
    'origin-crash': crash('origin', TIMES),
    'connections-throttled': {
      fault: '{culprits} takes 60 connections at most, and a client holds 100 idle ones; later it lets go',
      pattern: 'connection-exhaustion',
      pick: 'edge1',
      ...TIMES,
      setUp: (lab) => configure(lab, lab.host('edge1'), { connections: 60 }),
      inject: (lab, [host]) => {
        const hold = `for i in $(seq 100); do exec {fd}<>/dev/tcp/${host.ip}/8080; echo -n 'GET /' >&$fd; done`;
        lab.start(
          lab.host('readers'),
          ['bash', '-c', `trap '' PIPE; ${hold}; sleep ${lab.scenario.seconds}`],
          {
            log: null,
          },
        );
      },
      heal: () => {},
    },
    'origin-name-mistyped': {
      fault: '{culprits} reloaded with a name of the origin that does not resolve, later with the right one',
      pattern: 'dns-failure',
      pick: 'mid2',
      ...TIMES,
      inject: (_lab, [host]) => reload(host, { origin: 'orign' }),
      heal: (_lab, [host]) => reload(host),
    },
  },
};

const fetchFrom = (name) =>
  `curl -sSf -m 12 --noproxy '*' -H 'Host: ${SITE}' "http://${name}:8080/$((RANDOM % 400)).txt?v=$((RANDOM % 9))"`;

function reload(host, changes) {
  mapSites(host, changes);
  run(host, ['traffic_ctl', 'config', 'reload']);
}

function mapSites(host, { sites = [SITE], origin = 'origin' } = {}) {
  const rules = sites.map(
    (site) => `map http://${site}/ http://${EDGES.includes(host.name) ? site : origin}/\n`,
  );
  writeFile(host, `${SETTINGS}/remap.config`, rules.join(''));
}

function configure(lab, host, { connections = 30000 } = {}) {
  const isEdge = EDGES.includes(host.name);
  const records = `CONFIG proxy.config.proxy_name STRING ${host.name}
CONFIG proxy.config.dns.nameservers STRING ${lab.host('names').ip}
CONFIG proxy.config.dns.resolv_conf STRING NULL
CONFIG proxy.config.http.no_dns_just_forward_to_parent INT ${isEdge ? 1 : 0}
CONFIG proxy.config.http.cache.required_headers INT 1
CONFIG proxy.config.http.connect_attempts_timeout INT 2
CONFIG proxy.config.http.transaction_no_activity_timeout_out INT 4
CONFIG proxy.config.http.down_server.cache_time INT 10
CONFIG proxy.config.http.parent_proxy.connect_attempts_timeout INT 2
CONFIG proxy.config.http.parent_proxy.enable_parent_timeout_markdowns INT 1
CONFIG proxy.config.http.parent_proxy.fail_threshold INT 2
CONFIG proxy.config.http.parent_proxy.retry_time INT 10
CONFIG proxy.config.net.connections_throttle INT ${connections}
CONFIG proxy.config.log.max_secs_per_buffer INT 1
`;
  const parents = PARENTS.map((name) => `${name}:8080`).join(';');
  const files = {
    'records.config': host.records + records,
    'storage.config': '/var/cache/trafficserver 144M\n',
    'parent.config': isEdge
      ? `dest_domain=. parent="${parents}" round_robin=consistent_hash go_direct=false\n`
      : '',
  };
  for (const [name, text] of Object.entries(files)) writeFile(host, `${SETTINGS}/${name}`, text);
  mapSites(host);
}
