// HDFS: a NameNode and four DataNodes, an observatory that stores seismograms. The Hadoop is the one inside Presto.
import { mkdirSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { installFromConda } from '../conda.mjs';
import { rot } from '../damage.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  flap,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { clonedFrom, otherCluster, refilled, sameId, unmended } from '../identity.mjs';
import { run, writeFile } from '../network.mjs';

const DATANODES = ['dn1', 'dn2', 'dn3', 'dn4'];
const CODE = fileURLToPath(new URL('../services/hdfs/', import.meta.url));
const LIBRARIES = [
  'plugin/delta/hadoop-apache2-2.7.4-9.jar',
  'plugin/password-authenticators/javax.servlet-api-3.1.0.jar',
  'plugin/password-authenticators/javax.ws.rs-api-2.1.jar',
]
  .map((jar) => `/srv/conda/opt/presto-server/${jar}`)
  .join(':');
const JAVA = [
  '/srv/conda/bin/java',
  ...'-Xmx160m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData'.split(' '),
  '-Djava.net.preferIPv4Stack=true',
  '-Djava.util.logging.config.file=/srv/hadoop/logging.properties',
  ...['-cp', `/srv/hadoop:${LIBRARIES}`],
];
const NAMENODE = [...JAVA, 'org.apache.hadoop.hdfs.server.namenode.NameNode'];
const DATANODE = [...JAVA, 'org.apache.hadoop.hdfs.server.datanode.DataNode'];
const VERSION_FILE = '/srv/data/dfs/data/current/VERSION';
const LONG = { before: 22, seconds: 38, after: 20 };

export const system = {
  name: 'hdfs',
  packages: ['conda-forge::presto-server'],
  version: [...JAVA, 'org.apache.hadoop.util.VersionInfo'],
  logFormat: 'Hadoop log4j: "date time,ms LEVEL class: message", with stack traces',
  async prepare(lab) {
    const folder = installFromConda('presto-server');
    await lab.addHosts(['namenode', ...DATANODES, 'observatory'], { own: ['/srv'] });
    lab.shareNames();
    const classes = `${lab.dir}/classes`;
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      run(host, ['ln', '-s', folder, '/srv/conda']);
      smallDisk(host, '/srv/data', host.name === 'namenode' ? '256m' : '64m');
      for (const name of ['core', 'hdfs']) writeFile(host, `/srv/hadoop/${name}-site.xml`, SITE);
      writeFile(host, '/srv/hadoop/logging.properties', LOGGING);
      writeFile(host, '/srv/excluded', '');
    }
    const namenode = lab.host('namenode');
    const sources = readdirSync(CODE).map((file) => CODE + file);
    mkdirSync(classes);
    run(namenode, ['/srv/conda/bin/javac', '-cp', LIBRARIES, '-d', classes, ...sources], { seconds: 60 });
    for (const host of lab.hosts()) run(host, ['cp', '-r', `${classes}/.`, '/srv/hadoop']);
    run(namenode, [...NAMENODE, '-format'], { seconds: 60 });
  },
  async startHost(lab, host) {
    if (DATANODES.includes(host.name)) lab.start(host, DATANODE);
    if (host.name !== 'namenode') return;
    lab.start(host, NAMENODE);
    await lab.sleep(3);
  },
  ready: (lab) => lab.until('all DataNodes', () => admin(lab, '-report')?.includes('Live datanodes (4)'), 20),
  load(lab) {
    lab.start(lab.host('observatory'), [...JAVA, 'Quakes']);
  },
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(DATANODES, { settleSeconds: 11 }), before: 22 },
    'healthy-decommission': planned(
      'dn3 decommissioned, and 30 s later taken back into service',
      async (lab) => {
        exclude(lab, 'dn3');
        await lab.sleep(30);
        exclude(lab, '');
      },
      { before: 22 },
    ),
    'datanode-crash': crash('dn2', LONG),
    'namenode-crash': crash('namenode', { ...LONG, seconds: 28, after: 28 }),
    isolate: cutOff('dn4', LONG),
    pause: pause('dn1', LONG),
    'cut-from-namenode': cutPair('dn3', 'namenode', {
      also: ['network-partition'],
      culpritsAccepted: ['dn3', 'namenode'],
      ...LONG,
    }),
    'namenode-pause': pause('namenode', { ...LONG, seconds: 28 }),
    flapping: flap('dn2', { times: 3, downSeconds: 26, upSeconds: 12, before: 22 }),
    'disk-full': fillDisk('dn1', '/srv/data', LONG),
    'crash-loop': crashLoop('dn4', {
      fault:
        'kill -9 on {culprits}, started 5 times in vain with the id of another cluster, later with its own',
      also: ['node-crash', 'cluster-id-mismatch'],
      before: 22,
      everySeconds: 7,
      spoil: (_lab, host) => run(host, ['sed', '-i', 's/=CID-/=CID-0/', VERSION_FILE]),
      mend: (_lab, host) => run(host, ['sed', '-i', 's/=CID-0/=CID-/', VERSION_FILE]),
    }),
    'damaged-data': rot('dn2', 'all blocks', {
      fault: 'bytes of all blocks on {culprits} overwritten while it runs; all files are read three times',
      where: () => ({ files: '$(find /srv/data -path "*/finalized/*" -name "blk_*" ! -name "*.meta")' }),
      meet: (lab) => {
        const read = [...JAVA, 'org.apache.hadoop.fs.FsShell', '-cat', '/seismograms/*'];
        const loop = 'for i in 1 2 3; do "$@" >/dev/null; sleep 4; done';
        lab.start(lab.host('observatory'), ['sh', '-c', loop, 'sh', ...read]);
      },
      heal: () => {},
      ...LONG,
      before: 30,
    }),
    'other-cluster': unmended(
      otherCluster(
        'namenode',
        refilled('/srv/data/dfs/name', 'is formatted anew', (_lab, host) =>
          run(host, [...NAMENODE, '-format', '-force'], { seconds: 60 }),
        ),
        { ...LONG, also: ['node-crash'], culpritsAccepted: ['namenode', ...DATANODES] },
      ),
    ),
    'same-id': sameId('dn4', 'dn1', clonedFrom('dn1', '/srv/data/dfs/data'), {
      ...LONG,
      also: ['membership-flapping'],
    }),
  },
};

