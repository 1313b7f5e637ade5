// Prometheus: three at the edge (one of them an agent) that write what they scrape to a central one and to an InfluxDB.
import { crash, crashLoop, cutOff, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';

const EDGES = ['edge1', 'edge2', 'edge3'];
const AGENT = 'edge3';
const SITES = { edge1: 'bergen', edge2: 'tromso', edge3: 'narvik' };
const PASSWORD = 'fjord';
const LONG = { seconds: 45, after: 22 };
const CURL = ['curl', '-sfg', '-m', '10', '--noproxy', '*'];
const CENTRAL = `global:
  scrape_interval: 5s
  evaluation_interval: 5s
rule_files: [/srv/rules.yml]
scrape_configs:
  - job_name: meta
    static_configs:
      - targets: [central:9090, ${EDGES.map((name) => `${name}:9090`).join(', ')}]
`;
const RULES = `groups:
  - name: sites
    rules:
      - record: site:node_cpu_seconds:rate1m
        expr: sum by (site) (rate(node_cpu_seconds_total{mode!="idle"}[1m]))
`;
const INFLUX = `reporting-enabled = false
[meta]
  dir = "/srv/data/meta"
[data]
  dir = "/srv/data/data"
  wal-dir = "/srv/data/wal"
[http]
  auth-enabled = true
`;

export const system = {
  name: 'prometheus',
  packages: ['prometheus', 'prometheus-node-exporter', 'influxdb', 'curl'],
  version: ['prometheus', '--version'],
  logFormat:
    'Prometheus and its node exporter: logfmt (ts, caller, level, msg); InfluxDB: logfmt and "[httpd]" access lines',
  async prepare(lab) {
    await lab.addHosts(['central', 'influx', ...EDGES], { own: ['/srv'] });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      smallDisk(host, '/srv/data', '200m');
    }
    writeFile(lab.host('central'), '/srv/prometheus.yml', CENTRAL);
    writeFile(lab.host('central'), '/srv/rules.yml', RULES);
    writeFile(lab.host('influx'), '/srv/influxdb.conf', INFLUX);
    for (const name of EDGES) configure(lab.host(name));
  },
  async startHost(lab, host) {
    if (host.name === 'influx') return startInflux(lab, host);
    if (EDGES.includes(host.name) && !lab.ask(host, [...CURL, 'http://localhost:9100/']))
      lab.start(host, [
        'prometheus-node-exporter',
        '--collector.disable-defaults',
        ...['cpu', 'meminfo', 'loadavg', 'netdev'].map((name) => `--collector.${name}`),
      ]);
    const storage =
      host.name === AGENT
        ? ['--enable-feature=agent', '--storage.agent.path=/srv/data/wal']
        : ['--storage.tsdb.path=/srv/data/tsdb'];
    const receiver = host.name === 'central' ? ['--web.enable-remote-write-receiver'] : [];
    lab.start(host, ['prometheus', '--config.file=/srv/prometheus.yml', ...storage, ...receiver]);
    await lab.sleep(1);
  },
  async ready(lab) {
    const sites = () =>
      lab.ask(lab.host('central'), [...CURL, 'http://central:9090/api/v1/label/site/values']) ?? '';
    await lab.until(
      'all sites have written',
      () => Object.values(SITES).every((site) => sites().includes(site)),
      60,
    );
  },
  scenarios: {
    'healthy-rolling-restart': restartEach([...EDGES, 'central'], { settleSeconds: 10 }),
    'healthy-reload': planned(
      'a job is added at each edge in turn and its configuration reloaded',
      async (lab) => {
        for (const name of EDGES) {
          reload(lab.host(name), { more: ['central:9090'] });
          await lab.sleep(8);
        }
      },
    ),
    'healthy-busy': planned(
      'dashboards ask the central server and InfluxDB several times a second for 30 s',
      async (lab) => {
        const curl = CURL.map((word) => `'${word}'`).join(' ');
        const questions = `${curl} http://central:9090/api/v1/query -d 'query=rate(node_cpu_seconds_total[1m])'; ${curl} -G -u admin:${PASSWORD} http://influx:8086/query -d db=metrics --data-urlencode 'q=SELECT mean(value) FROM node_load1 GROUP BY site'`;
        lab.start(
          lab.host('central'),
          ['bash', '-c', `while ((SECONDS < 30)); do ${questions}; sleep 0.3; done`],
          { log: null },
        );
        await lab.sleep(30);
      },
    ),
    'edge-crash': crash('edge2', { seconds: 35, after: 22 }),
    'central-crash': crash('central', LONG),
    'influx-pause': pause('influx', LONG),
    'edge-cut-off': cutOff('edge3', LONG),
    'central-disk-full': {
      ...fillDisk('central', '/srv/data', { also: ['node-crash'], ...LONG }),
      heal: async (lab, [host]) => {
        run(host, ['rm', '/srv/data/ballast']);
        if (pidsOn(host).length === 0) await lab.startHost(host);
      },
    },
    'wrong-password': reloaded(
      'edge1',
      { password: 'fjell' },
      {
        fault: '{culprits} reloaded with a wrong password for InfluxDB, later with the right one',
        pattern: 'tls-auth-failure',
      },
    ),
    'same-labels': reloaded(
      'edge2',
      { site: SITES.edge1 },
      {
        fault:
          '{culprits} reloaded with the external labels of edge1, so both write the same series; later with its own',
        pattern: 'duplicate-node-id',
        also: ['message-reordering'],
        culpritsAccepted: ['edge2', 'edge1'],
      },
    ),
    'edge-crash-loop': crashLoop('edge1', {
      match: 'config.file',
      times: 6,
      after: 22,
      spoil: (_lab, host) =>
        run(host, ['sed', '-i', 's/scrape_interval/scrape_intervall/', '/srv/prometheus.yml']),
      mend: (_lab, host) => configure(host),
    }),
  },
};

