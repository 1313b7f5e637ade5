// Luigi: the central scheduler and three machines that, as under cron, start the same pipeline and share its tasks.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { installFromConda } from '../conda.mjs';
import { crash, cutOff, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { pidsOn, signal, writeFile } from '../network.mjs';

const CODE = fileURLToPath(new URL('../services/weighbridge.py', import.meta.url));
const WORKERS = ['batch1', 'batch2', 'batch3'];
const SHIFT_SECONDS = 15;
const REPORT = 'luigi --module weighbridge ShiftReport --shift';
const CRON = `while sleep $((${SHIFT_SECONDS} - $(date +%s) % ${SHIFT_SECONDS})); do
  ${REPORT} $(($(date +%s) / ${SHIFT_SECONDS} % 100000))
done`;
const SETTINGS = `[core]
scheduler_host = scheduler
log_level = INFO
rpc-connect-timeout = 5
rpc-retry-wait = 4
[worker]
keep_alive = true
wait_jitter = 1
[scheduler]
state_path = /srv/state.pickle
worker_disconnect_delay = 15
retry_delay = 5
retry_count = 3
prune_on_get_work = true
`;

/** The fault comes while the picked worker runs a task. */
const atWork = (scenario) => ({
  ...scenario,
  leadUp: (lab, [host]) =>
    lab.until('a task runs', () => / running +\w+Tickets.*\n$/.test(readFileSync(lab.logOf(host), 'utf8'))),
});

const FAULT = { before: 20, seconds: 45, after: 28 };

export const system = {
  name: 'luigi',
  packages: ['conda-forge::luigi'],
  version: ['python', '-c', 'from importlib.metadata import version; print("luigi", version("luigi"))'],
  logFormat: 'luigid: "time logger[pid] LEVEL: message"; workers: "LEVEL: message", without a time',
  async prepare(lab) {
    lab.usePrograms([`${installFromConda('luigi')}/bin`]);
    await lab.addHosts(['scheduler', ...WORKERS], { own: ['/srv'], reaps: true });
    lab.shareNames();
    mkdirSync(shared(lab, 'by-hand'), { recursive: true });
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      writeFile(host, '/srv/luigi.cfg', SETTINGS);
      if (WORKERS.includes(host.name)) smallDisk(host, '/srv/scratch', '4m');
    }
  },
  async startHost(lab, host) {
    if (host.name !== 'scheduler') return void start(lab, host, ['sh', '-c', CRON, 'cron']);
    start(lab, host, ['luigid']);
    await lab.until('luigid listens', () => lab.ask(host, ['ss', '-Hltn', 'sport = 8082']));
  },
  ready: (lab) => lab.until('a shift is summed up', () => existsSync(shared(lab, 'reports')), 90),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(WORKERS, { stop: drain, settleSeconds: 14 }), before: 20 },
    'healthy-steady': planned('an ordinary hour', () => {}, { before: 20, seconds: 25 }),
    'healthy-backfill': planned(
      'an old shift is worked out on batch1 besides, with three processes',
      (lab) => start(lab, lab.host('batch1'), `${REPORT} 1200 --workers 3`.split(' ')),
      { before: 20, seconds: 25 },
    ),
    'worker-crash': atWork(crash('batch2', { ...FAULT, also: ['orphaned-task'] })),
    'scheduler-crash': crash('scheduler', { ...FAULT, seconds: 35 }),
    'worker-pause': atWork(pause('batch3', { ...FAULT, also: ['orphaned-task'] })),
    'scheduler-pause': pause('scheduler', { ...FAULT, seconds: 35 }),
    'worker-cut-off': atWork(cutOff('batch1', { ...FAULT, also: ['orphaned-task'] })),
    'disk-full': fillDisk('batch3', '/srv/scratch', FAULT),
    'unreadable-ticket': {
      ...FAULT,
      fault:
        'a ticket entered by hand has a weight that is no number: its task fails on any worker; later removed',
      pattern: 'poison-message',
      pick: WORKERS,
      notes: 'No machine is at fault: the task fails on whichever worker takes it.',
      inject: (lab) => writeFileSync(shared(lab, 'by-hand/4.csv'), 'sand,"12,40"\n'),
      heal: (lab) => rmSync(shared(lab, 'by-hand/4.csv')),
    },
  },
};

/** No new run is started, and the one that runs is told to take no further task. */
async function drain(lab, host) {
  signal(host, 'SIGTERM', 'sleep');
  signal(host, 'SIGUSR1', 'bin/luigi');
  await lab.until(`${host.name} has ended`, () => pidsOn(host).length === 0);
}

function start(lab, host, argv) {
  const env = {
    LUIGI_CONFIG_PATH: '/srv/luigi.cfg',
    PYTHONPATH: dirname(CODE),
    PYTHONPYCACHEPREFIX: '/tmp/lab-luigi-bytecode',
    SHARE: shared(lab, ''),
  };
  lab.start(host, argv, { env });
}

/** A folder that all machines have, over a storage network that no fault touches. */
const shared = (lab, path) => join(lab.dir, 'share', path);
