// MariaDB Galera on three crowded machines that keep Berlin's time, by Debian's unit. The logs are what `journalctl` prints on each.

import { addCrowded, badSetting, healthyRuns, PACKAGES, startBustle } from '../crowded-machines.mjs';
import { cutOff } from '../faults.mjs';
import {
  append,
  attempt,
  boot,
  inside,
  journal,
  onBastion,
  onDisk,
  operate,
  override,
  powerLoss,
  signalled,
  unhurried,
} from '../machines.mjs';

const HOSTS = ['sql1', 'sql2', 'sql3'];
const UNIT = 'mariadb';
const CONF = '/etc/mysql/mariadb.conf.d/99-site.cnf';
const SCHEMA = `create database shop; create table shop.orders (id int auto_increment primary key, item text);
create user shop identified by 'shop'; grant all on shop.* to shop;`;

export const system = {
  name: 'mariadb-systemd',
  packages: [...PACKAGES, 'mariadb-server', 'galera-4', 'rsync'],
  version: ['mariadbd', '--version'],
  logFormat: "journalctl (short, local time) of whole machines, with MariaDB's text",
  timezone: 'Europe/Berlin',
  async prepare(lab) {
    await addCrowded(lab, HOSTS, ['fail2ban', 'snmpd', 'sysstat'], (host, save) =>
      save(`${host.name}.log`, journal(host, 'short')),
    );
    for (const host of lab.hosts()) {
      host.timezone = system.timezone;
      onDisk(host, `ln -sf /usr/share/zoneinfo/${host.timezone} /etc/localtime`);
      // A machine under systemd-nspawn has no CAP_IPC_LOCK to give.
      override(host, UNIT, 'AmbientCapabilities=');
      append(
        host,
        CONF,
        `[mysqld]
bind_address = 0.0.0.0
binlog_format = ROW
innodb_buffer_pool_size = 32M
innodb_log_file_size = 16M
innodb_use_native_aio = 0
wsrep_on = ON
wsrep_provider = /usr/lib/galera/libgalera_smm.so
wsrep_provider_options = gcache.size=16M
wsrep_cluster_name = shop
wsrep_cluster_address = gcomm://${HOSTS.join(',')}
wsrep_node_address = ${host.ip}
`,
      );
      lab.node(host.name, host);
    }
  },
  async startHost(lab, host) {
    await boot(lab, host);
    const isFirst = host.name === HOSTS[0];
    await operate(
      lab,
      host,
      `systemctl enable ${UNIT}`,
      isFirst ? 'galera_new_cluster' : `systemctl start ${UNIT}`,
    );
    if (isFirst) inside(host, 'mariadb', SCHEMA);
  },
  ready: (lab) => lab.until('all nodes synced', () => isWhole(lab), 60),
  load(lab) {
    startBustle(lab);
    const client = `mariadb --no-defaults -h $(shuf -n1 -e ${HOSTS.join(' ')}) -ushop -pshop shop`;
    onBastion(
      lab,
      `for i in $(seq 600); do timeout 3 ${client} -e 'insert into orders (item) values (uuid())'; sleep 0.5; done`,
    );
  },
  scenarios: unhurried({
    ...healthyRuns(UNIT, ['sql3', 'sql2'], isWhole),
    'killed-and-restarted': signalled('sql2', UNIT, 'KILL', {
      fault: 'kill -9 to mariadbd on {culprits}; systemd starts it again after 5 s',
      seconds: 5,
      after: 40,
      heal: () => {},
    }),
    'process-pause': signalled('sql1', UNIT, 'STOP', {
      fault: 'SIGSTOP to mariadbd on {culprits}, later SIGCONT',
    }),
    'isolate-node': cutOff('sql3'),
    'power-loss': powerLoss('sql1'),
    'bad-setting': badSetting('sql2', UNIT, CONF, 'innodb_bufer_pool_size = 64M', {
      pattern: 'crash-loop',
      also: ['node-crash'],
      notes: 'Each start joins the cluster, meets the setting and aborts; systemd tries again after 5 s.',
      after: 35,
    }),
    'killed-for-good': signalled('sql3', UNIT, 'KILL', {
      fault: 'kill -9 to mariadbd on {culprits}, whose unit has Restart=no; later started by the operator',
      setUp: (lab) => {
        for (const host of lab.hosts()) override(host, UNIT, 'Restart=no');
      },
    }),
  }),
};

function isWhole(lab) {
  const ask = `mariadb -Ne "show status like 'wsrep_local_state_comment'"`;
  return lab.hosts().every((host) => attempt(host, ask)?.endsWith('Synced'));
}
