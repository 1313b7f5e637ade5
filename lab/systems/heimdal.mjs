// Heimdal Kerberos: a primary KDC whose changes go to three replicas by iprop, a campus that enrols and logs in.
import { readFileSync } from 'node:fs';
import { runErrands } from '../errands.mjs';
import {
  crash,
  cutOff,
  fillDisk,
  flap,
  oneWay,
  pause,
  planned,
  restartEach,
  smallDisk,
  stopGently,
} from '../faults.mjs';
import { mountFile, run, writeFile } from '../network.mjs';

const PRIMARY = 'kdc1';
const REPLICAS = ['kdc2', 'kdc3', 'kdc4'];
const KDCS = [PRIMARY, ...REPLICAS];
const REALM = 'CAMPUS.TEST';
const DATA = '/var/lib/heimdal-kdc';
const KEYTAB = '/srv/iprop.keytab';
/** Runs on the primary for as long as it is up: replicas take a silent primary for lost. */
const ENROL = 'for i in $(seq 200); do sleep 2; kadmin -l add --use-defaults -r student$(date +%s); done';
const LONG = { seconds: 40, after: 25 };

export const system = {
  name: 'heimdal',
  packages: ['heimdal-kdc', 'heimdal-clients'],
  version: ['dpkg-query', '-W', 'heimdal-kdc'],
  logFormat: 'Heimdal: "YYYY-MM-DDTHH:MM:SS message", a file a daemon; "time LEVEL message" of the client',
  async prepare(lab) {
    await lab.addHosts([...KDCS, 'campus'], { own: ['/srv', DATA, '/etc/heimdal-kdc', '/run'] });
    lab.shareNames();
    for (const host of lab.hosts()) {
      mountFile(host, '/etc/krb5.conf', SETTINGS);
      if (host.name === 'campus') lab.node(host.name, host);
      else lab.node(host.name, host, host.name);
      if (lab.scenario.disk !== undefined) smallDisk(host, DATA, lab.scenario.disk);
    }
    makeRealm(lab);
  },
  startHost(lab, host) {
    if (!KDCS.includes(host.name)) return;
    const start = (name, argv) => lab.start(host, argv, { log: `${host.name}/${name}.log` });
    start('kdc', ['/usr/lib/heimdal-servers/kdc']);
    if (host.name === PRIMARY) start('ipropd', ['ipropd-master', '--time-missing=5s', '--time-gone=20s']);
    else start('ipropd', ['ipropd-slave', `--keytab=${KEYTAB}`, '--time-lost=20s', PRIMARY]);
    if (host.name === PRIMARY) lab.start(host, ['bash', '-c', ENROL], { log: null });
  },
  async ready(lab) {
    for (const name of REPLICAS)
      await lab.until(
        `the database on ${name}`,
        () => lab.ask(lab.host(name), ['kadmin', '-l', 'get', 'porter']),
        70,
      );
  },
  load(lab) {
    const login = { 'log in': 'echo gatehouse | kinit --password-file=STDIN -c /srv/tickets porter' };
    runErrands(lab, lab.host('campus'), login, { everySeconds: 2 });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach([...REPLICAS, PRIMARY], { settleSeconds: 10 }),
    'healthy-enrolment': planned('100 principals added at once', (lab) => {
      const names = Array.from({ length: 100 }, (_, i) => `guest${i}`);
      admin(lab, 'add', '--use-defaults', '-r', ...names);
    }),
    'primary-crash': crash(PRIMARY, { seconds: 30, after: 35 }),
    'replica-crash': crash('kdc3', { seconds: 25 }),
    'primary-pause': pause(PRIMARY, {
      notes: 'ipropd-master may abort on an assertion when it goes on after the pause',
      ...LONG,
    }),
    'isolate-replica': cutOff('kdc2', LONG),
    'one-way': oneWay('kdc4', [PRIMARY], { also: ['network-partition'], ...LONG }),
    'disk-full': fillDisk('kdc2', DATA, { disk: '8m', ...LONG }),
    flapping: flap('kdc3', { times: 3, downSeconds: 24, upSeconds: 14 }),
    'wrong-key': {
      fault: '{culprits} restarted with a keytab that holds a wrong key, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'kdc4',
      seconds: 35,
      inject: (lab, [host]) => {
        const add = `ktutil -k ${KEYTAB} add -p iprop/${host.name} -V 1 -e aes256-cts-hmac-sha1-96 -w stale`;
        return restartAfter(lab, host, `mv ${KEYTAB} /srv/good; ${add}`);
      },
      heal: (lab, [host]) => restartAfter(lab, host, `mv /srv/good ${KEYTAB}`),
    },
  },
};

const SETTINGS = `[libdefaults]
default_realm = ${REALM}
dns_lookup_kdc = false
dns_lookup_realm = false
[realms]
${REALM} = {
${KDCS.map((name) => `kdc = ${name}`).join('\n')}
}
[logging]
default = STDERR
kdc = STDERR
`;

const admin = (lab, ...words) => run(lab.host(PRIMARY), ['kadmin', '-l', ...words]);

/** The realm on the primary, and a key for each replica to ask for its changes with. */
function makeRealm(lab) {
  const primary = lab.host(PRIMARY);
  admin(lab, 'init', '--realm-max-ticket-life=1d', '--realm-max-renewable-life=7d', REALM);
  admin(lab, 'add', '--use-defaults', '--password=gatehouse', 'porter');
  for (const name of KDCS) {
    admin(lab, 'add', '--use-defaults', '-r', `iprop/${name}`);
    admin(lab, 'ext_keytab', '-k', `/srv/${name}.keytab`, `iprop/${name}`);
    writeFile(lab.host(name), KEYTAB, readFileSync(`${primary.dir}/srv/${name}.keytab`));
  }
  run(primary, ['tee', `${DATA}/slaves`], {
    input: REPLICAS.map((name) => `iprop/${name}@${REALM}\n`).join(''),
  });
}

async function restartAfter(lab, host, command) {
  await stopGently(host);
  run(host, ['sh', '-c', command]);
  lab.startHost(host);
}
