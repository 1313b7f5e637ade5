// MHA: a manager that watches a MariaDB primary with two replicas and fails over by SSH, a box office that sells seats.
import { readFileSync } from 'node:fs';
import { runErrands } from '../errands.mjs';
import { crash, cutOff, cutPair, flap, pause, planned, stopGently } from '../faults.mjs';
import { mountFile, pidsOn, run, writeFile } from '../network.mjs';

const SERVERS = ['db1', 'db2', 'db3'];
const SERVER = 'mariadbd';
const CONF = '--conf=/srv/mha.cnf';
/** Nothing fences the old primary: it stays writable beside the new one. */
const FAILOVER = { also: ['split-brain'], seconds: 45, after: 12 };

export const system = {
  name: 'mha',
  packages: ['mha4mysql-manager', 'mariadb-server', 'openssh-server'],
  version: ['dpkg-query', '-W', 'mha4mysql-manager'],
  logFormat:
    'MHA: "ctime - [level] message"; MariaDB: "YYYY-MM-DD HH:MM:SS thread [Level] message"; "time LEVEL message" of the client',
  async prepare(lab) {
    await lab.addHosts([...SERVERS, 'manager', 'boxoffice'], { own: ['/srv', '/run'], reaps: true });
    lab.shareNames();
    const first = lab.host('db1');
    run(first, ['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', '/srv/key']);
    const install = [
      'mariadb-install-db',
      '--no-defaults',
      '--user=mysql',
      '--datadir=/srv/db',
      '--skip-test-db',
    ];
    run(first, [...install, '--innodb-log-file-size=8M'], { seconds: 60, env: { TMPDIR: '/srv' } });
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      if (host !== first && SERVERS.includes(host.name))
        run(host, ['cp', '-a', `${first.dir}/srv/db`, '/srv/db']);
      for (const file of ['key', 'key.pub'])
        writeFile(host, `/srv/${file}`, readFileSync(`${first.dir}/srv/${file}`), 0o600);
      writeFile(host, '/srv/accounts.sql', ACCOUNTS);
      adapt(host);
    }
    writeFile(lab.host('manager'), '/srv/mha.cnf', SETTINGS);
  },
  startHost(lab, host) {
    if (!SERVERS.includes(host.name)) return;
    run(host, ['mkdir', '-p', '/run/sshd']);
    const ssh = [
      'HostKey=/srv/key',
      'AuthorizedKeysFile=/srv/key.pub',
      'StrictModes=no',
      'PasswordAuthentication=no',
    ];
    if (pidsOn(host, 'listener').length === 0)
      lab.start(host, ['/usr/sbin/sshd', '-D', '-f', '/dev/null', ...ssh.map((one) => `-o${one}`)], {
        log: null,
      });
    const options = `datadir=/srv/db socket=/srv/sock tmpdir=/srv init-file=/srv/accounts.sql server-id=${SERVERS.indexOf(host.name) + 1} log-bin=bin relay-log=relay relay-log-purge=0 read-only skip-name-resolve innodb-log-file-size=8M`;
    lab.start(host, [SERVER, '--no-defaults', ...options.split(' ').map((one) => `--${one}`)], {
      user: 'mysql',
    });
  },
  async ready(lab) {
    for (const name of SERVERS) await lab.until(name, () => sql(lab, name, 'SELECT 1'));
    const [file, position] = sql(lab, 'db1', 'SHOW MASTER STATUS').split('\t');
    const source = `MASTER_HOST='db1', MASTER_USER='mha', MASTER_PASSWORD='stalls', MASTER_LOG_FILE='${file}', MASTER_LOG_POS=${position}`;
    for (const name of ['db2', 'db3'])
      sql(lab, name, `CHANGE MASTER TO ${source}, MASTER_CONNECT_RETRY=5; START SLAVE`);
    sql(lab, 'db1', 'SET GLOBAL read_only=0; CREATE DATABASE theatre; CREATE TABLE theatre.sales (seat INT)');
    await startManager(lab);
  },
  load(lab) {
    const insert =
      'mariadb --no-defaults -h $db -ushop -pcircle --connect-timeout=2 -e "INSERT INTO theatre.sales VALUES ($i)"';
    const sell = `for db in ${SERVERS.join(' ')}; do said+=$(timeout 3 ${insert} 2>&1 ) && exit; said+=' '; done; echo $said; false`;
    runErrands(lab, lab.host('boxoffice'), { 'sell a seat': sell }, { patience: 10 });
  },
  scenarios: {
    'healthy-rolling-restart': planned(
      'the manager stopped, db3, db2 and db1 restarted in turn, the manager started',
      async (lab) => {
        run(lab.host('manager'), ['masterha_stop', CONF]);
        for (const host of SERVERS.toReversed().map(lab.host)) {
          await stopGently(host);
          lab.startHost(host);
          await lab.until(host.name, () => sql(lab, host.name, 'SELECT 1'));
          if (host.name === 'db1') sql(lab, 'db1', 'SET GLOBAL read_only=0');
          await lab.sleep(8);
        }
        await startManager(lab);
      },
    ),
    'healthy-switchover': planned(
      'the manager stopped, db2 made primary by an online switch, the manager started',
      async (lab) => {
        const manager = lab.host('manager');
        run(manager, ['masterha_stop', CONF]);
        sql(lab, 'db1', 'SET GLOBAL read_only=1');
        const how = [
          '--master_state=alive',
          '--new_master_host=db2',
          '--orig_master_is_new_slave',
          '--interactive=0',
        ];
        const child = lab.start(manager, ['masterha_master_switch', CONF, ...how]);
        await new Promise((resolve) => child.once('exit', resolve));
        await startManager(lab);
      },
    ),
    'primary-crash': crash('db1', { match: SERVER, seconds: 35, after: 12 }),
    'replica-crash': crash('db3', { match: SERVER }),
    'primary-pause': pause('db1', FAILOVER),
    'isolate-primary': cutOff('db1', { ...FAILOVER, seconds: 55 }),
    'manager-cut-from-primary': cutPair('db1', 'manager', {
      ...FAILOVER,
      also: ['network-partition', 'split-brain'],
      culpritsAccepted: ['db1', 'manager'],
    }),
    'primary-and-replica-crash': crash(['db1', 'db2'], { match: SERVER, seconds: 30 }),
    flapping: flap('db1', { times: 4, downSeconds: 5, upSeconds: 8 }),
  },
};

