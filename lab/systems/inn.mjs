// INN: three news servers that feed each other with innfeed, by password; articles are posted steadily on each.
// Debian's `inn2` installs only on a machine with a fully qualified host name.
import {
  crash,
  crashLoop,
  cutOff,
  fillDisk,
  flap,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { pidsOn, run, writeFile } from '../network.mjs';

const SERVERS = ['news1', 'news2', 'news3'];
const BIN = '/usr/lib/news/bin';
const ARTICLES = '/var/spool/news/articles';
const PASSWORD = 'gazette';
const AS = { user: 'news', log: null };
const TIMES = { before: 25, seconds: 35, after: 22 };
const BEHIND = { ...TIMES, also: ['replication-lag'] };
const LOGS = ['news.notice', 'news.err', 'news.crit', 'news', 'errlog', 'innfeed.log'];
/** A /dev of the host's own, so that /dev/log is too. */
const OWN_DEVICES =
  'mkdir /srv/dev && cp -a /dev/null /dev/zero /dev/*random /srv/dev/ && mount --bind /srv/dev /dev';
const SYSLOG = `module(load="imuxsock")
$FileCreateMode 0644
news.crit /var/log/news/news.crit
news.err /var/log/news/news.err
news.notice /var/log/news/news.notice
`;

export const system = {
  name: 'inn',
  packages: ['inn2', 'rsyslog'],
  version: ['dpkg-query', '-W', 'inn2'],
  logFormat:
    'syslog: "ISO-time host program[pid]: message"; news: "Mon DD HH:MM:SS.mmm + feed <id> size sites"',
  async prepare(lab) {
    await lab.addHosts(SERVERS, {
      own: ['/srv', '/run', '/var/log/news'],
      copied: ['/etc/news', '/var/lib/news', '/var/spool/news'],
      reaps: true,
    });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host, `${host.name}/news.notice`);
      for (const log of LOGS) lab.collect(host, `/var/log/news/${log}`, `${host.name}/${log}`);
      smallDisk(host, ARTICLES, '32m');
      configure(host);
      writeFile(host, '/srv/rsyslog.conf', SYSLOG);
      run(host, [
        'sed',
        '-i',
        `s/^pathhost:.*/pathhost: ${host.name}\\ndomain: campus.example/; s/^htmlstatus:.*/htmlstatus: false/`,
        '/etc/news/inn.conf',
      ]);
      run(host, [
        'sh',
        '-c',
        `${OWN_DEVICES} && mkdir /run/news && chown -R news: /run/news /etc/news /var/*/news/`,
      ]);
      lab.start(host, ['rsyslogd', '-n', '-iNONE', '-f', '/srv/rsyslog.conf'], { log: null });
      await lab.until(`rsyslog on ${host.name}`, () => lab.ask(host, ['ls', '/dev/log']));
    }
  },
  startHost: (lab, host) => void lab.start(host, [`${BIN}/innd`, '-f'], AS),
  async ready(lab) {
    await lab.until('all run', () =>
      lab.hosts().every((host) => lab.ask(host, [`${BIN}/ctlinnd`, '-t2', 'mode'], AS)),
    );
    await lab.sleep(3);
  },
  load: (lab) => post(lab, { times: 150, everySeconds: 2 }),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(SERVERS, { stop, settleSeconds: 12 }), before: 25 },
    'healthy-steady': planned('nothing is done', () => {}, { ...TIMES, seconds: 20 }),
    'healthy-busy': planned(
      '80 more articles are posted quickly on each server',
      (lab) => post(lab, { times: 80, everySeconds: 0.3 }),
      { ...TIMES, after: 12 },
    ),
    'healthy-administration': planned(
      'on each server in turn a group is made, the settings are read anew and the history is expired',
      async (lab) => {
        for (const host of lab.hosts()) {
          control(host, 'newgroup', 'campus.sports');
          control(host, 'reload', 'all', 'new group');
          await lab.sleep(4);
          run(host, [`${BIN}/expire`], AS);
          await lab.sleep(6);
        }
      },
      { before: 25, seconds: 2 },
    ),
    'server-crash': crash('news2', { ...TIMES, match: BIN }),
    'server-pause': pause('news3', { ...TIMES, match: BIN }),
    isolate: cutOff('news1', BEHIND),
    flapping: flap('news3', { before: 25, times: 3, downSeconds: 30, upSeconds: 14 }),
    'crash-loop': crashLoop('news1', {
      before: 25,
      after: 22,
      times: 7,
      everySeconds: 5,
      match: BIN,
      spoil: (_lab, host) => run(host, ['mv', '/var/lib/news/history.dir', '/srv']),
      mend: (_lab, host) => run(host, ['mv', '/srv/history.dir', '/var/lib/news']),
    }),
    'disk-full': {
      ...fillDisk('news2', ARTICLES, { ...TIMES, also: ['replication-lag', 'message-loss'] }),
      notes: 'The server rejects 50 articles, then throttles itself; it is told to go on when there is room.',
      heal: (_lab, [host]) => {
        run(host, ['rm', `${ARTICLES}/ballast`]);
        control(host, 'go', '');
      },
    },
    'wrong-password': {
      fault: '{culprits} feeds its peers with a wrong password, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'news3',
      ...BEHIND,
      inject: (_lab, [host]) => feedWith(host, 'herald'),
      heal: (_lab, [host]) => feedWith(host, PASSWORD),
    },
  },
};

const control = (host, ...command) => run(host, [`${BIN}/ctlinnd`, '-t10', ...command], AS);

function post(lab, { times, everySeconds }) {
  const article =
    'From: desk@campus.example\\nNewsgroups: local.general\\nSubject: Notice %s\\n\\nSee the board.\\n';
  const loop = `for i in $(seq ${times}); do printf '${article}' $i | timeout 5 inews -h; sleep ${everySeconds}; done`;
  for (const host of lab.hosts())
    lab.start(host, ['sh', '-c', loop], { ...AS, env: { NNTPSERVER: 'localhost' } });
}

function stop(lab, host) {
  lab.ask(host, [`${BIN}/ctlinnd`, '-t10', 'shutdown', 'rc.news stop'], AS);
  return lab.until(`${host.name} has stopped`, () => pidsOn(host, BIN).length === 0);
}

function feedWith(host, password) {
  configure(host, password);
  control(host, 'flush', 'innfeed!');
}

function configure(host, password = PASSWORD) {
  const each = (text) =>
    SERVERS.filter((name) => name !== host.name)
      .map(text)
      .join('');
  const feeds = each((name) => `${name}:*,!junk,!control*:Tm:innfeed!\n`);
  writeFile(host, '/etc/news/newsfeeds', `ME:::\ninnfeed!:!*:Tc,Wnm*:${BIN}/innfeed\n${feeds}`);
  const incoming = each((name) => `peer ${name} {\n  hostname: ${name}\n  password: ${PASSWORD}\n}\n`);
  writeFile(host, '/etc/news/incoming.conf', `streaming: true\nmax-connections: 8\n${incoming}`);
  const outgoing = each(
    (name) => `peer ${name} {\n  ip-name: ${name}\n  username: ${host.name}\n  password: ${password}\n}\n`,
  );
  const times =
    'response-timeout: 10\ninitial-reconnect-time: 4\nmax-reconnect-time: 8\nbacklog-rotate-period: 10\nbacklog-newfile-period: 10\n';
  writeFile(host, '/etc/news/innfeed.conf', times + outgoing);
}
