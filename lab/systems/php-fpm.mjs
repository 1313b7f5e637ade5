// PHP-FPM: a site of recipes on two hosts that nginx asks by FastCGI, a MariaDB server that they ask through PDO.
import { cutOff, fillDisk, pause, planned, smallDisk } from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';
import {
  APPS,
  addSite,
  install,
  killMain,
  listening,
  PASSWORD,
  signalMain,
  startNginx,
  startVisitors,
  steady,
  TIMES,
  visit,
} from '../services/sites/site.mjs';

const PID = '/srv/php-fpm.pid';
const DATABASE = '--defaults-file=/srv/my.cnf';
const MARIADB = `[client]
socket = /srv/mysqld.sock
[mysqld]
datadir = /srv/disk/data
socket = /srv/mysqld.sock
pid-file = /srv/mysqld.pid
tmpdir = /srv
skip-name-resolve
innodb_log_file_size = 16M
innodb_lock_wait_timeout = 10
`;
const SCHEMA = `create database recipes; use recipes;
create user recipes identified by '${PASSWORD}';
grant all on recipes.* to recipes;
create table recipes (id serial, title text, comments int default 0);
create table comments (id serial, recipe_id int, body text);
insert into recipes (title) select concat('Soup ', seq) from seq_1_to_39;
`;
const FASTCGI = `include /etc/nginx/fastcgi_params;
      fastcgi_param SCRIPT_FILENAME $document_root/index.php;
      fastcgi_param SCRIPT_NAME /index.php;
      fastcgi_connect_timeout 5s;
      fastcgi_read_timeout 20s;
      fastcgi_pass app;`;
const PAGES = {
  'GET /': 10,
  'GET /recipes/#': 18,
  'POST /recipes/#/comments': 10,
  'GET /favicon.ico': 1,
  'GET /xmlrpc.php': 1,
};

