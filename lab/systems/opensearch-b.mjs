// OpenSearch as another team runs it: three dedicated cluster managers and two data nodes in zones, by full names,
// with default timeouts and JSON on the console, as in containers; a shipper fills a new index of events every 15 s.
import { mkdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { installFromConda } from '../conda.mjs';
import { crash, cutOff, fillDisk, pause, planned, slowDisk, smallDisk } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';

const DOMAIN = 'obs.kestrel.internal';
const MANAGERS = ['search-mgr-0', 'search-mgr-1', 'search-mgr-2'];
const DATA = ['search-hot-0', 'search-hot-1'];
const HOSTS = [...MANAGERS, ...DATA];
const FOLDER = join(tmpdir(), 'lab-conda-opensearch');
const HOME = `${FOLDER}/libexec/opensearch`;
const OPEN_FILES = fileURLToPath(new URL('../services/open-files.c', import.meta.url));
const JAVA = [
  ...['setpriv', '--reuid=nobody', '--regid=nogroup', '--clear-groups', 'env', 'LD_PRELOAD=/srv/limits.so'],
  ...[`${FOLDER}/lib/jvm/bin/java`, '-Xms320m', '-Xmx320m', '-XX:+UseG1GC', '-XX:TieredStopAtLevel=1'],
  ...['-XX:-UsePerfData', '-Djava.io.tmpdir=/srv/tmp'],
  ...['-Dlog4j.shutdownHookEnabled=false', '-Dlog4j2.disable.jmx=true', '--add-modules=jdk.incubator.vector'],
  ...[`-javaagent:${HOME}/agent/opensearch-agent.jar`, `-Dopensearch.path.home=${HOME}`],
  ...[
    '-Dopensearch.path.conf=/srv/etc',
    '-Dopensearch.distribution.type=tar',
    '-Dopensearch.bundled_jdk=true',
  ],
  ...['-cp', `${HOME}/lib/*`, 'org.opensearch.bootstrap.OpenSearch'],
];
const LOGGING = `status = error
appender.console.type = Console
appender.console.name = console
appender.console.layout.type = OpenSearchJsonLayout
appender.console.layout.type_name = server
rootLogger.level = info
rootLogger.appenderRef.console.ref = console
`;
const SHIPPER = `for i in $(seq 400); do for node in ${DATA.join(' ')}; do
  curl -s -m 4 --json "{\\"unit\\":\\"u$i\\",\\"took\\":$i}" $node:9200/events-$(($(date +%s) / 15))/_doc; sleep 0.5
done; done`;
const TIMES = { before: 20, seconds: 30, after: 25 };

export const system = {
  name: 'opensearch-b',
  packages: ['gcc', 'curl', 'conda-forge::opensearch'],
  version: ['sh', '-c', `ls ${FOLDER}/conda-meta | grep -o '^opensearch-[0-9.]*[0-9]'`],
  logFormat: 'JSON (OpenSearchJsonLayout), stack traces over several lines; what Java itself prints between',
  async prepare(lab) {
    installFromConda('opensearch');
    mkdirSync(`${HOME}/plugins`, { recursive: true });
    await lab.addHosts([...HOSTS, 'shipper'], { own: ['/srv'] });
    lab.shareNames();
    for (const host of HOSTS.map(lab.host)) {
      lab.node(host.name, host);
      knowNames(lab, host, HOSTS);
      if (lab.scenario.disk) smallDisk(host, '/srv/data', lab.scenario.disk);
      run(host, ['gcc', '-shared', '-fPIC', '-o', '/srv/limits.so', OPEN_FILES]);
      configure(host);
    }
  },
  startHost: (lab, host) => HOSTS.includes(host.name) && lab.start(host, JAVA),
  ready: (lab) => lab.until('five nodes', () => isWhole(lab), 200),
  load: (lab) => lab.start(lab.host('shipper'), ['sh', '-c', SHIPPER], { log: null }),
  scenarios: {
    'healthy-patching': planned(
      'allocation limited to primaries, search-hot-1 restarted, allocation allowed; the elected manager restarted',
      async (lab) => {
        const allocate = (what) =>
          ask(lab, '_cluster/settings', { persistent: { 'cluster.routing.allocation.enable': what } });
        allocate('primaries');
        await restart(lab, lab.host('search-hot-1'));
        await lab.until('five nodes', () => isWhole(lab), 90);
        allocate(null);
        await lab.sleep(8);
        await restart(lab, lab.host(elected(lab)));
        await lab.sleep(10);
        await lab.until('five nodes', () => isWhole(lab), 90);
      },
      { before: 15, seconds: 0, after: 10 },
    ),
    'healthy-steady': planned('a steady load', () => {}, { ...TIMES, after: 10 }),
    'isolate-data-node': cutOff('search-hot-1', { ...TIMES, seconds: 50 }),
    'manager-crash': crash(elected, { ...TIMES, seconds: 20, after: 35 }),
    'data-node-pause': pause('search-hot-0', { ...TIMES, seconds: 48, after: 18 }),
    'majority-lost': crash((lab) => MANAGERS.filter((name) => name !== elected(lab)), {
      ...TIMES,
      pattern: 'quorum-loss',
      also: ['node-crash'],
      after: 40,
    }),
    'manager-disk-full': fillDisk(elected, '/srv/data', { ...TIMES, disk: '200m', seconds: 40, after: 15 }),
    'manager-slow-disk': slowDisk(elected, { ...TIMES, seconds: 50, after: 15 }),
    'names-unknown': {
      ...TIMES,
      fault: '{culprits} restarted while it cannot resolve the names of the other nodes; later it can again',
      pattern: 'dns-failure',
      pick: 'search-hot-0',
      seconds: 50,
      after: 20,
      inject: (lab, [host]) => {
        knowNames(lab, host, [host.name]);
        return restart(lab, host);
      },
      heal: (lab, [host]) => knowNames(lab, host, HOSTS),
    },
  },
};

/** Asks the first data node, or puts `body` there; undefined when it refuses. */
function ask(lab, path, body) {
  const put = body ? ['-X', 'PUT', '--json', JSON.stringify(body)] : [];
  return lab.ask(lab.host('shipper'), ['curl', '-sf', '-m', '5', ...put, `${DATA[0]}:9200/${path}`]);
}

const isWhole = (lab) => ask(lab, '_cat/health?h=node.total') === String(HOSTS.length);

function elected(lab) {
  return ask(lab, '_cat/cluster_manager?h=node');
}

async function restart(lab, host) {
  await terminate(lab, host);
  lab.startHost(host);
}

function knowNames(lab, host, names) {
  const lines = names.map((name) => `${lab.host(name).ip} ${name}.${DOMAIN} ${name}\n`);
  writeFile(host, '/etc/hosts', `127.0.0.1 localhost\n${lines.join('')}`);
}

function configure(host) {
  const settings = `cluster.name: observability-prod
node.name: ${host.name}
node.roles: [${MANAGERS.includes(host.name) ? 'cluster_manager' : 'data, ingest'}]
node.attr.zone: zone-${host.name.at(-1)}
node.store.allow_mmap: false
path.data: /srv/data/db
path.logs: /srv/log
network.bind_host: 0.0.0.0
network.publish_host: ${host.name}.${DOMAIN}
discovery.seed_hosts: [${MANAGERS.map((name) => `${name}.${DOMAIN}`).join(', ')}]
cluster.initial_cluster_manager_nodes: [${MANAGERS.join(', ')}]
cluster.routing.allocation.awareness.attributes: zone
`;
  writeFile(host, '/srv/etc/opensearch.yml', settings);
  writeFile(host, '/srv/etc/log4j2.properties', LOGGING);
  run(host, ['sh', '-c', 'cd /srv && mkdir -p data log tmp && chown -R nobody data etc log tmp']);
}
