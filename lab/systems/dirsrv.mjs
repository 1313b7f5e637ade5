// 389 Directory Server: three suppliers that replicate to each other, a college that enrols its students.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { crash, crashLoop, cutOff, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { mountFile, pidsOn, run, signal, writeFile } from '../network.mjs';

const HOSTS = ['ds1', 'ds2', 'ds3'];
const APPLICATION = fileURLToPath(new URL('../services/enrolment.py', import.meta.url));
const SUFFIX = 'dc=college,dc=example';
const REPLICA = `cn=replica,cn="${SUFFIX}",cn=mapping tree,cn=config`;
const MANAGER = 'cn=replication manager,cn=config';
const PASSWORD = 'college-of-the-lab';
const SETTINGS = '/etc/dirsrv/slapd-college';
const DEFAULTS = '/usr/share/dirsrv/inf/defaults.inf';
const DATA = '/var/lib/dirsrv';
const SCHEMA = `${SETTINGS}/schema/98college.ldif`;
/** The suppliers wait for a silent one even longer than this: only the college notices. */
const LONG = { seconds: 150, after: 40 };

export const system = {
  name: 'dirsrv',
  packages: ['389-ds-base', 'ldap-utils', 'python3-ldap', 'tini'],
  version: ['dpkg-query', '-W', '389-ds-base'],
  logFormat: '389 DS errors log: "[DD/Mon/YYYY:HH:MM:SS.n +0000] - LEVEL - part - message"; Python logging',
  async prepare(lab) {
    await lab.addHosts([...HOSTS, 'college'], {
      own: ['/srv', '/run', '/dev/shm', '/var/log/dirsrv', '/etc/tmpfiles.d'],
      copied: ['/etc/dirsrv'],
    });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    for (const name of HOSTS) create(lab.host(name));
    await replicate(lab);
    // The logs begin with the first start after the installation.
    for (const host of lab.hosts()) signal(host, 'SIGTERM');
    await lab.until('all have stopped', () => lab.hosts().every((host) => !isRunning(host)));
    // Nothing reaps these first servers, so that their locks would seem to be held.
    for (const host of lab.hosts()) run(host, ['sh', '-c', 'rm -f /run/lock/dirsrv/*/server/*']);
  },
  startHost(lab, host) {
    // With -d it stays in the foreground and prints its errors log; the number is the default level.
    if (host.name !== 'college') lab.start(host, ['ns-slapd', '-D', SETTINGS, '-d', '266354688']);
  },
  async ready(lab) {
    for (const name of HOSTS) await untilServing(lab, name);
    await lab.sleep(12);
  },
  load(lab) {
    lab.start(lab.host('college'), ['/usr/bin/python3', APPLICATION, ...HOSTS], { env: { PASSWORD } });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(HOSTS, { settleSeconds: 15 }),
    'healthy-backup': planned('a backup made on ds1, the directory exported on ds2', (lab) => {
      run(lab.host('ds1'), ['dsconf', 'college', 'backup', 'create']);
      run(lab.host('ds2'), ['dsconf', 'college', 'backend', 'export', 'userroot']);
    }),
    'node-crash': crash('ds2', { seconds: 35, after: 30 }),
    'node-pause': pause('ds3', LONG),
    'isolate-node': cutOff('ds1', LONG),
    'disk-full': {
      ...fillDisk('ds3', DATA, { also: ['node-crash'], seconds: 35, after: 30 }),
      heal: async (lab, [host]) => {
        run(host, ['rm', '-f', `${DATA}/ballast`]);
        if (!isRunning(host)) await lab.startHost(host);
      },
    },
    'wrong-password': {
      fault: 'the replication agreements of {culprits} given a wrong password, later the right one',
      pattern: 'tls-auth-failure',
      pick: 'ds1',
      seconds: 35,
      after: 50,
      inject: (_lab, [host]) => setInAgreements(host, 'nsDS5ReplicaCredentials', 'of-last-year'),
      heal: (_lab, [host]) => setInAgreements(host, 'nsDS5ReplicaCredentials', PASSWORD),
    },
    'crash-loop': crashLoop('ds2', {
      spoil: (_lab, host) => writeFile(host, SCHEMA, "dn: cn=schema\nattributeTypes: ( 1.2.3 NAME 'term\n"),
      mend: (_lab, host) => run(host, ['rm', SCHEMA]),
      after: 30,
    }),
  },
};

const ACCOUNT = ['-x', '-H', 'ldap://127.0.0.1', '-D', 'cn=Directory Manager', '-w', PASSWORD];

const change = (host, input) => run(host, ['ldapmodify', '-a', ...ACCOUNT], { input });

const isRunning = (host) => pidsOn(host, 'ns-slapd').length > 0;

const othersOf = (host) => HOSTS.filter((name) => name !== host.name);

const untilServing = (lab, name) =>
  lab.until(`${name} serves the directory`, () =>
    lab.ask(lab.host(name), ['ldapsearch', ...ACCOUNT, '-b', `ou=people,${SUFFIX}`]),
  );

function setInAgreements(host, key, value) {
  for (const name of othersOf(host))
    change(host, `dn: cn=to-${name},${REPLICA}\nchangetype: modify\nreplace: ${key}\n${key}: ${value}\n`);
}

/** Agreements between each two; the first supplier fills the others. */
async function replicate(lab) {
  for (const host of HOSTS.map((name) => lab.host(name))) {
    for (const name of othersOf(host)) change(host, agreement(name));
    if (host.name !== 'ds1') continue;
    setInAgreements(host, 'nsds5BeginReplicaRefresh', 'start');
    for (const name of othersOf(host)) await untilServing(lab, name);
  }
  await lab.sleep(3);
}

const agreement = (name) => `dn: cn=to-${name},${REPLICA}
objectClass: nsds5ReplicationAgreement
nsDS5ReplicaRoot: ${SUFFIX}
nsDS5ReplicaHost: ${name}
nsDS5ReplicaPort: 389
nsDS5ReplicaBindMethod: simple
nsDS5ReplicaBindDN: ${MANAGER}
nsDS5ReplicaCredentials: ${PASSWORD}
nsds5ReplicaTimeout: 10
`;

function create(host) {
  mountFile(host, DEFAULTS, readFileSync(DEFAULTS, 'utf8').replace('with_systemd = 1', 'with_systemd = 0'));
  // A server starts only where there is room for its cache, which it sizes by the machine's memory.
  smallDisk(host, DATA, '2g');
  run(host, ['mkdir', '-p', '/run/lock']);
  writeFile(
    host,
    '/srv/college.inf',
    `[general]
full_machine_name = ${host.name}
systemd = False
selinux = False
[slapd]
instance_name = college
root_password = ${PASSWORD}
self_sign_cert = False
[backend-userroot]
suffix = ${SUFFIX}
sample_entries = ${host.name === 'ds1' ? 'yes' : 'no'}
enable_replication = True
replica_id = ${HOSTS.indexOf(host.name) + 1}
replica_binddn = ${MANAGER}
replica_bindpw = ${PASSWORD}
`,
  );
  // It waits for the end of a server that it started, which tini has to reap.
  run(host, ['tini', '-s', 'dscreate', 'from-file', '/srv/college.inf'], { seconds: 90 });
}
