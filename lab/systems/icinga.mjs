// Icinga 2: two masters that share the work, two satellites that check hosts of their own site.
import { certify, TLS } from '../certificates.mjs';
import { misconfigured } from '../changes.mjs';
import { fullOwnDisk, readOnlyDisk } from '../disks.mjs';
import { crash, cutOff, cutPair, pause, restartEach, stopGently } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';

const MASTERS = ['mon1', 'mon2'];
const SATELLITES = ['paris', 'lyon'];
const HOSTS = [...MASTERS, ...SATELLITES];
/** Who has sent nothing for a minute is missed. */
const MISSED_SECONDS = 72;
const OWN = '/run/icinga2 /var/log/icinga2';

export const system = {
  name: 'icinga',
  packages: ['icinga2', 'monitoring-plugins-basic'],
  version: ['icinga2', '--version'],
  logFormat: 'Icinga 2: "[time] severity/Component: message"',
  async prepare(lab) {
    await lab.addHosts(HOSTS, {
      own: ['/srv', '/run', '/var/log'],
      copied: ['/etc/icinga2', '/var/lib/icinga2'],
    });
    lab.shareNames();
    certify(lab);
    for (const name of HOSTS) {
      const host = lab.host(name);
      lab.node(name, host);
      writeFile(host, '/etc/icinga2/icinga2.conf', settings(lab, name));
      if (name === 'mon1') for (const zone of ['master', ...SATELLITES]) writeChecks(lab, host, zone);
      useCertificate(host, TLS.own);
    }
  },
  startHost(lab, host) {
    lab.start(host, ['icinga2', 'daemon', '-x', 'information']);
  },
  async ready(lab) {
    for (const name of HOSTS)
      await lab.until(
        `${name} listens`,
        () => lab.ask(lab.host(name), ['bash', '-c', `exec 3<>/dev/tcp/${name}/5665`]) !== undefined,
      );
    await lab.sleep(12);
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(['lyon', 'mon2', 'mon1'], { settleSeconds: 12 }),
    'isolate-satellite': cutOff('paris', { seconds: MISSED_SECONDS, after: 25 }),
    'isolate-master': cutOff('mon1', { seconds: MISSED_SECONDS, after: 25 }),
    'satellite-crash': crash('lyon', { seconds: 25, after: 20 }),
    'master-pause': pause('mon2', { seconds: 35, after: 20 }),
    'cut-pair': cutPair('mon2', 'paris', {
      also: ['network-partition'],
      culpritsAccepted: ['mon2', 'paris'],
      seconds: MISSED_SECONDS,
      after: 25,
    }),
    'expired-certificate': {
      fault: '{culprits} restarted with a certificate that has expired',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: 'lyon',
      seconds: 30,
      after: 20,
      inject: (lab, [lyon]) => restartWith(lab, lyon, TLS.expired),
      heal: (lab, [lyon]) => restartWith(lab, lyon, TLS.own),
    },
    'wrong-key': misconfigured(
      'paris',
      {
        what: 'its key and certificate are new, and signed by no authority',
        make: (_lab, host) => {
          const own = `/var/lib/icinga2/certs/${host.name}`;
          run(host, [
            'icinga2',
            'pki',
            'new-cert',
            '--cn',
            host.name,
            '--key',
            `${own}.key`,
            '--cert',
            `${own}.crt`,
          ]);
        },
        undo: (_lab, host) => useCertificate(host, TLS.own),
      },
      { pattern: 'tls-auth-failure', seconds: 25 },
    ),
    'disk-full': fullOwnDisk('mon2', '/var/lib/icinga2', {
      notes: 'Its configuration is reloaded as the fault begins, so that it writes to the disk.',
      meet: (_lab, host) => run(host, ['sh', '-c', 'kill -HUP $(cat /run/icinga2/icinga2.pid)']),
    }),
    'disk-read-only': readOnlyDisk('mon1', '/var/lib/icinga2', {
      notes: 'Its configuration is reloaded as the fault begins, so that it writes to the disk.',
      meet: (_lab, host) => run(host, ['sh', '-c', 'kill -HUP $(cat /run/icinga2/icinga2.pid)']),
    }),
  },
};

async function restartWith(lab, host, certificate) {
  await stopGently(host);
  useCertificate(host, certificate);
  system.startHost(lab, host);
}

function useCertificate(host, certificate) {
  const own = `/var/lib/icinga2/certs/${host.name}`;
  const copy = `mkdir -p /var/lib/icinga2/certs && cp ${certificate} ${own}.crt && cp ${TLS.key} ${own}.key`;
  const share = `cp ${TLS.authority} /var/lib/icinga2/certs/ca.crt && chown -R nagios: /var/lib/icinga2 /etc/icinga2`;
  run(host, ['sh', '-c', `${copy} && ${share} && mkdir -p ${OWN} && chown nagios: ${OWN}`]);
}

/** What each host needs to know: itself, its zone, its parents and children. */
function settings(lab, self) {
  const endpoints = HOSTS.map(
    (name) => `object Endpoint "${name}" { ${name === self ? '' : `host = "${lab.host(name).ip}"`} }`,
  );
  const zones = SATELLITES.map(
    (name) => `object Zone "${name}" { endpoints = [ "${name}" ], parent = "master" }`,
  );
  return `const PluginDir = "/usr/lib/nagios/plugins"
const NodeName = "${self}"
const ZoneName = "${MASTERS.includes(self) ? 'master' : self}"
${endpoints.join('\n')}
object Zone "master" { endpoints = [ "${MASTERS.join('", "')}" ] }
${zones.join('\n')}
include <itl>
include <plugins>
object CheckerComponent "checker" { }
object ApiListener "api" { accept_config = true, accept_commands = true }
`;
}

/** The checks of a zone, which the first master hands to those who do them. */
function writeChecks(lab, host, zone) {
  const targets = HOSTS.filter((name) => (MASTERS.includes(name) ? 'master' : name) === zone);
  const objects = targets.map(
    (
      name,
    ) => `object Host "${name}" { check_command = "dummy", check_interval = 5s, address = "${lab.host(name).ip}" }
object Service "load" { host_name = "${name}", check_command = "load", check_interval = 3s }
object Service "disk" { host_name = "${name}", check_command = "disk", check_interval = 4s }
`,
  );
  writeFile(host, `/etc/icinga2/zones.d/${zone}/checks.conf`, objects.join(''));
}
