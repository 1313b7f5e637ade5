// PostgreSQL on whole machines, by Debian's units: a primary, two standbys, an application. The logs are copies of /var/log.

import { readFileSync } from 'node:fs';
import { cutOff } from '../faults.mjs';
import {
  addMachines,
  append,
  attempt,
  boot,
  copyVarLog,
  inside,
  onDisk,
  operate,
  override,
  PACKAGES,
  powerLoss,
  reboot,
  rolling,
  signalled,
  startVisits,
  steady,
  unhurried,
} from '../machines.mjs';
import { run } from '../network.mjs';

const HOSTS = ['pg1', 'pg2', 'pg3'];
const UNIT = 'postgresql@15-main';
const HOME = '/var/lib/postgresql';
const CONF = '/etc/postgresql/15/main';
const BIN = '/usr/lib/postgresql/15/bin';
const CLIENT = new URL('../services/sql_client.py', import.meta.url);
const SCHEMA = `create role copy replication login password 'copy'; create role app login password 'app';
create table orders (id bigserial primary key, note text); alter table orders owner to app;`;

export const system = {
  name: 'postgres-systemd',
  packages: [...PACKAGES, 'postgresql-15', 'python3-psycopg2'],
  version: [`${BIN}/postgres`, '--version'],
  logFormat:
    "/var/log of whole machines: rsyslog's files, PostgreSQL's own; the application's pino JSON in syslog",
  async prepare(lab) {
    const units = { ...Object.fromEntries(HOSTS.map((name) => [name, ['postgresql']])), app1: [] };
    await addMachines(lab, units, { syncing: ['pg2', 'app1'], collect: copyVarLog });
    for (const host of lab.hosts()) lab.node(host.name, host, host.name);
    for (const host of HOSTS.map(lab.host)) {
      run(host, ['mount', '-t', 'tmpfs', '-o', 'size=400m,mode=755', 'tmpfs', `${host.root}${HOME}`]);
      onDisk(host, `chown postgres: ${HOME}`);
      append(
        host,
        `${CONF}/conf.d/site.conf`,
        "listen_addresses = '*'\nwal_keep_size = 128MB\nwal_sender_timeout = 15s\nwal_receiver_timeout = 15s\n",
      );
      append(host, `${CONF}/pg_hba.conf`, 'host all,replication all samenet scram-sha-256\n');
    }
    installApplication(lab.host('app1'));
  },
  /** The data is made at the first boot, while the cluster is set to `manual`. */
  async startHost(lab, host) {
    if (host.name === 'app1') return boot(lab, host);
    onDisk(host, `echo manual > ${CONF}/start.conf`);
    await boot(lab, host);
    const make =
      host.name === 'pg1' ? 'initdb' : "pg_basebackup -R -c fast -d 'host=pg1 user=copy password=copy'";
    inside(host, `${asPostgres(`${BIN}/${make} -D ${HOME}/15/main`)}; echo auto > ${CONF}/start.conf`);
    await operate(lab, host, 'systemctl daemon-reload', `systemctl start ${UNIT}`);
    if (host.name === 'pg1') inside(host, asPostgres('psql'), SCHEMA);
  },
  ready: (lab) =>
    lab.until(
      'two standbys',
      () =>
        attempt(lab.host('pg1'), asPostgres("psql -Atc 'select count(*) from pg_stat_replication'")) === '2',
    ),
  load: startVisits,
  scenarios: unhurried({
    'healthy-rolling-restart': rolling('systemctl restart postgresql', ['pg3', 'pg2'], (lab, host) =>
      operate(lab, host, `systemctl restart ${UNIT}`),
    ),
    'healthy-rolling-reboot': rolling('planned reboot', ['pg3', 'pg2'], reboot),
    'healthy-steady': steady(),
    'primary-killed': signalled('pg1', UNIT, 'KILL', {
      fault:
        'kill -9 to the postmaster on {culprits}, whose unit has no Restart=; later started by the operator',
    }),
    'isolate-standby': cutOff('pg3', { also: ['replication-lag'], seconds: 40 }),
    'power-loss': powerLoss('pg1'),
    'disk-full': {
      fault: `${HOME} of {culprits} filled to the last byte while orders are imported; later freed`,
      pattern: 'disk-full',
      pick: 'pg1',
      inject: (lab, [host]) => {
        inside(host, `cat /dev/zero > ${HOME}/ballast || true`);
        const sql = "insert into orders (note) select repeat('x', 500) from generate_series(1, 2000)";
        const loop = `for i in $(seq 14); do psql 'host=pg1 user=app password=app dbname=postgres' -c "${sql}"; sleep 2; done`;
        lab.start(lab.host('app1'), ['bash', '-c', loop], { log: null });
      },
      heal: (lab, [host]) => operate(lab, host, `rm ${HOME}/ballast`, `systemctl start ${UNIT}`),
    },
    'mount-fails': {
      fault: `{culprits} rebooted; the volume of ${HOME} is not there, so its mount unit fails and PostgreSQL is not started; later mended`,
      pattern: 'disk-failure',
      also: ['node-crash'],
      pick: 'pg3',
      notes: 'The volume is a bind mount whose source is gone: there are no I/O errors.',
      setUp: (lab) => {
        const host = lab.host('pg3');
        onDisk(host, 'mkdir -p /srv/lun0/pgdata; ln -s /srv/lun0 /mnt/san');
        run(host, ['mount', '--move', `${host.root}${HOME}`, `${host.root}/srv/lun0/pgdata`]);
        append(host, '/etc/fstab', `/mnt/san/pgdata ${HOME} none bind,nofail 0 0\n`);
      },
      inject: (lab, [host]) => {
        inside(host, 'ln -sfn /srv/gone/lun0 /mnt/san');
        return reboot(lab, host);
      },
      heal: (lab, [host]) => {
        inside(host, 'ln -sfn /srv/lun0 /mnt/san');
        return operate(lab, host, `systemctl start ${UNIT}`);
      },
    },
    'stop-times-out': {
      fault:
        'all of PostgreSQL on {culprits} stands still (SIGSTOP); 20 s later the operator restarts it; the stop times out, and systemd ends it with SIGTERM and SIGCONT',
      pattern: 'process-pause',
      pick: 'pg1',
      seconds: 0,
      setUp: (lab) => {
        for (const name of HOSTS) override(lab.host(name), UNIT, 'TimeoutStopSec=15');
      },
      inject: async (lab, [host]) => {
        inside(
          host,
          `kill -STOP $(cat /sys/fs/cgroup/unified$(systemctl show -P ControlGroup ${UNIT})/cgroup.procs)`,
        );
        await lab.sleep(20);
        await operate(lab, host, `systemctl restart ${UNIT}`);
      },
      heal: () => {},
    },
  }),
};

const asPostgres = (command) => `cd /; setpriv --reuid=postgres --regid=postgres --init-groups ${command}`;

function installApplication(host) {
  append(
    host,
    '/opt/shop/orders.py',
    readFileSync(CLIENT, 'utf8').replace(
      "'hostname': 'client', 'name': 'client'",
      "'hostname': 'app1', 'name': 'orders'",
    ),
  );
  append(
    host,
    '/etc/systemd/system/orders.service',
    `[Unit]
Description=Order intake
[Service]
User=deploy
SyslogIdentifier=orders
ExecStart=/usr/bin/python3 /opt/shop/orders.py writer pg1
Restart=on-failure
[Install]
WantedBy=multi-user.target
`,
  );
  onDisk(host, 'systemctl enable orders');
}
