// Dovecot 2.3: a ring of three directors before two mail stores that replicate each other, and a veterinary practice.
import { fileURLToPath } from 'node:url';
import { hardened, inSteps } from '../changes.mjs';
import { readOnlyDisk } from '../disks.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';

const DIRECTORS = ['director1', 'director2', 'director3'];
const STORES = ['store1', 'store2'];
const USERS = ['ada', 'boris', 'chloe', 'dirk', 'eva', 'femke'];
const PASSWORD = 'whiskers';
const APPLICATION = fileURLToPath(new URL('../services/vets.py', import.meta.url));

export const system = {
  name: 'dovecot',
  packages: ['dovecot-imapd', 'python3'],
  version: ['dovecot', '--version'],
  logFormat: 'Dovecot: "Mon DD HH:MM:SS service(user): Level: message"; Python logging',
  async prepare(lab) {
    await lab.addHosts([...STORES, ...DIRECTORS, 'practice'], { own: ['/srv', '/run', '/etc/dovecot'] });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    for (const name of STORES) smallDisk(lab.host(name), '/srv/mail', '32m');
    for (const name of [...STORES, ...DIRECTORS]) configure(lab, lab.host(name));
  },
  startHost(lab, host) {
    if (host.name === 'practice') return;
    run(host, ['rm', '-f', '/run/dovecot/master.pid']);
    lab.start(host, ['dovecot', '-F']);
  },
  async ready(lab) {
    for (const name of DIRECTORS)
      await lab.until(`${name} answers`, () => doveadm(lab, name, 'director ring status'));
    await lab.until(
      'the ring',
      () => doveadm(lab, 'director1', 'director ring status')?.match(/synced/g)?.length === 3,
    );
  },
  load(lab) {
    lab.start(lab.host('practice'), ['python3', APPLICATION, PASSWORD, ...DIRECTORS]);
  },
  scenarios: {
    'healthy-rolling-restart': restartEach([...DIRECTORS, 'store2'], { stop, settleSeconds: 10 }),
    'healthy-drain': planned(
      'the users of store1 moved to store2, all replicated in full, store1 used again',
      async (lab) => {
        const { ip } = lab.host('store1');
        doveadm(lab, 'director1', `director update ${ip} 0`);
        doveadm(lab, 'director1', `director flush ${ip}`);
        await lab.sleep(12);
        doveadm(lab, 'store2', 'replicator replicate -f *');
        doveadm(lab, 'director1', `director update ${ip} 100`);
      },
    ),
    'director-crash': atOnce(crash('director2', { seconds: 28 })),
    'store-crash': atOnce(crash('store1', { seconds: 28 })),
    'director-pause': pause('director3', { seconds: 50, after: 20 }),
    'isolate-director': cutOff('director1', { seconds: 50, after: 25 }),
    'cut-pair': cutPair('director2', 'store2', {
      also: ['network-partition'],
      culpritsAccepted: ['director2', 'store2'],
      seconds: 45,
    }),
    'disk-full': fillDisk('store2', '/srv/mail'),
    'crash-loop': atOnce(
      crashLoop('director3', {
        spoil: (lab, host) => configure(lab, host, 'listen = 10.90.2.5'),
        mend: configure,
      }),
    ),
    'other-password': {
      fault: '{culprits} reloaded with another replication password than its peer has, later with the same',
      pattern: 'tls-auth-failure',
      pick: 'store2',
      culpritsAccepted: STORES,
      seconds: 30,
      inject: (lab, [host]) => reloadWith(lab, host, 'doveadm_password = hooves'),
      heal: (lab, [host]) => reloadWith(lab, host),
    },
    'disk-read-only': readOnlyDisk('store1', '/srv/mail'),
    'healthy-hardened': hardened(
      [...STORES, ...DIRECTORS],
      ['/', '/etc/dovecot'],
      inSteps(
        'on store1 mailboxes made, indexes rebuilt, the configuration reloaded',
        (lab, step) => doveadm(lab, 'store1', step),
        ['mailbox create -A Archive', 'force-resync -u ada INBOX', 'index -A INBOX', 'log reopen', 'reload'],
      ),
    ),
  },
};

/** An operator's command on a host; undefined when it fails. */
const doveadm = (lab, name, command) => lab.ask(lab.host(name), ['doveadm', ...command.split(' ')]);

/** All processes stand still before they are killed: else some see their master go, and end in good order. */
function atOnce(scenario) {
  return {
    ...scenario,
    inject(lab, hosts) {
      for (const host of hosts) signal(host, 'SIGSTOP', 'dovecot/');
      return scenario.inject(lab, hosts);
    },
  };
}

function stop(_lab, host) {
  run(host, ['doveadm', 'stop']);
}

function reloadWith(lab, host, more) {
  configure(lab, host, more);
  run(host, ['doveadm', 'reload']);
}

function configure(lab, host, more = '') {
  writeFile(
    host,
    '/srv/users',
    USERS.map((user) => `${user}:{PLAIN}${PASSWORD}:65534:65534::/srv/mail/${user}::\n`).join(''),
  );
  writeFile(
    host,
    '/etc/dovecot/dovecot.conf',
    `protocols = imap
listen = ${host.ip}
log_path = /dev/stderr
state_dir = /srv/state
ssl = no
disable_plaintext_auth = no
${STORES.includes(host.name) ? store(host) : director(lab)}
${more}
`,
  );
}

const block = (name, ...lines) => [`${name} {`, ...lines, '}'].join('\n');
const open = (listener) => block(listener, 'mode = 0666');

const store = (host) => `mail_location = maildir:~/Maildir
mail_plugins = notify replication
doveadm_password = paws
${block('passdb', 'driver = passwd-file', 'args = /srv/users')}
${block('userdb', 'driver = passwd-file', 'args = /srv/users')}
${block('service replicator', 'process_min_avail = 1', open('unix_listener replicator-doveadm'))}
${block('service aggregator', open('fifo_listener replication-notify-fifo'), open('unix_listener replication-notify'))}
${block('service doveadm', block('inet_listener', 'port = 12345'))}
${block('plugin', `mail_replica = tcp:${STORES.find((name) => name !== host.name)}:12345`)}`;

const director = (lab) => `director_servers = ${DIRECTORS.map((name) => lab.host(name).ip).join(' ')}
director_mail_servers = ${STORES.map((name) => lab.host(name).ip).join(' ')}
director_ping_idle_timeout = 10s
director_ping_max_timeout = 20s
login_proxy_timeout = 8s
${block('passdb', 'driver = static', 'args = proxy=y nopassword=y')}
${block('service director', open('unix_listener login/director'), open('fifo_listener login/proxy-notify'), block('inet_listener', 'port = 9090'))}
${block('service ipc', block('unix_listener ipc', 'user = dovecot'))}
${block('service imap-login', 'executable = imap-login director')}`;
