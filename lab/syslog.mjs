// Logs that go through a host's rsyslog, as those of a service do.
import { writeFile } from './network.mjs';

const SOCKET = '/srv/syslog.sock';
const FILE = '/srv/syslog';

/** A shell command that gives a host a /dev of its own, so that /dev/log leads to its rsyslog. */
export const OWN_DEVICES = `mkdir /srv/dev && cp -a /dev/null /dev/zero /dev/fd /dev/*random $(ls -d /dev/net 2>/dev/null) /srv/dev/ && mount --bind /srv/dev /dev && ln -s ${SOCKET} /dev/log`;

/** Starts rsyslog on a host, also on UDP port 514; what it writes by `template` is the host's log. */
export async function startSyslog(lab, host, template) {
  const settings = `module(load="imuxsock" SysSock.Name="${SOCKET}")
module(load="imudp")
input(type="imudp" address="127.0.0.1" port="514")
if $programname != "rsyslogd" then action(type="omfile" file="${FILE}" template="${template}" fileCreateMode="0644")
`;
  writeFile(host, '/srv/rsyslog.conf', settings);
  lab.collect(host, FILE, `${host.name}/syslog`);
  lab.node(host.name, host, `${host.name}/syslog`);
  lab.start(host, ['rsyslogd', '-n', '-iNONE', '-f', '/srv/rsyslog.conf'], { log: null });
  await lab.until(`rsyslog on ${host.name}`, () => lab.ask(host, ['ls', SOCKET]));
}

/** A command line whose output goes to the host's rsyslog under `tag`. */
export const intoSyslog = (tag, argv) => [
  'bash',
  '-c',
  `exec "$@" > >(exec logger -e -u ${SOCKET} -p daemon.info -t ${tag} --id=$$) 2>&1`,
  'bash',
  ...argv,
];
