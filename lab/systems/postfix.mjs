// Postfix: two relays that pass all mail to a hub, and an application that sends through both.
import { hardened, inSteps } from '../changes.mjs';
import { failingDisk } from '../disks.mjs';
import { crash, cutOff, cutPair, fillDisk, pause, restartEach, smallDisk, stopGently } from '../faults.mjs';
import { namesLost } from '../names.mjs';
import { run, writeFile } from '../network.mjs';

const RELAYS = ['relay1', 'relay2'];
const SERVERS = [...RELAYS, 'hub'];

export const system = {
  name: 'postfix',
  packages: ['postfix'],
  version: ['postconf', 'mail_version'],
  logFormat: 'syslog-like: "Mon DD HH:MM:SS host postfix/service[pid]: message"',
  async prepare(lab) {
    await lab.addHosts([...SERVERS, 'app'], {
      own: ['/srv', '/run'],
      copied: ['/etc/postfix', '/var/spool/postfix', '/var/lib/postfix'],
    });
    lab.shareNames();
    for (const name of SERVERS) {
      const host = lab.host(name);
      lab.node(name, host);
      lab.collect(host, '/srv/mail.log', `${name}.log`);
      if (lab.scenario.disk) smallDisk(host, '/var/spool/postfix', lab.scenario.disk);
      writeFile(host, '/etc/postfix/main.cf', settings(host));
      // Without a changed root, so that names are found as everywhere on the host.
      run(host, ['postconf', '-F', '*/*/chroot = n']);
      run(host, ['postfix', 'set-permissions'], { seconds: 60 });
    }
  },
  startHost(lab, host) {
    if (SERVERS.includes(host.name)) lab.start(host, ['postfix', 'start-fg'], { log: null });
  },
  ready: (lab) => lab.sleep(5),
  load(lab) {
    for (const relay of RELAYS) {
      const send = `smtp-source -l 3000 -f app@shop.test -t box@hub.test ${relay}:25`;
      lab.start(
        lab.host('app'),
        ['bash', '-c', `for i in $(seq 1 200); do timeout 5 ${send}; sleep 1; done`],
        {
          log: null,
        },
      );
    }
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(SERVERS, { stop: stopMail }),
    'isolate-hub': cutOff('hub', { seconds: 30 }),
    'hub-crash': crash('hub'),
    'hub-pause': pause('hub', { seconds: 30 }),
    'relay-crash': crash('relay2'),
    'cut-pair': cutPair('relay1', 'hub', {
      also: ['network-partition'],
      culpritsAccepted: ['relay1', 'hub'],
      seconds: 30,
    }),
    'hub-disk-full': fillDisk('hub', '/var/spool/postfix', { disk: '24m' }),
    'disk-io-errors': failingDisk('relay1', '/var/spool/postfix', { match: 'postfix' }),
    'unknown-name': namesLost('relay2', { stop: stopMail }),
    'healthy-hardened': hardened(
      SERVERS,
      ['/', '/etc/postfix'],
      inSteps(
        'the hub checked and reloaded, its queue flushed',
        (lab, step) => lab.ask(lab.host('hub'), ['postfix', step]),
        ['check', 'reload', 'flush'],
        { apartSeconds: 6 },
      ),
    ),
  },
};

async function stopMail(lab, host) {
  lab.ask(host, ['postfix', 'stop']);
  await stopGently(host);
}

function settings(host) {
  const own =
    host.name === 'hub'
      ? 'mydestination =\nrelay_domains = hub.test\ntransport_maps = static:discard:'
      : 'mydestination =\nrelayhost = [hub]';
  return `compatibility_level = 3.6
myhostname = ${host.name}
mynetworks = 10.0.0.0/8 127.0.0.0/8
inet_protocols = ipv4
maillog_file = /srv/mail.log
maillog_file_prefixes = /srv
smtp_host_lookup = native
smtp_connect_timeout = 4s
smtp_helo_timeout = 8s
smtp_mail_timeout = 8s
minimal_backoff_time = 5s
maximal_backoff_time = 10s
queue_run_delay = 5s
alias_maps =
${own}
`;
}
