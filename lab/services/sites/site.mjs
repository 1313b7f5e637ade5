// What the systems `rails`, `django` and `php-fpm` share: nginx on www before app1 and app2, visitors, PostgreSQL.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { planned, smallDisk } from '../../faults.mjs';
import { pidsOn, run, writeFile } from '../../network.mjs';

export const APPS = ['app1', 'app2'];
export const TIMES = { before: 30, seconds: 35, after: 22 };
export const PASSWORD = 'of-this-year';
export const POSTGRES_PID = '/srv/disk/data/postmaster.pid';
const BIN = '/usr/lib/postgresql/15/bin';
const DATA = '/srv/disk/data';
const POSTGRES = `listen_addresses = '*'
log_line_prefix = '%m [%p] %q%u@%d '
log_timezone = 'UTC'
shared_buffers = 32MB
unix_socket_directories = '/srv'
`;

const here = (file) => fileURLToPath(new URL(file, import.meta.url));

/** Puts a file of this folder into `/srv/app` of a host. */
export const install = (host, file, as = file) => writeFile(host, `/srv/app/${as}`, readFileSync(here(file)));

/** Hosts in the order of their start; each node's logs are a folder, with what it writes to `/srv/log`. */
export async function addSite(lab, names) {
  await lab.addHosts([...names, 'www'], { own: ['/srv'], reaps: true });
  for (const host of lab.hosts()) {
    run(host, ['install', '-d', '-m', '777', '/srv/log']);
    lab.node(host.name, host, host.name);
    lab.collect(host, '/srv/log', host.name);
  }
  await lab.addHosts(['visitors']);
  lab.shareNames();
  const visitors = lab.host('visitors');
  for (let i = 201; i <= 212; i += 1)
    run(visitors, ['ip', 'address', 'add', `${visitors.ip.replace(/\d+$/, i)}/24`, 'dev', 'eth0']);
}

/** Starts nginx before the applications' `port`; `location` says how it passes a request on. */
export function startNginx(lab, host, port, location) {
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'];
  const text = `daemon off;
user www-data;
pid /srv/nginx.pid;
error_log /srv/log/error.log;
events {}
http {
  access_log /srv/log/access.log;
  ${temporary.map((kind) => `${kind}_temp_path /srv/${kind};`).join('\n  ')}
  upstream app { ${APPS.map((name) => `server ${name}:${port};`).join(' ')} }
  server {
    listen 80;
    server_name www;
    root /srv/app;
    location = /favicon.ico { }
    location / { ${location} }
  }
}
`;
  writeFile(host, '/srv/nginx.conf', text);
  lab.start(host, ['setsid', 'nginx', '-e', '/srv/log/error.log', '-c', '/srv/nginx.conf'], { log: null });
}

export const proxy = (readSeconds) => `proxy_pass http://app;
      proxy_set_header Host $host;
      proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;
      proxy_connect_timeout 5s;
      proxy_read_timeout ${readSeconds}s;`;

export const listening = (lab, host, port) =>
  lab.until(`${host.name} listens`, () => lab.ask(host, ['ss', '-Hltn', `sport = :${port}`]), 90);

/** One request of a visitor; undefined when it fails. */
export const visit = (lab, path, method = 'GET') =>
  lab.ask(lab.host('visitors'), ['curl', '-sfm', '10', '-X', method, `http://www${path}`]);

export function startVisitors(lab, perSecond, pages, ...agent) {
  const words = [here('visitors.mjs'), String(perSecond), JSON.stringify(pages), ...agent];
  lab.start(lab.host('visitors'), [process.execPath, ...words], { log: null });
}

/** No fault; two requests for `path` meet a bug of the application, as some do every day. */
export const steady = (path) =>
  planned(
    'the usual visitors, pages that do not exist, two requests that meet an old bug',
    async (lab) => {
      visit(lab, path);
      await lab.sleep(37);
      visit(lab, path);
    },
    TIMES,
  );

/** A signal to the process alone whose id is in `pidFile`. */
export const signalMain = (host, name, pidFile) =>
  run(host, ['sh', '-c', `kill -${name} $(head -1 ${pidFile})`]);

export const ended = (lab, host) =>
  lab.until(`the end of ${host.name}`, () => pidsOn(host, ' ').length === 0, 60);

/** SIGKILL to the main process alone, as from the kernel when memory is short. */
export const killMain = (pick, what, pidFile) => ({
  fault: `kill -9 of ${what} alone on {culprits}, later started again`,
  pattern: 'node-crash',
  pick,
  ...TIMES,
  seconds: 28,
  inject: (_lab, [host]) => signalMain(host, 'KILL', pidFile),
  heal: (lab, [host]) => lab.startHost(host),
});

export function preparePostgres(host, settings = '') {
  smallDisk(host, '/srv/disk', '120m');
  run(host, [`${BIN}/initdb`, '-D', DATA, '-A', 'trust', '-N', '-E', 'UTF8'], {
    user: 'postgres',
    seconds: 90,
  });
  const allow = `echo 'host all all samenet scram-sha-256' >> ${DATA}/pg_hba.conf`;
  run(host, ['sh', '-c', `cat >> ${DATA}/postgresql.conf && ${allow}`], { input: POSTGRES + settings });
}

/** At its first start it gets a user and a database, both called `name`, with the `tables`. */
export async function startPostgres(lab, host, name, tables) {
  lab.start(host, [`${BIN}/postgres`, '-D', DATA], { user: 'postgres', log: 'db/postgresql.log' });
  await lab.until('PostgreSQL has started', () => lab.ask(host, ['grep', 'ready', POSTGRES_PID]));
  if (host.hasTables) return;
  host.hasTables = true;
  const create = `create user ${name} password '${PASSWORD}'; create database ${name} owner ${name};`;
  sql(lab, 'postgres', `${create}\n\\c ${name} ${name}\n${tables}`);
}

export const psql = (database) => [`${BIN}/psql`, '-h', '/srv', '-v', 'ON_ERROR_STOP=1', database];

export const sql = (lab, database, input) => run(lab.host('db'), psql(database), { user: 'postgres', input });
