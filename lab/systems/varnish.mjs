// Varnish: two caches that probe three lighttpd servers; the readers of a newspaper.
import { crash, crashLoop, cutOff, cutPair, flap, limit, pause, planned, restartEach } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';

const SERVERS = ['web1', 'web2', 'web3'];
const CACHES = ['cache1', 'cache2'];
const LONG = { seconds: 30, after: 18 };
const VCL = '/srv/default.vcl';
const DAEMON = `varnishd -F -j none -a :80 -f ${VCL} -s malloc,32m -p thread_pool_min=20 -p default_ttl=3 -p cli_timeout=10`;
const PAGES =
  'mkdir /srv/www; cd /srv/www; echo ok > health; for i in $(seq 0 199); do seq $i 900 > $i.html; done';
const LIGHTTPD = `server.document-root = "/srv/www"
server.modules = ("mod_accesslog")
accesslog.filename = "/srv/log/access.log"
`;

export const system = {
  name: 'varnish',
  packages: ['varnish', 'lighttpd', 'curl'],
  version: ['dpkg-query', '-W', 'varnish'],
  logFormat:
    'varnishd and varnishlog (backend health, fetch errors) as in the journal: "time host program: message"; varnishncsa; lighttpd\'s error and access logs',
  async prepare(lab) {
    await lab.addHosts([...SERVERS, ...CACHES, 'readers'], {
      own: ['/srv', '/var/lib/varnish'],
      reaps: true,
    });
    lab.shareNames();
    for (const name of [...SERVERS, ...CACHES]) lab.node(name, lab.host(name), name);
    for (const host of CACHES.map(lab.host)) configure(host);
    for (const host of SERVERS.map(lab.host)) {
      writeFile(host, '/srv/lighttpd.conf', LIGHTTPD);
      run(host, ['sh', '-c', `mkdir /srv/log; ${PAGES}`]);
      lab.collect(host, '/srv/log', host.name);
    }
  },
  startHost(lab, host) {
    if (SERVERS.includes(host.name))
      lab.start(host, ['lighttpd', '-D', '-f', '/srv/lighttpd.conf'], { log: `${host.name}/error.log` });
    if (!CACHES.includes(host.name)) return;
    journal(lab, host, DAEMON, 'varnishd.log');
    // The readers of the shared log outlive the daemon.
    if (lab.ask(host, ['pgrep', 'varnishncsa'])) return;
    journal(lab, host, 'varnishlog -t off -g raw -i Backend_health,FetchError', 'backends.log');
    lab.start(host, ['varnishncsa', '-t', 'off'], { log: `${host.name}/varnishncsa.log` });
  },
  ready: (lab) =>
    lab.until('both caches answer', () =>
      CACHES.every((name) =>
        lab.ask(lab.host('readers'), ['curl', '-fs', '--noproxy', '*', `${name}/health`]),
      ),
    ),
  load: (lab) => read(lab, 500, 0.6),
  scenarios: {
    'healthy-rolling-restart': restartEach([...SERVERS, ...CACHES], { stop }),
    'healthy-new-edition': planned(
      'a new VCL loaded on both caches, all pages banned, a rush of readers',
      async (lab) => {
        for (const host of CACHES.map(lab.host))
          for (const command of [
            `vcl.load next ${VCL}`,
            'vcl.use next',
            'vcl.discard boot',
            'ban req.url ~ html',
          ])
            run(host, ['varnishadm', command]);
        read(lab, 200, 0.08);
        await lab.sleep(15);
      },
    ),
    isolate: cutOff('web2', LONG),
    crash: crash('web3', LONG),
    pause: pause('web1', LONG),
    'cache-pause': pause('cache2', LONG),
    'cut-pair': cutPair('cache1', 'web3', {
      also: ['network-partition'],
      culpritsAccepted: ['cache1', 'web3'],
      ...LONG,
    }),
    flapping: flap('web1', { times: 4, downSeconds: 9, upSeconds: 9 }),
    'crash-loop': crashLoop('cache1', {
      match: 'varnishd -F',
      everySeconds: 5,
      spoil: (_lab, host) => run(host, ['sed', '-i', 's/backend_hint/backend_hnt/', VCL]),
      mend: (_lab, host) => configure(host),
    }),
    'too-many-files': {
      fault: 'varnishd on {culprits} may open no more than 12 files, later enough',
      pattern: 'connection-exhaustion',
      pick: 'cache2',
      ...LONG,
      inject: (_lab, [host]) => limit(host, 'nofile', '12:', 'varnishd -F'),
      heal: (_lab, [host]) => limit(host, 'nofile', '4096:', 'varnishd -F'),
    },
  },
};

/** The signal goes to Varnish's manager alone, as from its unit: it ends its child. */
async function stop(lab, host) {
  if (SERVERS.includes(host.name)) return terminate(lab, host);
  run(host, ['sh', '-c', 'kill $(pgrep -ox varnishd)']);
  await lab.until(`the end of ${host.name}`, () => !lab.ask(host, ['pgrep', '-x', 'varnishd']));
}

/** Starts a command whose lines get a time and a name, as the journal would give them. */
function journal(lab, host, command, file) {
  const stamp = `printf '%(%FT%T%z)T ${host.name} ${command.split(' ')[0]}: %s\\n' -1 "$line"`;
  const script = `$COMMAND 2>&1 | while read -r line; do [ -z "$line" ] || ${stamp}; done`;
  lab.start(host, ['bash', '-c', `exec 2>/dev/null; ${script}`], {
    log: `${host.name}/${file}`,
    env: { COMMAND: command },
  });
}

function read(lab, pages, everySeconds) {
  for (const name of CACHES) {
    const fetch = `curl -s --noproxy '*' -m 8 ${name}/$((RANDOM % 200)).html`;
    const loop = `for i in $(seq ${pages}); do ${fetch} & sleep ${everySeconds}; done`;
    lab.start(lab.host('readers'), ['bash', '-c', loop], { log: null });
  }
}

function configure(host) {
  const text = `vcl 4.1;
import directors;
probe default { .url = "/health"; .interval = 3s; .timeout = 1s; .window = 3; .threshold = 2; }
${SERVERS.map((name) => `backend ${name} { .host = "${name}"; .connect_timeout = 2s; .first_byte_timeout = 4s; }`).join('\n')}
sub vcl_init {
  new web = directors.round_robin();
  ${SERVERS.map((name) => `web.add_backend(${name});`).join(' ')}
}
sub vcl_recv { set req.backend_hint = web.backend(); }
`;
  writeFile(host, VCL, text);
}