const admin = (lab, command) =>
  lab.ask(lab.host('observatory'), [...JAVA, 'org.apache.hadoop.hdfs.tools.DFSAdmin', command]);

function exclude(lab, name) {
  writeFile(lab.host('namenode'), '/srv/excluded', `${name}\n`);
  if (admin(lab, '-refreshNodes') === undefined) throw new Error('the list of nodes was not read anew');
}

// A DataNode is dead after twice the recheck interval and ten heartbeats: 20 s.
const SITE = `<configuration>${Object.entries({
  'fs.defaultFS': 'hdfs://namenode:8020',
  'hadoop.tmp.dir': '/srv/data',
  'dfs.hosts.exclude': '/srv/excluded',
  'dfs.blocksize': '1m',
  'dfs.heartbeat.interval': 1,
  'dfs.namenode.heartbeat.recheck-interval': 5000,
  'dfs.namenode.stale.datanode.interval': 10000,
  'dfs.namenode.decommission.interval': 5,
  'dfs.namenode.safemode.extension': 5000,
  'dfs.client.socket-timeout': 8000,
  'dfs.datanode.socket.write.timeout': 8000,
  'ipc.client.connect.timeout': 5000,
  'ipc.client.ping': false,
  'ipc.ping.interval': 15000,
})
  .map(([name, value]) => `<property><name>${name}</name><value>${value}</value></property>`)
  .join('\n')}</configuration>\n`;

// As in Hadoop's own settings, the audit log goes nowhere.
const LOGGING = `handlers=java.util.logging.ConsoleHandler
java.util.logging.ConsoleHandler.formatter=StockLayout
org.apache.hadoop.hdfs.server.namenode.FSNamesystem.audit.level=OFF
`;
