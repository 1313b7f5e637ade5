// Squid: the proxies of two schools, siblings by ICP, behind two parents that ask for a password; a web site.
import {
  crash,
  cutOff,
  cutPair,
  fillDisk,
  flap,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { run, writeFile } from '../network.mjs';

const PARENTS = ['parent1', 'parent2'];
const SCHOOLS = ['school1', 'school2'];
const PROXIES = [...PARENTS, ...SCHOOLS];
const CACHE = '/srv/cache';
const PASSWORD = 'chalk';
const ICP_ONLY = 'no-digest no-netdb-exchange';
const LONG = { seconds: 35, after: 25 };
const PAGES = 'mkdir /srv/www; for i in $(seq 0 399); do seq $i 3000 > /srv/www/$i.txt; done';

export const system = {
  name: 'squid',
  packages: ['squid', 'busybox', 'curl', 'procps'],
  version: ['squid', '--version'],
  logFormat: 'cache.log: "YYYY/MM/DD HH:MM:SS| message"; access.log: the native format, times in seconds',
  async prepare(lab) {
    await lab.addHosts(['www', ...PROXIES], { own: ['/srv', '/etc/squid', '/dev/shm'], reaps: true });
    lab.shareNames();
    run(lab.host('www'), ['sh', '-c', PAGES]);
    for (const host of PROXIES.map((name) => lab.host(name))) {
      lab.node(host.name, host, host.name);
      smallDisk(host, CACHE, '24m');
      configure(host);
      writeFile(host, '/srv/users', `schools:${run(host, ['openssl', 'passwd', '-apr1', PASSWORD])}`);
      run(host, ['sh', '-c', 'mkdir /srv/log && squid -N -z && rm /srv/log/*'], { user: 'proxy' });
      lab.collect(host, '/srv/log', host.name);
    }
  },
  async startHost(lab, host) {
    if (host.name === 'www') lab.start(host, ['busybox', 'httpd', '-f', '-h', '/srv/www'], { log: null });
    else lab.start(host, ['squid', '--foreground'], { user: lab.scenario.user, log: null });
    await lab.sleep(2);
  },
  ready: (lab) => lab.sleep(3),
  load(lab) {
    for (const name of SCHOOLS) {
      const fetch = `curl -s -m 12 --noproxy '' -x ${name}:3128 http://www/$((RANDOM % 400)).txt`;
      const loop = `for i in $(seq 1 600); do ${fetch} & sleep 0.6; done`;
      lab.start(lab.host('www'), ['bash', '-c', loop], { log: null });
    }
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(PROXIES, { stop }),
    'healthy-reconfigure': planned(
      'each proxy given more memory for its cache, and reloaded',
      async (lab) => {
        for (const name of PROXIES) {
          reload(lab.host(name), { memory: 32 });
          await lab.sleep(8);
        }
      },
    ),
    isolate: cutOff('parent2', LONG),
    crash: crash('parent1', LONG),
    pause: pause('school2', LONG),
    'cut-pair': cutPair('school1', 'parent1', {
      also: ['network-partition'],
      culpritsAccepted: ['school1', 'parent1'],
      ...LONG,
    }),
    flapping: flap('parent1', { times: 4, downSeconds: 10, upSeconds: 10 }),
    // The proxy does not survive it, and is not started again.
    'disk-full': fillDisk('parent2', CACHE, LONG),
    'too-many-files': {
      fault: '{culprits} may open no more than 12 files, later as many as before',
      pattern: 'connection-exhaustion',
      pick: 'parent1',
      // The limits of a process that began as root and changed its user cannot be set from outside.
      user: 'proxy',
      notes: 'The limit ends early, with the worker: its master starts a new one without it.',
      ...LONG,
      inject: (_lab, [host]) => limitFiles(host, 12),
      heal: (_lab, [host]) => limitFiles(host, 1024),
    },
    'wrong-password': {
      fault: '{culprits} reloaded with a password that its parents do not take, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'school1',
      ...LONG,
      inject: (_lab, [host]) => reload(host, { password: 'slate' }),
      heal: (_lab, [host]) => reload(host),
    },
  },
};

const limitFiles = (host, most) =>
  run(host, ['sh', '-c', `prlimit --pid $(pgrep -f 'kid squi[d]') --nofile=${most}:`], { user: 'proxy' });

async function stop(lab, host) {
  run(host, ['squid', '-k', 'shutdown']);
  await lab.until(`the end of ${host.name}`, () => !lab.ask(host, ['pgrep', '-a', 'squid']));
}

function reload(host, changes) {
  configure(host, changes);
  run(host, ['squid', '-k', 'reconfigure']);
}

function configure(host, { memory = 16, password = PASSWORD } = {}) {
  const parent = `auth_param basic program /usr/lib/squid/basic_ncsa_auth /srv/users
acl schools proxy_auth REQUIRED
http_access allow schools`;
  const school = `${PARENTS.map((name) => `cache_peer ${name} parent 3128 3130 ${ICP_ONLY} login=schools:${password}`).join('\n')}
cache_peer ${SCHOOLS.find((name) => name !== host.name)} sibling 3128 3130 ${ICP_ONLY} proxy-only
never_direct allow all
http_access allow all`;
  const settings = `visible_hostname ${host.name}
http_port ${host.ip}:3128
icp_port 3130
icp_access allow all
log_icp_queries off
pinger_enable off
pid_filename /srv/squid.pid
cache_log /srv/log/cache.log
access_log daemon:/srv/log/access.log
cache_dir ufs ${CACHE} 16 4 4
refresh_pattern . 60 20% 4320
max_filedescriptors 1024
peer_connect_timeout 3 seconds
read_timeout 8 seconds
dead_peer_timeout 5 seconds
shutdown_lifetime 2 seconds
${PARENTS.includes(host.name) ? parent : school}
cache_mem ${memory} MB
`;
  writeFile(host, '/etc/squid/squid.conf', settings);
}
