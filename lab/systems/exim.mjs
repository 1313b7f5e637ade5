// Exim: two relays that deliver to two mailbox hosts, over TLS and with a password; an office that sends through both.
import { certify, TLS } from '../certificates.mjs';
import { crash, cutOff, cutPair, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';

const RELAYS = ['relay1', 'relay2'];
const BOXES = ['mbox1', 'mbox2'];
const SERVERS = [...BOXES, ...RELAYS];
const SPOOL = '/var/spool/exim4';
const PASSWORD = 'stamp';
const LONG = { seconds: 35, after: 22 };

export const system = {
  name: 'exim',
  packages: ['exim4-daemon-light', 'curl'],
  version: ['exim4', '-bV'],
  logFormat: 'mainlog, rejectlog, paniclog: "YYYY-MM-DD HH:MM:SS [message id] message"',
  async prepare(lab) {
    await lab.addHosts([...SERVERS, 'office'], {
      own: ['/srv', '/run', '/etc/exim4', '/var/log/exim4'],
      reaps: true,
    });
    lab.shareNames();
    certify(lab);
    for (const host of SERVERS.map(lab.host)) {
      lab.node(host.name, host, host.name);
      lab.collect(host, '/var/log/exim4', host.name);
      smallDisk(host, SPOOL, '24m');
      run(host, ['install', '-d', '-o', 'Debian-exim', '/run/exim4']);
      configure(host);
    }
    writeFile(lab.host('office'), '/srv/letter', `Subject: Minutes\r\n\r\n${'As agreed.\r\n'.repeat(200)}`);
  },
  startHost(lab, host) {
    if (SERVERS.includes(host.name)) lab.start(host, ['/usr/sbin/exim4', '-bdf', '-q10s'], { log: null });
  },
  ready: (lab) => lab.sleep(2),
  load: (lab) => send(lab, 200, 1.5),
  scenarios: {
    'healthy-rolling-restart': restartEach(SERVERS, { stop: stopBy('SIGTERM', '-bdf') }),
    'healthy-newsletter': planned('all servers reloaded, then a newsletter sent', async (lab) => {
      for (const host of SERVERS.map(lab.host)) reload(host);
      await lab.sleep(3);
      send(lab, 40, 0.4);
      await lab.sleep(15);
    }),
    isolate: cutOff('mbox2', LONG),
    crash: crash('mbox1', LONG),
    pause: pause('mbox2', LONG),
    'cut-pair': cutPair('relay2', 'mbox1', {
      also: ['network-partition'],
      culpritsAccepted: ['relay2', 'mbox1'],
      ...LONG,
    }),
    'disk-full': fillDisk('mbox1', SPOOL, LONG),
    'wrong-password': reloaded('relay1', 'a password that the mailbox hosts do not take', {
      password: 'seal',
    }),
    'expired-certificate': {
      ...reloaded('mbox2', 'an expired certificate', { certificate: TLS.expired }),
      also: ['certificate-rotation'],
    },
    'unknown-name': {
      fault: '{culprits} no longer resolves the names of other hosts; later it does again',
      pattern: 'dns-failure',
      pick: 'relay2',
      ...LONG,
      inject: (_lab, [host]) =>
        writeFile(host, '/etc/hosts', `127.0.0.1 localhost\n${host.ip} ${host.name}\n`),
      heal: (lab) => lab.shareNames(),
    },
  },
};

/** A scenario: a server is reloaded with `changes` that keep it and its peers from trusting each other. */
function reloaded(pick, what, changes) {
  return {
    fault: `{culprits} reloaded with ${what}, later as before`,
    pattern: 'tls-auth-failure',
    pick,
    ...LONG,
    inject: (_lab, [host]) => reload(host, changes),
    heal: (_lab, [host]) => reload(host),
  };
}

function reload(host, changes) {
  configure(host, changes);
  run(host, ['sh', '-c', 'kill -HUP $(cat /run/exim4/exim.pid)']);
}

function send(lab, letters, everySeconds) {
  for (const name of RELAYS) {
    const to = 'user$((RANDOM % 9))@mbox$((i % 2 + 1)).test';
    const mail = `curl -s --noproxy '*' -m 8 smtp://${name}/office --mail-from desk@office.test --mail-rcpt ${to} -T /srv/letter`;
    const loop = `for i in $(seq ${letters}); do ${mail} & sleep ${everySeconds}; done`;
    lab.start(lab.host('office'), ['bash', '-c', loop], { log: null });
  }
}

function configure(host, { password = PASSWORD, certificate = TLS.own } = {}) {
  const relay = `begin routers
to_mailboxes:
  driver = manualroute
  route_list = ${BOXES.map((name) => `${name}.test ${name} byname`).join(' ; ')}
  host_find_failed = defer
  transport = remote_smtp
begin transports
remote_smtp:
  driver = smtp
  connect_timeout = 4s
  command_timeout = 6s
  hosts_try_fastopen =
  hosts_require_tls = *
  hosts_require_auth = *
  tls_verify_hosts = *
  tls_verify_certificates = ${TLS.authority}`;
  const box = `begin routers
local_user:
  driver = accept
  transport = mail_spool
begin transports
mail_spool:
  driver = appendfile
  file = ${SPOOL}/inbox
  user = Debian-exim`;
  const isRelay = RELAYS.includes(host.name);
  const text = `primary_hostname = ${host.name}
keep_environment =
disable_ipv6
tls_certificate = ${certificate}
tls_privatekey = ${TLS.key}
acl_smtp_rcpt = accept ${isRelay ? 'hosts = 10.0.0.0/8' : 'authenticated = *'}
${isRelay ? relay : box}
begin retry
* * F,1h,8s
begin authenticators
plain:
  driver = plaintext
  public_name = PLAIN
  ${isRelay ? `client_send = ^relay^${password}` : `server_condition = \${if eq{$auth3}{${PASSWORD}}}\n  server_set_id = $auth2`}
`;
  writeFile(host, '/etc/exim4/exim4.conf', text);
}
