// Mailman 3: a choir's mailing list. Posts come in by one OpenSMTPD and go out by another; the list is kept in PostgreSQL.
import { runErrands } from '../errands.mjs';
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
import { run, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';
import { intoSyslog, OWN_DEVICES, startSyslog } from '../syslog.mjs';

const MAILERS = ['mx', 'outbox'];
const BIN = '/usr/lib/postgresql/15/bin';
const DATA = '/srv/data/pg';
const AS = { user: 'postgres' };
const VAR = '/srv/mailman';
const SETTINGS = '/srv/mailman.cfg';
const SMTPD = '/srv/smtpd.conf';
const PASSWORD = 'descant';
const LIST = 'altos@choir.example';
const REST = 'curl -sSf -u office:tenor http://lists:8001/3.1';
const TIMES = { seconds: 30, after: 22 };
const STOPS = {
  lists: stopBy('SIGTERM', 'bin/master'),
  mx: stopBy('SIGTERM', 'smtpd -F'),
  outbox: stopBy('SIGTERM', 'smtpd -F'),
};
const stop = (lab, host) => STOPS[host.name](lab, host);

export const system = {
  name: 'mailman',
  packages: ['mailman3', 'python3-psycopg2', 'postgresql-15', 'opensmtpd', 'rsyslog', 'curl'],
  version: ['dpkg-query', '-W', 'mailman3'],
  logFormat: `Mailman's log files: "Mon DD HH:MM:SS YYYY (pid) message", tracebacks; PostgreSQL; OpenSMTPD by syslog; the office: "time LEVEL message"`,
  async prepare(lab) {
    await lab.addHosts(['db', 'outbox', 'lists', 'mx', 'office'], { own: ['/srv', '/run'], reaps: true });
    lab.shareNames();
    const [db, lists, office] = ['db', 'lists', 'office'].map(lab.host);
    // TCP gives up within seconds.
    for (const host of lab.hosts())
      run(host, ['sysctl', 'net.ipv4.tcp_retries2=5', 'net.ipv4.tcp_syn_retries=2']);
    lab.node('db', db);
    smallDisk(db, '/srv/data', '150m');
    run(db, [`${BIN}/initdb`, '-D', DATA, '--no-locale', '-E', 'UTF8', '--no-sync'], { ...AS, seconds: 60 });
    run(db, ['tee', '-a', `${DATA}/postgresql.conf`], { input: POSTGRES });
    run(db, ['tee', '-a', `${DATA}/pg_hba.conf`], { input: 'host all all samenet scram-sha-256\n' });
    for (const host of MAILERS.map(lab.host)) {
      smallDisk(host, '/var/spool/smtpd', '24m');
      run(host, ['sh', '-ec', `chmod 711 /var/spool/smtpd; ${OWN_DEVICES}`]);
      await startSyslog(lab, host, 'RSYSLOG_FileFormat');
      writeFile(host, SMTPD, `listen on ${host.ip}\n${ROUTES[host.name]}`);
    }
    lab.node('lists', lists, 'lists');
    lab.collect(lists, '/srv/log', 'lists');
    smallDisk(lists, VAR, '16m');
    writeFile(lists, SETTINGS, MAILMAN);
    lab.node('office', office);
  },
  async startHost(lab, host) {
    if (host.name === 'db') await startDatabase(lab, host);
    if (host.name === 'lists') await startMailman(lab, host);
    if (MAILERS.includes(host.name))
      lab.start(host, intoSyslog('smtpd', ['setsid', '/usr/sbin/smtpd', '-F', '-f', SMTPD]), { log: null });
  },
  ready(lab) {
    const member = `-d list_id=${LIST.replace('@', '.')} -d pre_verified=true -d pre_confirmed=true -d pre_approved=true`;
    const script = `${REST}/domains -d mail_host=choir.example; ${REST}/lists -d fqdn_listname=${LIST}
      for i in 0 1 2; do ${REST}/members ${member} -d subscriber=singer$i@home.example; done`;
    run(lab.host('office'), ['sh', '-ec', script], { seconds: 60 });
  },
  load: (lab) =>
    runErrands(
      lab,
      lab.host('office'),
      { 'post to the list': POST, 'read the roster': `${REST}/lists/${LIST}/roster/member` },
      { everySeconds: 3 },
    ),
  scenarios: {
    'healthy-rolling-restart': restartEach(['outbox', 'lists', 'mx'], { stop }),
    'healthy-busy-list': planned(
      'thirty posts in a row, and a VACUUM',
      (lab) => {
        lab.start(lab.host('office'), ['bash', '-c', `for i in $(seq 30); do ${POST}; done`], { log: null });
        sql(lab, 'mailman', 'vacuum analyze');
      },
      { seconds: 22 },
    ),
    'db-crash': crash('db', TIMES),
    'outbox-crash': crash('outbox', { match: 'smtpd', ...TIMES }),
    'lists-pause': pause('lists', TIMES),
    'isolate-db': cutOff('db', TIMES),
    'cut-pair': cutPair('lists', 'outbox', {
      also: ['network-partition'],
      culpritsAccepted: ['lists', 'outbox'],
      ...TIMES,
    }),
    'crash-loop': crashLoop('outbox', {
      match: 'smtpd',
      spoil: (_lab, host) => run(host, ['sed', '-i', 's/maildir/maildri/', SMTPD]),
      mend: (_lab, host) => run(host, ['sed', '-i', 's/maildri/maildir/', SMTPD]),
    }),
    'queue-disk-full': fillDisk('lists', VAR, TIMES),
    'wrong-password': {
      fault:
        "Mailman's password changed on db and its sessions ended, but not on {culprits}; later changed back",
      pattern: 'tls-auth-failure',
      pick: 'lists',
      culpritsAccepted: ['lists', 'db'],
      ...TIMES,
      inject: (lab) =>
        sql(
          lab,
          'postgres',
          "alter user mailman password 'falsetto'",
          "select pg_terminate_backend(pid) from pg_stat_activity where usename = 'mailman'",
        ),
      heal: (lab) => sql(lab, 'postgres', `alter user mailman password '${PASSWORD}'`),
    },
  },
};

const POST = `printf 'From: singer0@home.example\\r\\nTo: ${LIST}\\r\\nSubject: Rehearsal %s\\r\\nMessage-ID: <%s@home.example>\\r\\n\\r\\nAt seven.\\r\\n' $i $(date +%s%N) |
  curl -sS smtp://mx/office --mail-from singer0@home.example --mail-rcpt ${LIST} -T -`;

function sql(lab, database, ...statements) {
  const commands = statements.flatMap((text) => ['-c', text]);
  run(lab.host('db'), [`${BIN}/psql`, '-h', '/srv', database, ...commands], AS);
}

async function startDatabase(lab, host) {
  lab.start(host, [`${BIN}/postgres`, '-D', DATA], { ...AS, cwd: '/' });
  await lab.sleep(2);
  await lab.until('PostgreSQL answers', () => lab.ask(host, [`${BIN}/pg_isready`, '-h', '/srv'], AS));
  if (host.furnished) return;
  sql(lab, 'postgres', `create user mailman password '${PASSWORD}'`, 'create database mailman owner mailman');
  host.furnished = true;
}

function startMailman(lab, host) {
  const argv = ['/usr/bin/mailman', '-C', SETTINGS, 'start', '--force', '--quiet'];
  lab.start(host, argv, { user: 'list', log: 'lists/console.log' });
  return lab.until(
    'Mailman listens',
    () => [8001, 8024].every((port) => lab.ask(host, ['ss', '-Hltn', `sport = ${port}`])),
    150,
  );
}

const ROUTES = {
  mx: `action "lists" relay host lmtp://lists:8024
match from src 10.90.1.0/24 for domain "choir.example" action "lists"
`,
  outbox: `table singers { "@" = "mail" }
action "keep" maildir "/srv/mail" virtual <singers>
match from src 10.90.1.0/24 for any action "keep"
`,
};

const POSTGRES = `listen_addresses = '*'
unix_socket_directories = '/srv'
log_timezone = UTC
log_line_prefix = '%m [%p] %q%u@%d '
`;

/** Runners that this list has no work for are left out: each is a process that takes seconds to start. */
const MAILMAN = `[mailman]
layout: lab
[paths.lab]
var_dir: ${VAR}
bin_dir: /usr/lib/mailman3/bin
log_dir: /srv/log
[database]
class: mailman.database.postgresql.PostgreSQLDatabase
url: postgresql://mailman:${PASSWORD}@db/mailman
[webservice]
hostname: lists
admin_user: office
admin_pass: tenor
workers: 1
[mta]
incoming: mailman.mta.null.NullMTA
smtp_host: outbox
lmtp_host: lists
${['archive', 'bounces', 'command', 'digest', 'nntp', 'task', 'virgin'].map((name) => `[runner.${name}]\nstart: no\n`).join('')}`;
