// Samba: three Active Directory domain controllers that replicate to each other, a town hall that adds contacts.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, renameSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runErrands } from '../errands.mjs';
import {
  crash,
  cutOff,
  fillDisk,
  flap,
  pause,
  planned,
  restartEach,
  skewClock,
  smallDisk,
  stopGently,
} from '../faults.mjs';
import { mountFile, run } from '../network.mjs';

const DCS = ['dc1', 'dc2', 'dc3'];
const DOMAIN = 'townhall.test';
const USERS = 'CN=Users,DC=townhall,DC=test';
const PASSWORD = 'Lab-only-4711';
const LOGIN = `-UTOWNHALL/Administrator%${PASSWORD}`;
const DATA = '/var/lib/samba';
const KEPT = [DATA, '/etc/samba'];
const LONG = { seconds: 45, after: 20 };

export const system = {
  name: 'samba-ad',
  packages: [
    'samba',
    'samba-ad-provision',
    'samba-dsdb-modules',
    'samba-vfs-modules',
    'winbind',
    'ldb-tools',
    'faketime',
  ],
  version: ['samba', '--version'],
  logFormat:
    'Samba: "[YYYY/MM/DD HH:MM:SS.micros,  level] source(function)", the message on the next line; "time LEVEL message" of the client',
  async prepare(lab) {
    await lab.addHosts([...DCS, 'office'], {
      own: [...KEPT, '/var/log/samba', '/var/cache/samba', '/run'],
      reaps: true,
    });
    const names = lab.hosts().map(({ ip, name }) => `${ip} ${name}.${DOMAIN} ${name}\n`);
    for (const host of lab.hosts()) {
      mountFile(host, '/etc/hosts', `127.0.0.1 localhost\n${names.join('')}`);
      const servers = [...new Set([host.name, ...DCS])].filter((name) => DCS.includes(name));
      mountFile(
        host,
        '/etc/resolv.conf',
        `search ${DOMAIN}\n${servers.map((name) => `nameserver ${lab.host(name).ip}\n`).join('')}`,
      );
      mountFile(
        host,
        '/etc/krb5.conf',
        `[libdefaults]\ndefault_realm = ${DOMAIN.toUpperCase()}\ndns_lookup_kdc = true\n`,
      );
    }
    const kept = join(tmpdir(), 'lab-once-samba-ad');
    if (!existsSync(kept)) await makeDomain(lab, kept);
    lab.node('office', lab.host('office'));
    for (const host of DCS.map(lab.host)) {
      if (lab.scenario.disk !== undefined) smallDisk(host, DATA, lab.scenario.disk);
      for (const path of KEPT) run(host, ['cp', '-a', `${join(kept, host.name, path)}/.`, path]);
      run(host, ['find', '/var/log/samba', '-type', 'f', '-delete']);
      lab.node(host.name, host, host.name);
      for (const log of ['log.samba', 'log.smbd', 'log.winbindd'])
        lab.collect(host, `/var/log/samba/${log}`, `${host.name}/${log}`);
    }
  },
  startHost(lab, host) {
    if (DCS.includes(host.name)) lab.start(host, ['samba', '--foreground'], { log: null });
  },
  async ready(lab) {
    for (const name of DCS) await lab.until(`LDAP on ${name}`, () => knows(lab, name, 'Administrator'), 60);
    for (const name of DCS) run(lab.host('office'), ['bash', '-c', addContact(name, `first-${name}`)]);
    for (const name of DCS)
      for (const other of DCS)
        await lab.until(`${other} at ${name}`, () => knows(lab, name, `first-${other}`), 60);
  },
  load(lab) {
    const bytes = lab.scenario.photoBytes;
    const errands = DCS.map((name) => [
      `add a contact at ${name}`,
      addContact(name, `citizen-${name}-$i`, bytes),
    ]);
    runErrands(lab, lab.host('office'), Object.fromEntries(errands), { everySeconds: 4 });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(DCS, { settleSeconds: 14 }),
    'healthy-role-transfer': planned('the role of RID master handed to dc2', (lab) => {
      run(lab.host('dc2'), ['samba-tool', 'fsmo', 'transfer', '--role=rid', LOGIN]);
    }),
    'first-dc-crash': crash('dc1', { seconds: 30, after: 20 }),
    'two-dcs-crash': crash(['dc2', 'dc3'], { seconds: 30, after: 20 }),
    'dc-pause': pause('dc2', { seconds: 75, after: 20 }),
    'isolate-dc': cutOff('dc3', { seconds: 75, after: 20 }),
    'disk-full': fillDisk('dc3', DATA, { disk: '200m', photoBytes: 100_000, ...LONG }),
    flapping: flap('dc2', { times: 3, downSeconds: 14, upSeconds: 10 }),
    'clock-ahead': skewClock('dc3', 900, LONG),
  },
};

const addContact = (dc, name, photoBytes = 450) =>
  `printf 'dn: CN=%s,${USERS}\\nobjectClass: contact\\nthumbnailPhoto:: %s\\n' ${name} $(head -c ${photoBytes} /dev/urandom | base64 -w0) | ldbadd -H ldap://${dc} ${LOGIN} --use-kerberos=off`;

function knows(lab, dc, name) {
  const search = [
    'ldbsearch',
    '-H',
    `ldap://${dc}`,
    LOGIN,
    '--use-kerberos=off',
    '-b',
    USERS,
    `cn=${name}`,
    'cn',
  ];
  return lab.ask(lab.host('office'), search)?.includes(`cn: ${name}`);
}

/** Provisions the domain, joins the other two, lets them find their partners, and keeps their files for all runs. */
async function makeDomain(lab, kept) {
  const hosts = DCS.map(lab.host);
  const options = ['--option=prefork children=1', '--option=dns forwarder='];
  const provision = ['provision', `--realm=${DOMAIN}`, '--domain=TOWNHALL', `--adminpass=${PASSWORD}`];
  const joinFirst = ['join', DOMAIN, 'DC', `--server=dc1.${DOMAIN}`, LOGIN];
  for (const host of hosts) {
    run(host, ['samba-tool', 'domain', ...(host === hosts[0] ? provision : joinFirst), ...options], {
      seconds: 120,
    });
    run(host, ['sed', '-i', '/dns forwarder/d', '/etc/samba/smb.conf']);
    lab.startHost(host);
    await lab.until(`LDAP on ${host.name}`, () => knows(lab, host.name, 'Administrator'), 60);
  }
  for (let round = 0; round < 2; round += 1) {
    await lab.sleep(20);
    for (const host of hosts) run(host, ['samba_kcc']);
  }
  await lab.sleep(10);
  const fresh = mkdtempSync(`${kept}-`);
  await Promise.all(hosts.map(stopGently));
  for (const host of hosts) execFileSync('cp', ['-a', host.dir, fresh]);
  if (!existsSync(kept)) renameSync(fresh, kept);
}
