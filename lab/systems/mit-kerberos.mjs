// MIT Kerberos: a primary KDC, two replicas that poll it with kpropd, two wards that log in, an office that hires.
import { readFileSync } from 'node:fs';
import { installFromConda } from '../conda.mjs';
import { runErrands } from '../errands.mjs';
import { crash, crashLoop, cutOff, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { pidsOn, run, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';
import { intoSyslog, OWN_DEVICES, startSyslog } from '../syslog.mjs';

const PRIMARY = 'kdc1';
const REPLICAS = ['kdc2', 'kdc3'];
const KDCS = [PRIMARY, ...REPLICAS];
/** The KDC that a client asks first. */
const NEAREST = { ward1: 'kdc2', ward2: 'kdc3', office: PRIMARY };
const REALM = 'HOSPITAL.TEST';
const DATA = '/srv/krb5kdc';
const STASH = '/srv/stash';
const KEYTAB = '/srv/krb5.keytab';
const DAEMONS = '/srv/sbin/';
const ENV = { KRB5_CONFIG: '/srv/krb5.conf', KRB5_KDC_PROFILE: '/srv/kdc.conf' };
const KADMIN = 'kadmin -p office/admin -w personnel';
const LONG = { seconds: 35, after: 22 };
const stop = stopBy('SIGTERM', DAEMONS);

export const system = {
  name: 'mit-kerberos',
  packages: ['conda-forge::krb5', 'rsyslog'],
  version: ['klist', '-V'],
  logFormat: 'syslog: "ISO-time host program[pid]: message"; the clients: "time LEVEL message"',
  async prepare(lab) {
    const folder = installFromConda('krb5');
    lab.usePrograms([`${folder}/bin`, `${folder}/sbin`]);
    await lab.addHosts([...KDCS, ...Object.keys(NEAREST)], { own: ['/srv', '/run'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) {
      host.env = ENV;
      writeFile(host, ENV.KRB5_CONFIG, settingsOf(host));
      if (host.name in NEAREST) lab.node(host.name, host);
      else await prepareKdc(lab, host, folder);
    }
    makeRealm(lab);
  },
  async startHost(lab, host) {
    if (!KDCS.includes(host.name)) return;
    const start = (name, ...words) => {
      if (pidsOn(host, DAEMONS + name).length === 0)
        lab.start(host, intoSyslog(name, [DAEMONS + name, ...words]), { log: null });
    };
    start('krb5kdc', '-n');
    if (host.name === PRIMARY) start('kadmind', '-nofork', '-F', `${DATA}/replica_datatrans`);
    else start('kpropd', '-D', '-a', '/srv/kpropd.acl', '-f', `${DATA}/from_master`);
    await lab.sleep(1);
  },
  load(lab) {
    const login = 'echo nightshift | kinit nurse && kvno HTTP/records';
    for (const name of ['ward1', 'ward2'])
      runErrands(lab, lab.host(name), { 'log in': login }, { everySeconds: 2 });
    const hire = `${KADMIN} addprinc -policy staff -randkey staff$i`;
    runErrands(lab, lab.host('office'), { 'add account': hire }, { everySeconds: 4 });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach([...REPLICAS, PRIMARY], { stop, settleSeconds: 10 }),
    'healthy-intake': planned(
      '60 accounts of trainees added at once',
      (lab) => {
        const input = Array.from({ length: 60 }, (_, i) => `addprinc -policy staff -randkey trainee${i}\n`);
        run(lab.host('office'), KADMIN.split(' '), { env: ENV, input: input.join('') });
      },
      { seconds: 20 },
    ),
    'primary-crash': crash(PRIMARY, { match: DAEMONS, ...LONG }),
    'replica-crash': crash('kdc3', { match: DAEMONS, ...LONG }),
    'primary-pause': pause(PRIMARY, { match: DAEMONS, ...LONG }),
    'replica-pause': pause('kdc2', { match: DAEMONS, ...LONG }),
    'isolate-replica': cutOff('kdc3', { seconds: 45, after: 22 }),
    'isolate-ward': cutOff('ward1', { seconds: 30 }),
    'crash-loop': crashLoop('kdc2', {
      fault:
        'kill -9 krb5kdc on {culprits}, its stashed master key lost, started 5 times in vain, later mended and started',
      match: `${DAEMONS}krb5kdc`,
      spoil: (_lab, host) => run(host, ['mv', STASH, `${STASH}.old`]),
      mend: (_lab, host) => run(host, ['mv', `${STASH}.old`, STASH]),
    }),
    'wrong-key': {
      fault: '{culprits} restarted with a keytab that holds a wrong key, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'kdc3',
      ...LONG,
      async inject(lab, [host]) {
        await stop(lab, host);
        run(host, ['mv', KEYTAB, `${KEYTAB}.good`]);
        const add = `addent -password -p kiprop/${host.name} -k 2 -e aes256-cts-hmac-sha1-96`;
        run(host, ['ktutil'], { env: ENV, input: `${add}\nstale\nwkt ${KEYTAB}\n` });
        await lab.startHost(host);
      },
      async heal(lab, [host]) {
        await stop(lab, host);
        run(host, ['mv', `${KEYTAB}.good`, KEYTAB]);
        await lab.startHost(host);
      },
    },
  },
};

function settingsOf({ name }) {
  const kdcs = new Set([NEAREST[name] ?? name, ...KDCS]);
  return `[libdefaults]
default_realm = ${REALM}
default_keytab_name = ${KEYTAB}
default_ccache_name = /run/krb5cc
dns_lookup_kdc = false
dns_canonicalize_hostname = false
qualify_shortname = ""
[realms]
${REALM} = {
${[...kdcs].map((kdc) => `kdc = ${kdc}`).join('\n')}
admin_server = ${PRIMARY}
}
`;
}

const KDC_SETTINGS = `[realms]
${REALM} = {
database_name = ${DATA}/principal
key_stash_file = ${STASH}
acl_file = /srv/kadm5.acl
default_principal_flags = +preauth
iprop_enable = true
iprop_port = 2121
iprop_replica_poll = 10s
}
`;

async function prepareKdc(lab, host, folder) {
  run(host, ['sh', '-ec', `${OWN_DEVICES}; mkdir ${DATA}; ln -s ${folder}/sbin /srv/sbin`]);
  // The replay cache.
  smallDisk(host, '/var/tmp', '8m');
  await startSyslog(lab, host, 'RSYSLOG_FileFormat');
  writeFile(host, ENV.KRB5_KDC_PROFILE, KDC_SETTINGS);
  writeFile(host, '/srv/kadm5.acl', `*/admin@${REALM} *\nkiprop/*@${REALM} p\n`);
  writeFile(host, '/srv/kpropd.acl', `host/${PRIMARY}@${REALM}\n`);
}

/** The realm on the primary; each replica gets its keys, the master key and a first copy of the database. */
function makeRealm(lab) {
  const primary = lab.host(PRIMARY);
  const fileOf = (path) => readFileSync(primary.dir + path);
  run(primary, ['kdb5_util', 'create', '-s', '-P', 'matron'], { env: ENV });
  const commands = [
    'addpol staff',
    'addprinc -pw personnel office/admin',
    'addprinc -pw nightshift nurse',
    'addprinc -randkey HTTP/records',
    ...KDCS.flatMap((name) =>
      ['host', 'kiprop'].flatMap((service) => [
        `addprinc -randkey ${service}/${name}`,
        `ktadd -k /srv/${name}.keytab ${service}/${name}`,
      ]),
    ),
  ];
  run(primary, ['kadmin.local'], { env: ENV, input: `${commands.join('\n')}\n` });
  run(primary, ['kdb5_util', 'dump', '-i1', '/srv/first.dump'], { env: ENV });
  for (const name of KDCS) writeFile(lab.host(name), KEYTAB, fileOf(`/srv/${name}.keytab`), 0o600);
  for (const host of REPLICAS.map(lab.host)) {
    for (const path of [STASH, '/srv/first.dump']) writeFile(host, path, fileOf(path), 0o600);
    run(host, ['kdb5_util', 'load', '-i', '/srv/first.dump'], { env: ENV });
  }
}