function configure(host, { site = SITES[host.name], password = PASSWORD, more = [] } = {}) {
  const text = `global:
  scrape_interval: 5s
  external_labels: {site: ${site}}
scrape_configs:
  - {job_name: prometheus, static_configs: [{targets: ['localhost:9090']}]}
  - {job_name: node, static_configs: [{targets: ['localhost:9100']}]}
${more.map((target) => `  - {job_name: uplink, static_configs: [{targets: ['${target}']}]}\n`).join('')}remote_write:
  - url: http://central:9090/api/v1/write
    remote_timeout: 10s
  - url: http://influx:8086/api/v1/prom/write?db=metrics
    remote_timeout: 10s
    basic_auth: {username: admin, password: ${password}}
    metadata_config: {send: false}
    write_relabel_configs: [{source_labels: [__name__], regex: 'node_.*|up', action: keep}]
`;
  writeFile(host, '/srv/prometheus.yml', text);
}

function reload(host, settings) {
  configure(host, settings);
  signal(host, 'SIGHUP', 'config.file');
}

/** An edge runs with other `settings` for a while. */
function reloaded(pick, settings, truth) {
  return {
    pick,
    ...LONG,
    ...truth,
    inject: (_lab, [host]) => reload(host, settings),
    heal: (_lab, [host]) => reload(host),
  };
}

/** Its user and its database are made at the first start. */
async function startInflux(lab, host) {
  lab.start(host, ['influxd', '-config', '/srv/influxdb.conf']);
  await lab.until(
    'InfluxDB answers',
    () => lab.ask(host, [...CURL, 'http://localhost:8086/ping']) !== undefined,
  );
  if (host.furnished) return;
  const query = [...CURL, 'http://localhost:8086/query', '--data-urlencode'];
  run(host, [...query, `q=CREATE USER admin WITH PASSWORD '${PASSWORD}' WITH ALL PRIVILEGES`]);
  run(host, [...query, 'q=CREATE DATABASE metrics', '-u', `admin:${PASSWORD}`]);
  host.furnished = true;
}
