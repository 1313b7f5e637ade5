// OpenLDAP: three providers, each replicating from the two others (multi-provider syncrepl); logs through syslog.

import { certify, TLS } from '../certificates.mjs';
import { edited, failsOnce, misconfigured } from '../changes.mjs';
import { readOnlyDisk, slowOwnDisk } from '../disks.mjs';
import { crash, cutOff, fillDisk, pause, planned, restartEach, skewClock, smallDisk } from '../faults.mjs';
import { absent, lateMember, walledOff, wrongSecret } from '../first-start.mjs';
import { outOfFiles } from '../limits.mjs';
import { namesLost } from '../names.mjs';
import { run, writeFile } from '../network.mjs';
import { stopBy, terminate } from '../operations.mjs';
import { killedByProbe } from '../responses.mjs';
import { briefCrash, duringRestart } from '../timings.mjs';

const HOSTS = ['ldap1', 'ldap2', 'ldap3'];
/** A /dev of the host's own, so that /dev/log is too. */
const OWN_DEVICES =
  'mkdir /srv/dev && cp -a /dev/null /dev/zero /dev/random /dev/urandom /dev/loop* /srv/dev/ && mount --bind /srv/dev /dev';
const SUFFIX = 'dc=example,dc=net';
/** Stops and starts slapd alone; what it prints goes to syslog, as under systemd. */
const SLAPD = {
  match: 'slapd -d',
  stop: stopBy('SIGTERM', 'slapd -d'),
  start: (lab, host) => {
    const line = `slapd -d 0 -f /srv/slapd.conf -h ldap://${host.name} 2>&1 | logger -t slapd`;
    lab.start(host, ['sh', '-c', line], { log: null });
  },
};

export const system = {
  name: 'openldap',
  packages: ['slapd', 'ldap-utils', 'busybox-syslogd'],
  version: ['dpkg-query', '-W', 'slapd'],
  logFormat: 'syslog: "Mon DD HH:MM:SS host facility.level slapd[pid]: message"',
  async prepare(lab) {
    await lab.addHosts([...HOSTS, 'client'], { own: ['/srv', '/run', '/var/log'] });
    lab.shareNames();
    for (const name of HOSTS) {
      const host = lab.host(name);
      run(host, ['sh', '-c', OWN_DEVICES]);
      if (lab.scenario.disk) smallDisk(host, '/srv/db', lab.scenario.disk);
      run(host, ['mkdir', '-p', '/srv/db']);
      writeFile(host, '/srv/slapd.conf', settings(host, HOSTS.indexOf(name) + 1, lab.scenario));
      run(host, ['slapadd', '-f', '/srv/slapd.conf'], {
        input: `dn: ${SUFFIX}\nobjectClass: dcObject\nobjectClass: organization\no: example\ndc: example\n`,
      });
      lab.node(name, host, `${name}.log`);
      lab.collect(host, '/srv/syslog', `${name}.log`);
    }
  },
  async startHost(lab, host) {
    if (host.name === 'client') return;
    lab.start(host, ['busybox', 'syslogd', '-n', '-O', '/srv/syslog'], { log: null });
    await lab.sleep(0.7);
    lab.start(host, ['slapd', '-d', '0', '-f', '/srv/slapd.conf', '-h', `ldap://${host.name}`], {
      log: null,
    });
  },
  async ready(lab) {
    for (const name of HOSTS)
      await lab.until(`${name} answers`, () =>
        lab.ask(lab.host('client'), ['ldapsearch', '-x', '-H', `ldap://${name}`, '-b', SUFFIX, '-s', 'base']),
      );
    await lab.sleep(6);
  },
  load(lab) {
    const add = `printf 'dn: ou=unit%s,${SUFFIX}\\nobjectClass: organizationalUnit\\nou: unit%s\\ndescription: %s\\n' $i $i $pad`;
    const loop = `pad=$(head -c ${lab.scenario.entryBytes ?? 100} /dev/zero | tr '\\0' x); for i in $(seq 1 90); do h=ldap$((i % 3 + 1)); ${add} | timeout 3 ldapadd -x -H ldap://$h -D cn=admin,${SUFFIX} -w secret >/dev/null 2>&1; sleep 0.6; done`;
    lab.start(lab.host('client'), ['bash', '-c', loop], { log: null });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(HOSTS, { settleSeconds: 7 }),
    'isolate-provider': cutOff('ldap2', { seconds: 28, after: 22 }),
    'node-crash': crash('ldap3'),
    'process-pause': pause('ldap1', { match: 'slapd' }),
    'wrong-password': {
      fault: 'ldap2 restarted with a wrong replication password',
      pattern: 'tls-auth-failure',
      pick: 'ldap2',
      seconds: 28,
      culpritsAccepted: ['ldap2'],
      inject: async (lab, [host]) => {
        writeFile(host, '/srv/slapd.conf', settings(host, 2, lab.scenario, 'wrong'));
        await restart(lab, host);
      },
      heal: async (lab, [host]) => {
        writeFile(host, '/srv/slapd.conf', settings(host, 2, lab.scenario));
        await restart(lab, host);
      },
    },
    'disk-full': fillDisk('ldap3', '/srv/db', { disk: '6m', entryBytes: 8000 }),
    'setting-mistyped': failsOnce(
      'ldap3',
      edited('/srv/slapd.conf', 'multiprovider', 'multi-provider'),
      SLAPD,
    ),
    'from-start-isolate': walledOff('ldap1'),
    'from-start-absent': absent('ldap2'),
    'from-start-wrong-password': wrongSecret('ldap3', edited('/srv/slapd.conf', '=secret', '=wrong')),
    'healthy-late-member': lateMember('ldap3', 30),
    'pause-killed-by-probe': killedByProbe(pause('ldap2', { match: 'slapd' })),
    'schema-differs': {
      fault:
        '{culprits} lacks a schema that the others have, and entries that need it are added; later it is restarted with it',
      pattern: 'version-skew',
      also: ['replication-lag', 'state-divergence'],
      pick: 'ldap3',
      seconds: 28,
      setUp: (lab) => {
        for (const name of ['ldap1', 'ldap2']) addSchema(lab.host(name));
      },
      inject: (lab) =>
        run(
          lab.host('client'),
          ['ldapadd', '-x', '-H', 'ldap://ldap1', '-D', `cn=admin,${SUFFIX}`, '-w', 'secret'],
          { input: `dn: uid=anna,${SUFFIX}\nobjectClass: account\nuid: anna\nhost: desk7\n` },
        ),
      heal: (lab, [host]) => {
        addSchema(host);
        return restart(lab, host);
      },
    },
    'crash-during-restart': duringRestart(crash('ldap1'), HOSTS),
    'brief-crash': briefCrash('ldap2'),
    'isolate-during-restart': duringRestart(cutOff('ldap3'), HOSTS),
    'disk-read-only': readOnlyDisk('ldap2', '/srv/db', { match: SLAPD.match, start: SLAPD.start }),
    'unknown-name': namesLost('ldap3', SLAPD),
    'open-files': outOfFiles('ldap1', 389, 'client', { match: SLAPD.match }),
    'expired-certificate': misconfigured('ldap2', edited('/srv/slapd.conf', TLS.own, TLS.expired), {
      ...SLAPD,
      pattern: 'tls-auth-failure',
      also: ['replication-lag'],
      seconds: 25,
      setUp: replicateOverTls,
    }),
    'slow-disk': slowOwnDisk('ldap1', '/srv/db', { match: SLAPD.match }),
    'healthy-import': planned('100 entries imported, then each provider dumped by slapcat', async (lab) => {
      const entry = (_, i) => `dn: ou=desk${i},${SUFFIX}\nobjectClass: organizationalUnit\nou: desk${i}\n`;
      const add = ['ldapadd', '-x', '-H', 'ldap://ldap1', '-D', `cn=admin,${SUFFIX}`, '-w', 'secret'];
      run(lab.host('client'), add, { input: Array.from({ length: 100 }, entry).join('\n') });
      await lab.sleep(5);
      for (const name of HOSTS)
        run(lab.host(name), ['slapcat', '-f', '/srv/slapd.conf', '-l', '/srv/backup.ldif']);
    }),
    'clock-skew': skewClock('ldap2', -300, {
      setUp: (lab) => smallDisk(lab.host('ldap2'), '/dev/shm', '16m'),
      stop: terminate,
    }),
  },
};