export const system = {
  name: 'php-fpm',
  packages: ['php8.2-fpm', 'php8.2-mysql', 'nginx', 'mariadb-server', 'mariadb-client', 'curl'],
  version: ['php-fpm8.2', '--version'],
  logFormat:
    'PHP-FPM: "[DD-Mon-YYYY HH:MM:SS] LEVEL: message" and its slowlog; PHP: "[DD-Mon-YYYY HH:MM:SS UTC] PHP Kind: message", stack traces; nginx access and error logs; MariaDB: "YYYY-MM-DD HH:MM:SS thread [Level] message"',
  async prepare(lab) {
    await addSite(lab, ['db', ...APPS]);
    const db = lab.host('db');
    smallDisk(db, '/srv/disk', '150m');
    writeFile(db, '/srv/my.cnf', MARIADB);
    run(db, ['mariadb-install-db', DATABASE, '--skip-test-db'], { user: 'mysql', seconds: 90 });
    for (const host of APPS.map(lab.host)) {
      install(host, 'recipes.php', 'index.php');
      configure(host);
    }
  },
  async startHost(lab, host) {
    if (host.name === 'www') startNginx(lab, host, 9000, FASTCGI);
    if (host.name === 'db') {
      lab.start(host, ['mariadbd', DATABASE], { user: 'mysql', log: 'db/error.log' });
      await lab.until('the database', () => lab.ask(host, mariadb('select 1')));
    }
    if (!APPS.includes(host.name)) return;
    lab.start(host, ['setsid', 'php-fpm8.2', '--nodaemonize', '--fpm-config', '/srv/php-fpm.conf'], {
      log: null,
    });
    await listening(lab, host, 9000);
  },
  ready(lab) {
    sql(lab, SCHEMA);
    return lab.until('the site', () => visit(lab, '/'));
  },
  load: (lab) => startVisitors(lab, 3, PAGES),
  scenarios: {
    'healthy-reload': planned(
      'PHP-FPM reloaded on app1, then on app2, then nginx',
      async (lab) => {
        for (const host of APPS.map(lab.host)) {
          release(host, '');
          await lab.sleep(12);
        }
        signalMain(lab.host('www'), 'HUP', '/srv/nginx.pid');
      },
      { before: 30 },
    ),
    'healthy-steady': steady('/recipes/5?servings=0'),
    'database-killed': killMain('db', 'mariadbd', '/srv/mysqld.pid'),
    'database-pause': pause('db', { ...TIMES, seconds: 42 }),
    'app-cut-off': cutOff('app1', TIMES),
    'max-children': {
      fault:
        'a crawler asks for pages that take 6 s each: all children of {culprits} are busy (pm.max_children)',
      pattern: 'connection-exhaustion',
      also: ['latency-spike', 'limit-reached'],
      pick: APPS,
      ...TIMES,
      seconds: 45,
      after: 40,
      inject: (lab) => startVisitors(lab, 3, { 'GET /recipes/#/print': 1 }, 'Scrapy/2.11.2'),
      heal: (lab) => signal(lab.host('visitors'), 'SIGTERM', 'Scrapy'),
    },
    'rows-locked': {
      fault: 'a long transaction on {culprits} keeps all rows of the recipes locked',
      pattern: 'latency-spike',
      pick: 'db',
      ...TIMES,
      seconds: 40,
      inject: (lab, [host]) => {
        const change = 'use recipes; begin; update recipes set title = upper(title); do sleep(40); commit';
        lab.start(host, mariadb(change), { log: null });
      },
      heal: () => {},
    },
    'password-changed': {
      fault: "the site's password changed on the database and on app1, but on {culprits} only later",
      pattern: 'tls-auth-failure',
      pick: 'app2',
      ...TIMES,
      inject: (lab) => {
        sql(lab, "alter user recipes identified by 'of-next-year'");
        release(lab.host('app1'), '', 'of-next-year');
      },
      heal: (_lab, [host]) => release(host, '', 'of-next-year'),
    },
    'memory-limit': {
      fault:
        "a release on {culprits} needs more than PHP's memory_limit for a recipe's page, later taken back",
      pattern: 'memory-exhaustion',
      pick: 'app1',
      ...TIMES,
      inject: (_lab, [host]) => release(host, 'related'),
      heal: (_lab, [host]) => release(host, ''),
    },
    'disk-full': {
      ...fillDisk('db', '/srv/disk', { ...TIMES, seconds: 40 }),
      fault: '/srv/disk of {culprits} filled until MariaDB aborts; later freed, and MariaDB started again',
      also: ['node-crash'],
      heal: (lab, [host]) => {
        run(host, ['rm', '/srv/disk/ballast']);
        if (pidsOn(host, 'mariadbd').length > 0) throw new Error('MariaDB has not aborted');
        return lab.startHost(host);
      },
    },
  },
};

const mariadb = (statements) => ['mariadb', DATABASE, '-e', statements];

const sql = (lab, statements) => run(lab.host('db'), mariadb(statements));

/** Other settings, and the reload that Debian's unit does. */
function release(host, name, password) {
  configure(host, name, password);
  signalMain(host, 'USR2', PID);
}

/** The pool is Debian's, with a slowlog and a limit to a request's time. */
function configure(host, name = '', password = PASSWORD) {
  const text = `[global]
pid = ${PID}
error_log = /srv/log/php8.2-fpm.log
[www]
user = www-data
group = www-data
listen = 0.0.0.0:9000
pm = dynamic
pm.max_children = 5
pm.start_servers = 2
pm.min_spare_servers = 1
pm.max_spare_servers = 3
slowlog = /srv/log/www.slow.log
request_slowlog_timeout = 5s
request_terminate_timeout = 30s
php_admin_value[error_log] = /srv/log/php-error.log
env[DATABASE_PASSWORD] = ${password}
env[RELEASE] = ${name || 'usual'}
`;
  writeFile(host, '/srv/php-fpm.conf', text);
}
