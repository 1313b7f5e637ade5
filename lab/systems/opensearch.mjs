// OpenSearch: three nodes that may all lead, and the catalogue of a library that indexes and searches.
import { mkdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { edited, failsOnce, ownedByRoot, restartedTooFast } from '../changes.mjs';
import { installFromConda } from '../conda.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  oneWay,
  pause,
  planned,
  restartEach,
  smallDisk,
  stopGently,
} from '../faults.mjs';
import { blockPorts, losePackets, reject } from '../grey-faults.mjs';
import { clonedFrom, otherCluster, sameId } from '../identity.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { rebuild } from '../operations.mjs';
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';
import { churn } from '../rare-faults.mjs';
import { allFrozen, successorCrash } from '../timings.mjs';

const HOSTS = ['os1', 'os2', 'os3'];
const FOLDER = join(tmpdir(), 'lab-conda-opensearch');
const HOME = `${FOLDER}/libexec/opensearch`;
/** Java keeps files here, named by process ids, which the hosts have in common. */
const PERFORMANCE = '/tmp/hsperfdata_nobody';
const SERVER = 'org.opensearch.bootstrap.OpenSearch';
/** As its own script starts it, with little memory and only the quick compiler. */
const JAVA = [
  `${FOLDER}/lib/jvm/bin/java`,
  '-Xms384m',
  '-Xmx384m',
  '-XX:+UseG1GC',
  '-XX:TieredStopAtLevel=1',
  '-Djava.io.tmpdir=/srv/tmp',
  '-Dlog4j.shutdownHookEnabled=false',
  '-Dlog4j2.disable.jmx=true',
  '--add-modules=jdk.incubator.vector',
  `-javaagent:${HOME}/agent/opensearch-agent.jar`,
  `-Dopensearch.path.home=${HOME}`,
  '-Dopensearch.path.conf=/srv/etc',
  '-Dopensearch.distribution.type=tar',
  '-Dopensearch.bundled_jdk=true',
  '-cp',
  `${HOME}/lib/*`,
  SERVER,
];
const APPLICATION = fileURLToPath(new URL('../services/library.mjs', import.meta.url));
/** OpenSearch refuses to run as root. */
const AS = ['setpriv', '--reuid=nobody', '--regid=nogroup', '--clear-groups'];
/** It also asks for 65,535 open files. Not every machine can grant so many, and a few hundred are enough here. */
const OPEN_FILES = fileURLToPath(new URL('../services/open-files.c', import.meta.url));