async function restart(lab, host) {
  const [pid] = (lab.ask(host, ['pidof', 'slapd']) ?? '').split(' ');
  lab.ask(host, ['kill', pid]);
  await lab.sleep(2);
  lab.start(host, ['slapd', '-d', '0', '-f', '/srv/slapd.conf', '-h', `ldap://${host.name}`], { log: null });
}

function settings(host, id, scenario, password = 'secret') {
  const from = HOSTS.filter((name) => name !== host.name).map(
    (name) =>
      `syncrepl rid=${id}${HOSTS.indexOf(name) + 1} provider=ldap://${name} type=refreshAndPersist retry="3 +" searchbase="${SUFFIX}" bindmethod=simple binddn="cn=admin,${SUFFIX}" credentials=${password} keepalive=5:2:2 timeout=3 network-timeout=3`,
  );
  return `include /etc/ldap/schema/core.schema
modulepath /usr/lib/ldap
moduleload back_mdb
moduleload syncprov
serverID ${id}
loglevel stats sync
pidfile /run/slapd.pid
database mdb
suffix "${SUFFIX}"
rootdn "cn=admin,${SUFFIX}"
rootpw secret
directory /srv/db
maxsize ${scenario.disk ? 67108864 : 33554432}
overlay syncprov
${from.join('\n')}
multiprovider on
`;
}

function addSchema(host) {
  run(host, ['sed', '-i', '1a include /etc/ldap/schema/cosine.schema', '/srv/slapd.conf']);
}

function replicateOverTls(lab) {
  certify(lab);
  const files = `1a TLSCertificateFile ${TLS.own}\\nTLSCertificateKeyFile ${TLS.key}`;
  const demand = `/^syncrepl/s|$| starttls=critical tls_reqcert=demand tls_cacert=${TLS.authority}|`;
  for (const name of HOSTS) run(lab.host(name), ['sed', '-i', '-e', files, '-e', demand, '/srv/slapd.conf']);
}
