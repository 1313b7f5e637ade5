// OpenSMTPD: two relays that deliver to two mailbox hosts; a ferry line that mails tickets.
// Without TLS: Debian 12's build cannot finish a handshake with OpenSSL 3.
import { runErrands } from '../errands.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';
import { intoSyslog, OWN_DEVICES, startSyslog } from '../syslog.mjs';

const BOXES = ['store1', 'store2'];
const RELAYS = ['out1', 'out2'];
const SERVERS = [...BOXES, ...RELAYS];
const SPOOL = '/var/spool/smtpd';
const SETTINGS = '/srv/smtpd.conf';
const LONG = { seconds: 35, after: 22 };
/** Its parent process alone: the others have renamed themselves. */
const stop = stopBy('SIGTERM', 'smtpd -F');

export const system = {
  name: 'opensmtpd',
  packages: ['opensmtpd', 'rsyslog', 'curl'],
  version: ['dpkg-query', '-W', 'opensmtpd'],
  logFormat:
    'syslog: "ISO-time host smtpd[pid]: session message key=value"; the booking office: "time LEVEL message"',
  async prepare(lab) {
    await lab.addHosts([...SERVERS, 'booking'], { own: ['/srv', '/run'], reaps: true });
    lab.shareNames();
    for (const host of SERVERS.map(lab.host)) {
      smallDisk(host, SPOOL, '24m');
      run(host, ['sh', '-ec', `chmod 711 ${SPOOL}; ${OWN_DEVICES}`]);
      await startSyslog(lab, host, 'RSYSLOG_FileFormat');
      // TCP gives up within seconds.
      run(host, ['sysctl', 'net.ipv4.tcp_retries2=5', 'net.ipv4.tcp_syn_retries=2']);
      configure(host);
    }
    lab.node('booking', lab.host('booking'));
    writeFile(lab.host('booking'), '/srv/ticket', `Subject: Your ticket\r\n\r\n${'Deck 3.\r\n'.repeat(100)}`);
  },
  startHost(lab, host) {
    if (SERVERS.includes(host.name))
      lab.start(host, intoSyslog('smtpd', ['setsid', '/usr/sbin/smtpd', '-F', '-f', SETTINGS]), {
        log: null,
      });
  },
  ready: (lab) =>
    lab.until('all listen', () =>
      SERVERS.every((name) => lab.ask(lab.host(name), ['ss', '-Hltn', 'sport = 25'])),
    ),
  load(lab) {
    const errands = Object.fromEntries(RELAYS.map((name) => [`mail ticket by ${name}`, send(name)]));
    runErrands(lab, lab.host('booking'), errands, { everySeconds: 2 });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(SERVERS, { stop }),
    'healthy-steady': planned('an ordinary minute', () => {}, { seconds: 25 }),
    'store-crash': crash('store1', { ...LONG, match: 'smtpd' }),
    'relay-pause': pause('out2', { ...LONG, match: 'smtpd' }),
    'isolate-store': cutOff('store2', LONG),
    'cut-pair': cutPair('out1', 'store2', {
      also: ['network-partition'],
      culpritsAccepted: ['out1', 'store2'],
      ...LONG,
    }),
    'disk-full': fillDisk('store1', SPOOL, LONG),
    'crash-loop': crashLoop('out1', {
      match: 'smtpd',
      spoil: (_lab, host) => run(host, ['sed', '-i', 's/relay host/relay hots/', SETTINGS]),
      mend: (_lab, host) => configure(host),
    }),
    'name-unknown': {
      fault: '{culprits} restarted, and resolves no name but its own; later it does again',
      pattern: 'dns-failure',
      pick: 'out2',
      ...LONG,
      inject: async (lab, [host]) => {
        await stop(lab, host);
        writeFile(host, '/etc/hosts', `127.0.0.1 localhost\n${host.ip} ${host.name}\n`);
        await lab.startHost(host);
      },
      heal: (lab) => lab.shareNames(),
    },
  },
};

const send = (relay) =>
  `curl -sS smtp://${relay}/booking --mail-from tickets@ferry.example --mail-rcpt guest$i@store$((i % 2 + 1)).example -T /srv/ticket`;

function configure(host) {
  const routes = BOXES.map(
    (name) => `action "${name}" relay host smtp+notls://${name}:25
match from src 10.90.1.0/24 for domain "${name}.example" action "${name}"`,
  );
  const store = `table guests { "@" = "mail" }
action "keep" maildir "/srv/mail" virtual <guests>
match from src 10.90.1.0/24 for domain "${host.name}.example" action "keep"`;
  writeFile(
    host,
    SETTINGS,
    `listen on ${host.ip}\n${RELAYS.includes(host.name) ? routes.join('\n') : store}\n`,
  );
}
