// Grid Engine: a master, three execution hosts, an institute that submits flood maps.
// Load reports, scheduling and the patience with a silent host take seconds here, not minutes.
import { readFileSync } from 'node:fs';
import { crash, crashLoop, cutOff, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';

const WORKERS = ['exec1', 'exec2', 'exec3'];
const ROOT = '/var/lib/gridengine';
const SPOOL = '/var/spool/gridengine';
const SHARE = '/usr/share/gridengine';
const APPLICATION = new URL('../services/floods.py', import.meta.url);
const CLUSTER = {
  load_report_time: '00:00:04',
  max_unheard: '00:00:15',
  reschedule_unknown: '00:00:10',
  min_uid: 1,
  min_gid: 1,
  mailer: '/bin/true',
};
const QUEUE = {
  qname: 'all.q',
  hostlist: WORKERS.join(' '),
  slots: 2,
  rerun: 'TRUE',
  shell: '/bin/sh',
  load_thresholds: 'NONE',
  pe_list: 'NONE',
};
const ADMINISTRATION = [
  'qmod -d all.q@exec2',
  'qhold -u daemon',
  'qconf -mattr queue slots 3 all.q',
  'qrls -u daemon',
  'qconf -au daemon hydrology',
  'qmod -e all.q@exec2',
  'qdel -u daemon',
];

export const system = {
  name: 'gridengine',
  packages: ['gridengine-master', 'gridengine-exec', 'gridengine-client', 'python3'],
  version: ['qconf', '-help'],
  logFormat: 'Grid Engine: "MM/DD/YYYY time|thread|host|level|message"; Python logging of the institute',
  async prepare(lab) {
    await lab.addHosts(['head', ...WORKERS, 'submit'], {
      own: ['/srv', `${ROOT}/default/common`, SPOOL, '/run/gridengine'],
    });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      smallDisk(host, '/tmp', '20m');
      run(host, ['cp', `${SHARE}/default-bootstrap`, `${ROOT}/default/common/bootstrap`]);
      writeFile(host, `${ROOT}/default/common/act_qmaster`, 'head\n');
      run(host, [
        'mkdir',
        '-p',
        `${SPOOL}/spooldb`,
        `${SPOOL}/qmaster/job_scripts`,
        `${spoolOf(host)}/job_scripts`,
      ]);
      run(host, ['chown', '-R', 'sgeadmin', SPOOL, `${ROOT}/default/common`]);
      lab.collect(host, `${spoolOf(host)}/messages`, `${host.name}.log`);
      if (lab.scenario.disk !== undefined) smallDisk(host, `${spoolOf(host)}/job_scripts`, lab.scenario.disk);
    }
    const found = [`${SHARE}/scripts/init_cluster`, ROOT, 'default', `${SPOOL}/spooldb`, 'sgeadmin'];
    run(lab.host('head'), found, { user: 'sgeadmin' });
    writeFile(lab.host('submit'), '/srv/floods.py', readFileSync(APPLICATION));
    writeFile(lab.host('submit'), '/srv/floodmap', '#!/bin/sh\nsleep $1\nseq 2000\n');
  },
  async startHost(lab, host) {
    if (host.name === 'submit') return;
    lab.start(host, [daemonOf(host)], { log: null });
    if (host.name === 'head' && !host.configured) await configure(lab, host);
    if (host.whenBack !== undefined) await lab.sleep(2).then(host.whenBack);
  },
  async ready(lab) {
    const hosts = () => lab.ask(lab.host('head'), ['qhost'])?.match(/ lx-/g);
    await lab.until('three execution hosts', () => hosts()?.length === WORKERS.length);
  },
  load(lab) {
    lab.start(lab.host('submit'), ['/usr/bin/python3', '/srv/floods.py'], { user: 'daemon' });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach([...WORKERS, 'head'], { stop: stopDaemon }),
    'healthy-administration': planned(
      'a queue disabled and enabled, slots added, jobs held, released and deleted',
      async (lab) => {
        for (const command of ADMINISTRATION) {
          run(lab.host('head'), command.split(' '));
          await lab.sleep(4);
        }
      },
    ),
    'exec-crash': crash('exec2', { also: ['orphaned-task'], seconds: 50 }),
    'master-crash': crash('head', { seconds: 25, after: 35 }),
    'isolate-exec': cutOff('exec3', { seconds: 55, after: 25 }),
    'isolate-master': cutOff('head', { seconds: 50, after: 25 }),
    'exec-pause': pause('exec1', { seconds: 55 }),
    'crash-loop': crashLoop('head', {
      spoil: (_lab, host) => run(host, ['chown', '-R', 'root', `${SPOOL}/spooldb`]),
      mend: (_lab, host) => run(host, ['chown', '-R', 'sgeadmin', `${SPOOL}/spooldb`]),
      after: 30,
    }),
    'spool-full': fillDisk('exec1', `${SPOOL}/execd/exec1/job_scripts`, { disk: '1m', seconds: 30 }),
    'name-lost': {
      fault:
        '{culprits} missing from the list of host names of the master, which is restarted; later both undone',
      pattern: 'dns-failure',
      pick: 'exec3',
      culpritsAccepted: ['exec3', 'head'],
      seconds: 45,
      after: 25,
      inject: (lab, [lost]) =>
        restartWithNames(
          lab,
          lab.hosts().filter((host) => host !== lost),
        ),
      heal: (lab) => restartWithNames(lab, lab.hosts()),
    },
  },
};

const daemonOf = (host) => (host.name === 'head' ? 'sge_qmaster' : 'sge_execd');
const spoolOf = (host) => (host.name === 'head' ? `${SPOOL}/qmaster` : `${SPOOL}/execd/${host.name}`);

/** Tells a new master of its hosts, its intervals and its queue. */
async function configure(lab, head) {
  await lab.until('the master answers', () => lab.ask(head, ['qconf', '-sh']));
  run(head, ['qconf', '-ah', WORKERS.join(',')]);
  run(head, ['qconf', '-as', 'submit,head']);
  change(head, '-sconf', '-Mconf', CLUSTER);
  change(head, '-ssconf', '-Msconf', { schedule_interval: '0:0:3' });
  change(head, '-sq', '-Aq', QUEUE);
  head.configured = true;
}

/** Has qconf show settings, and gives them back with other values. The file's name says whose they are. */
function change(head, show, store, values) {
  const text = run(head, ['qconf', show]).replace(/^(\w+) .*$/gm, (line, key) =>
    key in values ? `${key} ${values[key]}` : line,
  );
  writeFile(head, '/srv/global', text);
  run(head, ['qconf', store, '/srv/global']);
}

/** An execution host takes no more jobs and finishes those it has before it is stopped. */
async function stopDaemon(lab, host) {
  const queue = (option) =>
    WORKERS.includes(host.name) && run(lab.host('head'), ['qmod', option, `all.q@${host.name}`]);
  queue('-d');
  await lab.until(`${host.name} has no jobs`, () => pidsOn(host, 'sge_shepherd').length === 0);
  await lab.sleep(2);
  signal(host, 'SIGTERM', daemonOf(host));
  await lab.until(`${host.name} has stopped`, () => pidsOn(host, daemonOf(host)).length === 0);
  host.whenBack = () => queue('-e');
}

async function restartWithNames(lab, known) {
  const head = lab.host('head');
  await stopDaemon(lab, head);
  writeFile(
    head,
    '/etc/hosts',
    `127.0.0.1 localhost\n${known.map(({ ip, name }) => `${ip} ${name}\n`).join('')}`,
  );
  await lab.startHost(head);
}
