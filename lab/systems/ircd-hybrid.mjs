// ircd-hybrid: a hub and three servers linked to it, the harbours of a sailing club that talk in one channel.
import { misconfigured } from '../changes.mjs';
import { crash, crashLoop, cutOff, cutPair, flap, pause, planned, restartEach } from '../faults.mjs';
import { mountFile, run, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';

const LEAVES = ['irc1', 'irc2', 'irc3'];
const SERVERS = ['trunk', ...LEAVES];
const match = 'ircd-hybrid';
const SETTINGS = '/srv/ircd.conf';
const LOGS = '/var/log/ircd';
const TIMES = { match, seconds: 40, after: 25 };
const stop = stopBy('SIGTERM', match);

export const system = {
  name: 'ircd-hybrid',
  packages: ['ircd-hybrid', 'dnsmasq-base'],
  version: ['dpkg-query', '-W', 'ircd-hybrid'],
  logFormat: `ircd-hybrid's log files (main, users, debug): "[ISO-time] message", and what a start prints`,
  async prepare(lab) {
    await lab.addHosts([...SERVERS, 'harbours'], {
      own: ['/srv', LOGS, '/var/lib/ircd-hybrid'],
      reaps: true,
    });
    lab.shareNames();
    for (const host of SERVERS.map(lab.host)) {
      lab.node(host.name, host, host.name);
      lab.collect(host, LOGS, host.name);
      configure(lab, host);
      // The server has a resolver of its own, which asks for the name of each caller and does not read /etc/hosts.
      mountFile(host, '/etc/resolv.conf', 'nameserver 127.0.0.1\n');
      lab.start(host, 'dnsmasq --no-daemon --conf-file= --no-resolv --local=/#/'.split(' '), { log: null });
    }
  },
  startHost(lab, host) {
    if (host.name === 'harbours') return;
    const argv = [match, '-configfile', SETTINGS, '-pidfile', '/srv/ircd.pid'];
    lab.start(host, argv, { user: 'irc', log: `${host.name}/printed.log` });
    return lab.sleep(1);
  },
  ready: (lab) =>
    lab.until(
      'the hub counts four servers',
      () =>
        lab.ask(lab.host('harbours'), ['bash', '-c', visit('trunk', 'warden', 1)])?.includes('on 4 servers'),
      80,
    ),
  load(lab) {
    for (const name of LEAVES) {
      const script = `for n in $(seq 60); do (${visit(name, `boat${name.at(-1)}_$n`, 6)}); sleep 3; done`;
      lab.start(lab.host('harbours'), ['bash', '-c', script], { log: null });
    }
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(['irc2', 'trunk', 'irc1'], { stop, settleSeconds: 18 }),
    'healthy-steady': planned('nothing but the usual load', () => {}, { seconds: 20 }),
    crash: crash('trunk', { ...TIMES, seconds: 30 }),
    pause: pause('irc3', TIMES),
    isolate: cutOff('irc2', TIMES),
    'cut-pair': cutPair('irc1', 'trunk', {
      also: ['network-partition'],
      culpritsAccepted: ['irc1', 'trunk'],
      ...TIMES,
    }),
    flapping: flap('irc3', { times: 3, downSeconds: 30, upSeconds: 22 }),
    'crash-loop': crashLoop('irc2', {
      match,
      after: 25,
      spoil: (_lab, host) => run(host, ['chmod', '600', SETTINGS]),
      mend: (_lab, host) => run(host, ['chmod', '644', SETTINGS]),
    }),
    'wrong-password': misconfigured(
      'irc1',
      {
        what: 'a link password that the hub does not take',
        make: (lab, host) => configure(lab, host, 'leeward'),
        undo: configure,
      },
      { pattern: 'tls-auth-failure', stop, ...TIMES },
    ),
  },
};

/** A client signs on, says something, listens for some `seconds` and leaves. */
const visit = (server, nick, seconds) => `exec 3<>/dev/tcp/${server}/6667 || exit
  printf 'NICK %s\\r\\nUSER sailor 0 * :Sailor\\r\\n' ${nick} >&3; sleep 1
  printf 'JOIN #regatta\\r\\nPRIVMSG #regatta :ahoy\\r\\n' >&3; sleep ${seconds}
  printf 'QUIT\\r\\n' >&3; timeout 4 cat <&3`;

/** The leaves call the hub, which only waits for them. */
function configure(lab, host, password = 'windward') {
  const isHub = host.name === 'trunk';
  const links = (isHub ? LEAVES : ['trunk']).map(
    (name) => `connect {
  name = "${name}.sailing.example"; host = "${lab.host(name).ip}"; port = 6667; timeout = 10 seconds;
  send_password = "${password}"; accept_password = "${password}"; encrypted = no; class = "server";
  ${isHub ? '' : 'hub_mask = "*"; flags = autoconn;'}
};`,
  );
  const text = `serverinfo {
  name = "${host.name}.sailing.example"; sid = "${SERVERS.indexOf(host.name)}SC"; description = "Sailing club";
  network_name = "sailing"; network_description = "Sailing club"; hub = ${isHub ? 'yes' : 'no'};
  default_max_clients = 512; max_nick_length = 15;
};
admin { name = "Warden"; description = "Sailing club"; email = "<warden@sailing.example>"; };
class {
  name = "users"; ping_time = 90 seconds; number_per_ip_local = 50; number_per_ip_global = 100;
  max_number = 100; sendq = 100 kbytes;
};
class { name = "server"; ping_time = 12 seconds; connectfreq = 10 seconds; max_number = 4; sendq = 2 megabytes; };
listen { port = 6667; };
auth { user = "*@*"; class = "users"; };
${links.join('\n')}
general { disable_auth = yes; throttle_time = 0 seconds; ts_warn_delta = 3 seconds; ts_max_delta = 15 seconds; };
modules { path = "/usr/lib/ircd-hybrid/modules"; path = "/usr/lib/ircd-hybrid/modules/autoload"; };
log {
  use_logging = yes;
  file { type = user; name = "${LOGS}/ircd-hybrid-user.log"; size = 50 megabytes; };
  file { type = debug; name = "${LOGS}/ircd-hybrid-debug.log"; size = 50 megabytes; };
};
`;
  writeFile(host, SETTINGS, text);
}
