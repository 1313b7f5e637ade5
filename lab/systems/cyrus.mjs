// Cyrus IMAP: a master with rolling replication to two replicas; a gateway that delivers mail to it and reads some.
import { runErrands } from '../errands.mjs';
import { crash, cutOff, fillDisk, oneWay, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { mountFile, pidsOn, run, signal } from '../network.mjs';
import { OWN_DEVICES, startSyslog } from '../syslog.mjs';

const MASTER = 'imap1';
const REPLICAS = ['imap2', 'imap3'];
const USERS = ['ada', 'ben', 'cleo'];
const BIN = '/usr/lib/cyrus/bin';
const PASSWORD = 'of-this-year';
const TIMES = { before: 25, seconds: 40, after: 25 };

export const system = {
  name: 'cyrus',
  packages: [
    'cyrus-imapd',
    'cyrus-replication',
    'sasl2-bin',
    'libsasl2-modules',
    'rsyslog',
    'curl',
    'python3',
  ],
  version: [`${BIN}/master`, '-V'],
  logFormat: 'syslog: "ISO-time host cyrus/program[pid]: message"; the gateway: "time LEVEL message"',
  async prepare(lab) {
    await lab.addHosts([...REPLICAS, MASTER, 'gateway'], { own: ['/srv', '/run'], reaps: true });
    lab.shareNames();
    lab.node('gateway', lab.host('gateway'));
    for (const host of [MASTER, ...REPLICAS].map(lab.host)) {
      smallDisk(host, '/srv/mail', '32m');
      mountFile(host, '/etc/imapd.conf', SETTINGS + (host.name === MASTER ? 'sync_timeout: 10s\n' : ''));
      mountFile(host, '/etc/cyrus.conf', services(host));
      for (const user of ['cyrus', 'repl', ...USERS]) setPassword(host, user);
      run(host, [
        'sh',
        '-c',
        'cd /srv; mkdir -p lib/db lib/socket lib/sync lib/proc; chown -R cyrus lib sasldb mail',
      ]);
      run(host, ['sh', '-c', OWN_DEVICES]);
      await startSyslog(lab, host, 'RSYSLOG_FileFormat');
    }
  },
  startHost(lab, host) {
    // When it stops, Cyrus signals its whole process group: each needs its own.
    if (host.name !== 'gateway')
      lab.start(host, ['setsid', `${BIN}/master`, '-p', '/run/cyrus.pid'], { log: null });
  },
  async ready(lab) {
    for (const user of USERS)
      await lab.until(`mailbox of ${user}`, () =>
        lab.ask(lab.host('gateway'), ['sh', '-c', `${imap('cyrus', `CREATE user/${user}`)} && echo made`]),
      );
  },
  load(lab) {
    const errands = { 'deliver mail': deliver(1), 'check mail': imap('ada', 'EXAMINE INBOX') };
    runErrands(lab, lab.host('gateway'), errands, { everySeconds: 2 });
  },
  scenarios: {
    'healthy-rolling-restart': {
      ...restartEach([...REPLICAS, MASTER], { stop, settleSeconds: 18 }),
      before: 25,
    },
    'healthy-busy': planned(
      'a newsletter: five more mails every second',
      (lab) => runErrands(lab, lab.host('gateway'), { 'deliver newsletter': deliver(5) }),
      { before: 25, seconds: 25 },
    ),
    'healthy-maintenance': planned(
      'databases checkpointed, old mail expired and quotas checked on each server in turn',
      async (lab) => {
        for (const host of [MASTER, ...REPLICAS].map(lab.host))
          for (const command of ['ctl_cyrusdb -c', 'cyr_expire -E 3 -X 7', 'quota -f']) {
            run(host, `${BIN}/${command}`.split(' '));
            await lab.sleep(3);
          }
      },
      { before: 25 },
    ),
    'replica-crash': crash('imap2', { ...TIMES, match: 'cyrus' }),
    'master-crash': crash(MASTER, { ...TIMES, match: 'cyrus' }),
    'replica-pause': pause('imap3', { ...TIMES, match: 'cyrus' }),
    'isolate-replica': cutOff('imap2', TIMES),
    'isolate-master': cutOff(MASTER, TIMES),
    'one-way': oneWay('imap3', [MASTER], {
      ...TIMES,
      also: ['network-partition'],
      culpritsAccepted: ['imap3', MASTER],
      notes: 'Replicas talk to the master alone: in the logs this is like a replica that is cut off.',
    }),
    'replica-disk-full': fillDisk('imap3', '/srv/mail', {
      ...TIMES,
      also: ['replication-lag', 'retry-storm'],
    }),
    'master-disk-full': fillDisk(MASTER, '/srv/mail', TIMES),
    'wrong-password': {
      fault: 'replication password changed on {culprits} alone and its sessions ended, later changed back',
      pattern: 'tls-auth-failure',
      also: ['replication-lag'],
      pick: 'imap2',
      culpritsAccepted: ['imap2', MASTER],
      ...TIMES,
      inject: (_lab, [host]) => {
        setPassword(host, 'repl', 'of-next-year');
        signal(host, 'SIGTERM', 'sync_server');
      },
      heal: (_lab, [host]) => setPassword(host, 'repl'),
    },
  },
};

const imap = (user, command) => `curl -sS -u ${user}:${PASSWORD} imap://${MASTER}/ -X '${command}'`;
const deliver = (count) => `/usr/bin/python3 -c "import random, smtplib
with smtplib.LMTP('${MASTER}', 24) as s:
  for n in range(${count}): s.sendmail('news@example.org', random.choice('${USERS}'.split(',')), f'From: news@example.org\\nSubject: issue $i.{n}\\n\\nHello')"`;

function setPassword(host, user, password = PASSWORD) {
  run(host, ['saslpasswd2', '-p', '-c', '-f', '/srv/sasldb', '-u', host.name, user], { input: password });
}

function stop(lab, host) {
  signal(host, 'SIGTERM', `${BIN}/master`);
  return lab.until(`${host.name} has stopped`, () => pidsOn(host, 'cyrus').length === 0);
}

const SETTINGS = `configdirectory: /srv/lib
defaultpartition: default
partition-default: /srv/mail
syslog_prefix: cyrus
admins: cyrus repl
allowplaintext: yes
sasl_pwcheck_method: auxprop
sasl_auxprop_plugin: sasldb
sasl_sasldb_path: /srv/sasldb
sasl_mech_list: PLAIN
sync_log: yes
sync_log_channels: ${REPLICAS.join(' ')}
sync_authname: repl
sync_password: ${PASSWORD}
sync_try_imap: no
sync_reconnect_maxwait: 15s
${REPLICAS.map((name) => `${name}_sync_host: ${name}\n${name}_sync_port: 2005`).join('\n')}
`;

const services = ({ name }) => `START {
  recover cmd="${BIN}/ctl_cyrusdb -r"
}
SERVICES {
  imap cmd="${BIN}/imapd" listen="143" proto="tcp4"
  ${name === MASTER ? `lmtp cmd="${BIN}/lmtpd -a" listen="24"` : `syncserver cmd="${BIN}/sync_server" listen="2005"`} proto="tcp4"
}
EVENTS {
  checkpoint cmd="${BIN}/ctl_cyrusdb -c" period=30
}
DAEMON {
${name === MASTER ? REPLICAS.map((to) => `  sync${to} cmd="${BIN}/sync_client -r -n ${to}"`).join('\n') : ''}
}
`;