const ACCOUNTS = `SET sql_log_bin=0;
GRANT ALL ON *.* TO mha IDENTIFIED BY 'stalls';
GRANT INSERT ON theatre.* TO shop IDENTIFIED BY 'circle';
`;

const SETTINGS = `[server default]
user=mha
password=stalls
repl_user=mha
repl_password=stalls
ssh_user=root
ssh_options="-F /dev/null -i /srv/key -o UserKnownHostsFile=/srv/known_hosts"
manager_workdir=/srv/mha
remote_workdir=/srv/mha
master_binlog_dir=/srv/db
${SERVERS.map((name, i) => `[server${i + 1}]\nhostname=${name}`).join('\n')}
`;

const sql = (lab, name, statements) =>
  lab.ask(lab.host(name), ['mariadb', '--no-defaults', '--socket=/srv/sock', '-N', '-e', statements]);

async function startManager(lab) {
  const manager = lab.host('manager');
  lab.start(manager, ['masterha_manager', CONF]);
  await lab.until('the manager watches', () => lab.ask(manager, ['masterha_check_status', CONF]), 20);
}

/** MHA 0.58 is older than this Perl, which warns of its way to read versions, and asks for a variable of MySQL's. */
function adapt(host) {
  const edit = (name, from, to) => {
    const path = `/usr/share/perl5/MHA/${name}.pm`;
    mountFile(host, path, readFileSync(path, 'utf8').replaceAll(from, to));
  };
  edit('NodeUtil', 'my $result = sprintf(', "no warnings 'redundant'; my $result = sprintf(");
  edit('SlaveUtil', '\\@\\@global.super_read_only as', '0 as');
}
