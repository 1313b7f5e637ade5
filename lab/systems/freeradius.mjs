// FreeRADIUS: two proxies before two home servers, a campus's access points that ask for logins and account them.
import { crash, crashLoop, cutOff, cutPair, flap, limit, pause, restartEach } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { maintenance, terminate } from '../operations.mjs';

const HOMES = ['idp1', 'idp2'];
const PROXIES = ['radius1', 'radius2'];
const SETTINGS = '/srv/radiusd.conf';
const SECRET = 'quadrangle';
const LONG = { seconds: 40, after: 25 };

export const system = {
  name: 'freeradius',
  packages: ['freeradius', 'freeradius-utils'],
  version: ['dpkg-query', '-W', 'freeradius'],
  logFormat: 'FreeRADIUS: "Day Mon DD HH:MM:SS YYYY : Level: message"',
  async prepare(lab) {
    await lab.addHosts([...HOMES, ...PROXIES, 'wifi'], { own: ['/srv'] });
    lab.shareNames();
    for (const host of [...HOMES, ...PROXIES].map((name) => lab.host(name))) {
      lab.node(host.name, host);
      lab.collect(host, '/srv/radius.log', `${host.name}.log`);
      run(host, ['chmod', '755', '/srv']);
      configure(host);
    }
  },
  async startHost(lab, host) {
    if (host.name === 'wifi') return;
    lab.start(host, ['freeradius', '-f', '-d', '/srv', '-l', '/srv/radius.log'], { log: null });
    await lab.sleep(1);
  },
  load(lab) {
    const requests = { auth: 'User-Password=term', acct: 'Acct-Status-Type=Start,Acct-Session-Id=$i' };
    for (const name of PROXIES)
      for (const [kind, more] of Object.entries(requests)) {
        const ask = `echo User-Name=student$i,Message-Authenticator=0,${more} | radclient -r 2 -t 3 ${name} ${kind} ${SECRET}`;
        lab.start(lab.host('wifi'), ['sh', '-c', `for i in $(seq 300); do ${ask} & sleep 1; done`], {
          log: null,
        });
      }
  },
  scenarios: {
    'healthy-rolling-restart': restartEach([...HOMES, ...PROXIES], { stop: terminate, settleSeconds: 12 }),
    'healthy-maintenance': maintenance('idp2', { after: 25 }),
    isolate: cutOff('idp1', LONG),
    crash: crash('idp2', LONG),
    pause: pause('idp1', LONG),
    'cut-pair': cutPair('radius1', 'idp2', {
      also: ['network-partition'],
      culpritsAccepted: ['radius1', 'idp2'],
      ...LONG,
    }),
    flapping: flap('idp2', { times: 3, downSeconds: 16, upSeconds: 22 }),
    'wrong-secret': {
      fault: '{culprits} restarted with a secret that the home servers do not share, later with theirs',
      pattern: 'tls-auth-failure',
      pick: 'radius2',
      ...LONG,
      inject: (lab, [host]) => restartWith(lab, host, 'cloister'),
      heal: (lab, [host]) => restartWith(lab, host, SECRET),
    },
    'open-files': {
      fault: '{culprits} may open no more files, later as many as before',
      pattern: 'connection-exhaustion',
      pick: 'idp1',
      ...LONG,
      inject: (_lab, [host]) => limit(host, 'nofile', '4:', 'freeradius'),
      heal: (_lab, [host]) => limit(host, 'nofile', '1024:', 'freeradius'),
    },
    'crash-loop': crashLoop('idp2', {
      everySeconds: 6,
      after: 25,
      spoil: (_lab, host) => run(host, ['sed', '-i', 's/^detail$/details/', SETTINGS]),
      mend: (_lab, host) => configure(host),
    }),
  },
};

async function restartWith(lab, host, secret) {
  await terminate(lab, host);
  configure(host, secret);
  await lab.startHost(host);
}

const HOME = `authorize {\nupdate control {\n&Cleartext-Password := "term"\n}\npap\n}
authenticate {\nAuth-Type PAP {\npap\n}\n}
accounting {\ndetail\n}`;
const FORWARD = 'update control {\n&Proxy-To-Realm := "campus"\n}';
const PROXY = `authorize {\n${FORWARD}\n}\npreacct {\n${FORWARD}\n}`;

function configure(host, secret = SECRET) {
  const isHome = HOMES.includes(host.name);
  const homes = HOMES.map(
    (name) => `home_server ${name} {
type = auth+acct\nipaddr = ${name}\nport = 1812\nsecret = ${secret}\nrequire_message_authenticator = yes
response_window = 5\nzombie_period = 10\nstatus_check = status-server\ncheck_interval = 6\nnum_answers_to_alive = 3
}`,
  );
  const realm = `${homes.join('\n')}
home_server_pool homes {\ntype = load-balance\n${HOMES.map((name) => `home_server = ${name}`).join('\n')}\n}
realm campus {\npool = homes\nnostrip\n}`;
  writeFile(
    host,
    SETTINGS,
    `prefix = /usr\nlocalstatedir = /srv\nlogdir = /srv\nrun_dir = /srv\nlibdir = /usr/lib/freeradius
proxy_requests = ${isHome ? 'no' : 'yes'}
security {\nstatus_server = yes\n}
thread pool {\nstart_servers = 3\nmin_spare_servers = 1\n}
client campus {\nipaddr = ${host.ip.replace(/\d+$/, '0/24')}\nsecret = ${SECRET}\nrequire_message_authenticator = yes\n}
modules {\npap {\n}\ndetail {\nfilename = /srv/detail\n}\n}
${isHome ? '' : realm}
server default {
listen {\ntype = auth\nipaddr = *\nport = 1812\n}
listen {\ntype = acct\nipaddr = *\nport = 1813\n}
${isHome ? HOME : PROXY}
}
`,
  );
}
