// Puppet: a Puppet Server that is its own certificate authority, three machines of a town hall whose agents ask it.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  crash,
  cutOff,
  fillDisk,
  oneWay,
  pause,
  planned,
  restartEach,
  skewClock,
  smallDisk,
  stopGently,
} from '../faults.mjs';
import { run, writeFile } from '../network.mjs';

const AGENTS = ['registry1', 'intranet1', 'print1'];
const AGENT_LOG = '/var/log/puppet/agent.log';
const SERVER_LOGS = '/var/log/puppetserver';
const STARTS = '/run/puppetserver/restart';
const REPORTS = '/var/lib/puppetserver/reports';
const LONG = { before: 26, seconds: 36, after: 20 };
// As Debian's unit starts it, with what shortens a start on a small machine.
const SERVER = `java -Xmx1g -Xmn400m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
  -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote
  -Djruby.logger.class=com.puppetlabs.jruby_utils.jruby.Slf4jLogger -Djruby.lib=/usr/share/jruby/lib
  -jar /usr/share/puppetserver/puppetserver.jar --config /etc/puppet/puppetserver/conf.d
  --bootstrap-config /etc/puppet/puppetserver/services.d --restart-file ${STARTS}`;
const settingsOf = (host) => `[main]
certname = ${host.name}
server = puppet
ssldir = /var/lib/puppet/ssl
keylength = 2048
[server]
autosign = true
reports = store
[agent]
runinterval = 15s
waitforcert = 10s
http_connect_timeout = 5s
http_read_timeout = 15s
`;
const MANIFEST = `node default {
  file { '/srv/town': ensure => directory }
  file { '/srv/town/motd': content => "\${trusted['certname']} belongs to the town hall\\n" }
  file { '/srv/town/hours': source => 'puppet:///modules/town/hours' }
}
`;

export const system = {
  name: 'puppet',
  packages: ['puppetserver', 'puppet-agent', 'libfaketime'],
  version: ['dpkg-query', '--show', 'puppetserver'],
  logFormat:
    'Puppet Server: logback "time LEVEL [thread] [logger] message" and its access log; agents: "date time zone source (level): message"',
  async prepare(lab) {
    await lab.addHosts(['puppet', ...AGENTS], {
      own: ['/srv', '/run', '/var/lib/puppet', '/var/cache/puppet', '/var/log/puppet', SERVER_LOGS],
      copied: ['/etc/puppet', '/var/lib/puppetserver'],
      reaps: true,
    });
    lab.shareNames();
    for (const host of lab.hosts()) writeFile(host, '/etc/puppet/puppet.conf', settingsOf(host));
    for (const host of AGENTS.map(lab.host)) {
      lab.node(host.name, host, `${host.name}/agent.log`);
      lab.collect(host, AGENT_LOG, `${host.name}/agent.log`);
    }
    const server = lab.host('puppet');
    lab.node('puppet', server, 'puppet/puppetserver.log');
    for (const log of ['puppetserver.log', 'puppetserver-access.log'])
      lab.collect(server, `${SERVER_LOGS}/${log}`, `puppet/${log}`);
    const code = '/etc/puppet/code/environments/production';
    writeFile(server, `${code}/manifests/site.pp`, MANIFEST);
    writeFile(server, `${code}/modules/town/files/hours`, 'Monday to Friday, 8 to 16\n');
    smallDisk(server, REPORTS, '4m');
    run(server, ['mkdir', '/run/puppetserver']);
    const its = ['/run/puppetserver', '/etc/puppet', '/var/lib/puppet', '/var/lib/puppetserver', SERVER_LOGS];
    run(server, ['chown', '-R', 'puppet:', ...its]);
  },
  async startHost(lab, host) {
    if (AGENTS.includes(host.name)) {
      lab.start(host, ['puppet', 'agent', '--no-daemonize', '--logdest', AGENT_LOG], { log: null });
      return lab.sleep(4);
    }
    const as = { user: 'puppet', env: { HOME: '/var/lib/puppetserver' } };
    run(host, ['sh', '-c', `printf 0 > ${STARTS}`], as);
    lab.start(host, SERVER.split(/\s+/), { ...as, log: null });
    await lab.until('the server is up', () => read(host, STARTS).startsWith('1'), 200);
  },
  ready: (lab) =>
    lab.until(
      'each agent has applied a catalog',
      () => AGENTS.every((name) => read(lab.host(name), AGENT_LOG).includes('Applied catalog')),
      90,
    ),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(AGENTS, { settleSeconds: 6 }), before: 26 },
    'healthy-steady': planned('the agents run every 15 s', () => {}, { seconds: 30 }),
    'server-crash': crash('puppet', {
      ...LONG,
      seconds: 20,
      after: 24,
      notes: 'The server needs one to two minutes after `end` until it answers again.',
    }),
    'server-pause': pause('puppet', { ...LONG, seconds: 40 }),
    'agent-crash': crash('print1', { ...LONG, seconds: 50, after: 12 }),
    'agent-cut-off': cutOff('intranet1', LONG),
    'one-way': oneWay('puppet', ['print1'], {
      ...LONG,
      also: ['network-partition'],
      culpritsAccepted: ['puppet', 'print1'],
    }),
    'disk-full': fillDisk('puppet', REPORTS, LONG),
    'clock-behind': { ...skewClock('registry1', -3 * 86400), ...LONG, also: ['tls-auth-failure'], after: 12 },
    'certificate-revoked': {
      fault: 'the certificate of {culprits} revoked by mistake; later it gets a new one',
      pattern: 'tls-auth-failure',
      pick: 'intranet1',
      ...LONG,
      // An agent needs half a minute to get a certificate.
      after: 48,
      inject: (lab, [host]) =>
        run(lab.host('puppet'), ['puppetserver', 'ca', 'revoke', '--certname', host.name], { seconds: 60 }),
      heal: async (lab, [host]) => {
        await stopGently(host);
        run(lab.host('puppet'), ['rm', `/etc/puppet/puppetserver/ca/signed/${host.name}.pem`]);
        run(host, ['rm', '-r', '/var/lib/puppet/ssl']);
        await lab.startHost(host);
      },
    },
  },
};

function read(host, path) {
  const file = join(host.dir, path);
  return existsSync(file) ? readFileSync(file, 'utf8') : '';
}