export const system = {
  name: 'opensearch',
  packages: ['gcc', 'conda-forge::opensearch'],
  version: ['sh', '-c', `ls ${FOLDER}/conda-meta | grep -o '^opensearch-[0-9.]*[0-9]'`],
  logFormat:
    'OpenSearch: "[YYYY-MM-DDTHH:MM:SS,mmm][LEVEL][logger] [node] message"; JSON lines of the application (pino)',
  async prepare(lab) {
    installFromConda('opensearch');
    mkdirSync(`${HOME}/plugins`, { recursive: true });
    installPackages(['@opensearch-project/opensearch', 'pino']);
    await lab.addHosts([...HOSTS, 'library'], { own: ['/srv', PERFORMANCE] });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    for (const name of HOSTS) {
      const host = lab.host(name);
      smallDisk(host, '/srv/data', lab.scenario.disk ?? '2g');
      run(host, ['chmod', '755', PERFORMANCE]);
      run(host, ['chown', 'nobody', PERFORMANCE]);
      run(host, ['gcc', '-shared', '-fPIC', '-o', '/srv/limits.so', OPEN_FILES]);
      configure(lab, host);
    }
  },
  startHost(lab, host) {
    if (!HOSTS.includes(host.name)) return;
    return lab.start(host, [...AS, 'env', 'LD_PRELOAD=/srv/limits.so', ...JAVA]);
  },
  async ready(lab) {
    await lab.until('three nodes', () => ask(lab, '_cat/nodes?h=name')?.split('\n').length === 3, 120);
  },
  load(lab) {
    startCatalogue(lab);
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(['os2', 'os3', 'os1'], {
      stop: async (lab, host) => {
        await lab.until('all copies', () => isGreen(lab), 60);
        await stopGently(host);
      },
      settleSeconds: 20,
    }),
    'healthy-new-index': planned(
      'titles copied to an index with another mapping, read by an alias, copied to all nodes and merged',
      async (lab) => {
        const mappings = { properties: { title: { type: 'text', analyzer: 'english' } } };
        ask(lab, 'titles-2', 'PUT', { settings: { number_of_shards: 2 }, mappings });
        ask(lab, '_reindex', 'POST', { source: { index: 'titles' }, dest: { index: 'titles-2' } });
        await lab.sleep(3);
        ask(lab, '_aliases', 'POST', { actions: [{ add: { index: 'titles-2', alias: 'catalogue' } }] });
        ask(lab, 'titles-2/_settings', 'PUT', { number_of_replicas: 2 });
        await lab.sleep(3);
        ask(lab, 'titles-2/_forcemerge?max_num_segments=1', 'POST');
      },
    ),
    'isolate-manager': cutOff(leader, { first: 'os2', seconds: 35, after: 25 }),
    'node-crash': crash('os2', { match: SERVER, seconds: 20, after: 30 }),
    'manager-pause': pause(leader, { first: 'os3', match: SERVER, seconds: 32, after: 20 }),
    'disk-full': fillDisk('os3', '/srv/data', { disk: '200m', seconds: 40, after: 30 }),
    'crash-loop': {
      ...crashLoop('os2', { match: SERVER }),
      fault:
        'a setting misspelt on {culprits}: it is restarted, and ends at each of five starts; later mended',
      also: [],
      inject: async (lab, [host]) => {
        configure(lab, host, 'node.atributes.room: cellar');
        await stopGently(host);
        for (let i = 0; i < 5; i += 1) {
          const child = lab.startHost(host);
          await new Promise((resolve) => child.once('exit', resolve));
          await lab.sleep(2);
        }
      },
      heal: (lab, [host]) => {
        configure(lab, host);
        lab.startHost(host);
      },
      after: 30,
    },
    'one-way': oneWay('os2', ['os1', 'os3'], { also: ['network-partition'], seconds: 38, after: 25 }),
    'cut-pair': cutPair('os3', 'os1', {
      also: ['network-partition'],
      culpritsAccepted: ['os1', 'os3'],
      seconds: 36,
      after: 20,
    }),
    'managers-lost': {
      ...crash(['os1', 'os3'], { match: SERVER, also: ['node-crash'], seconds: 25, after: 35 }),
      pattern: 'quorum-loss',
    },
    'huge-imports': {
      fault:
        'a program on the host of the catalogue sends 60 MB of titles at once to {culprits}, eight times; it is restarted later',
      pattern: 'memory-exhaustion',
      pick: 'os2',
      culpritsAccepted: ['os2', 'library'],
      seconds: 30,
      after: 35,
      inject: (lab, [host]) => {
        const lines = `yes '{"index":{}}\n{"title":"${'old paper '.repeat(90)}"}' | head -c 60000000`;
        const send = `curl -s -m 28 -H 'content-type: application/x-ndjson' --data-binary @/srv/all http://${host.name}:9200/old/_bulk`;
        const all = `${lines} > /srv/all; echo >> /srv/all; for i in $(seq 8); do ${send} & done; wait`;
        lab.start(lab.host('library'), ['bash', '-c', all], { log: null });
      },
      heal: async (lab, [host]) => {
        signal(host, 'SIGKILL', SERVER);
        await lab.sleep(1);
        lab.startHost(host);
      },
    },
    'unreadable-record': {
      fault: 'a record with a year that is no number handed in to {culprits}, which tries it again and again',
      pattern: 'poison-message',
      pick: 'library',
      seconds: 30,
      inject: (_lab, [host]) => {
        const record = { id: 70_001, title: 'letters from the island', branch: 'north', year: 'ca. 1890' };
        writeFile(host, '/srv/inbox/70001.json', JSON.stringify(record));
      },
      heal: async (lab, [host]) => {
        signal(host, 'SIGTERM');
        await lab.sleep(1);
        startCatalogue(lab);
      },
    },
    'data-not-permitted': failsOnce('os2', ownedByRoot('/srv/data/db', 'nobody'), { seconds: 35, after: 35 }),
    'restarted-too-fast': restartedTooFast(['os3', 'os2'], { seconds: 25, after: 45 }),
    rejected: reject(leader, HOSTS, 'icmp-host-prohibited', { first: 'os2' }),
    'packet-loss': losePackets('os3', 60, { also: ['latency-spike'] }),
    'peer-port-blocked': blockPorts(leader, [9300], { seconds: 50 }),
    'successor-crash': successorCrash(leader, { also: ['quorum-loss'], after: 65 }),
    'all-frozen': allFrozen(HOSTS),
    'manager-churn': churn(leader, 'stopped', { times: 3, awaySeconds: 23, backSeconds: 8 }),
    'other-cluster': otherCluster(
      'os3',
      edited('/srv/etc/opensearch.yml', 'name: library', 'name: archive'),
      { seconds: 50, after: 30 },
    ),
    'same-id': sameId('os3', 'os2', clonedFrom('os2', '/srv/data/db'), {
      also: ['network-partition'],
      seconds: 80,
      after: 30,
    }),
    'healthy-member-rebuilt': rebuild('os3', '/srv/data/db', { seconds: 35 }),
  },
};

/** Asks the first node that answers; undefined when none does. */
export function ask(lab, path, method = 'GET', body) {
  const json = ['-H', 'content-type: application/json', '-d', JSON.stringify(body)];
  for (const name of HOSTS) {
    const url = `http://${name}:9200/${path}`;
    const options = ['-sf', '-m', '5', '-X', method, ...(body === undefined ? [] : json)];
    const answer = lab.ask(lab.host('library'), ['curl', ...options, url]);
    if (answer !== undefined) return answer;
  }
}

const isGreen = (lab) => ask(lab, '_cat/health?h=status') === 'green';

function leader(lab) {
  return ask(lab, '_cat/cluster_manager?h=node');
}

function startCatalogue(lab) {
  const env = { PACKAGES: PACKAGES_FOLDER, INBOX: '/srv/inbox' };
  lab.start(lab.host('library'), [process.execPath, APPLICATION, ...HOSTS], { env });
}

/** Its own configuration of the logs, and a few settings. */
function configure(lab, host, more = '') {
  writeFile(host, '/srv/etc/log4j2.properties', readFileSync(`${HOME}/config/log4j2.properties`));
  writeFile(
    host,
    '/srv/etc/opensearch.yml',
    `cluster.name: library
node.name: ${host.name}
path.data: /srv/data/db
path.logs: /srv/log
network.host: ${host.name}
discovery.seed_hosts: [${HOSTS.join(', ')}]
cluster.initial_cluster_manager_nodes: [${lab.scenario.first ?? 'os1'}]
cluster.fault_detection.follower_check.timeout: 5s
cluster.fault_detection.leader_check.timeout: 5s
node.store.allow_mmap: false
${more}
`,
  );
  run(host, ['sh', '-c', 'mkdir -p /srv/log /srv/tmp && chown -R nobody /srv/etc /srv/log /srv/tmp']);
}
