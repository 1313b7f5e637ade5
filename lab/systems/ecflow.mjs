// ecFlow: a server that sends the jobs of a pollen forecast to three hosts by ssh, and a desk that watches it.
import { readFileSync } from 'node:fs';
import { installFromConda } from '../conda.mjs';
import { runErrands } from '../errands.mjs';
import { crash, crashLoop, cutOff, cutPair, flap, pause, planned, restartEach } from '../faults.mjs';
import { pidsOn, run, writeFile } from '../network.mjs';
import { stopBy, terminate } from '../operations.mjs';

const SERVER = 'scheduler';
const WORKERS = ['calc1', 'calc2', 'calc3'];
const REGIONS = ['coast', 'hills', 'plain'];
const TASKS = ['observe', 'model', 'plot'];
const HOME = '/srv/ecflow';
const CHECK = `${HOME}/${SERVER}.3141.ecf.check`;
const USERS = `${HOME}/${SERVER}.3141.ecf.lists`;
const SSHD =
  '/usr/sbin/sshd -D -f /dev/null -h /srv/key -oAuthorizedKeysFile=/srv/authorized -oStrictModes=no -oSetEnv=HOME=/srv';
const SSH =
  'ssh -F /dev/null -i /srv/key -oBatchMode=yes -oConnectTimeout=6 -oStrictHostKeyChecking=no -oUserKnownHostsFile=/srv/known';
const SUBMIT = `#!/bin/sh
exec ${SSH} "$1" "job=\\$(cat); setsid bash -c \\"\\$job\\" $3 >> /srv/jobs.log 2>&1 < /dev/null &" < "$2" 2>> /srv/submit.log
`;
const ENV = { ECF_HOST: SERVER, ECF_PORT: '3141', LC_ALL: 'C' };
const LONG = { seconds: 35, after: 18 };

/** After the healing the operator does what ecFlow leaves to one: runs again what has aborted or was lost. */
const tidied = (scenario) => ({
  ...scenario,
  heal: async (lab, hosts) => {
    await scenario.heal(lab, hosts);
    await lab.sleep(3);
    for (const { path, state, host } of tasksOf(lab)) {
      const isLost = ['active', 'submitted'].includes(state) && pidsOn(host, path).length === 0;
      if (state === 'aborted' || isLost)
        lab.ask(lab.host('desk'), clientFor('--force=queued', path), { env: ENV });
    }
  },
});

export const system = {
  name: 'ecflow',
  packages: ['conda-forge::ecflow', 'openssh-server', 'openssh-client'],
  version: ['ecflow_client', '--version'],
  logFormat:
    'ecFlow: "MSG:[HH:MM:SS D.M.YYYY] message", what the server and its ssh print; the output of all jobs of a host; the errands of the desk',
  async prepare(lab) {
    const programs = `${installFromConda('ecflow')}/bin`;
    lab.usePrograms([programs]);
    await lab.addHosts([...WORKERS, SERVER, 'desk'], { own: ['/srv', '/run/sshd'], reaps: true });
    lab.shareNames();
    const server = lab.host(SERVER);
    run(server, ['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', '/srv/key']);
    const key = run(server, ['cat', '/srv/key.pub']);
    for (const host of WORKERS.map((name) => lab.host(name))) {
      run(host, ['chmod', '755', '/run/sshd']);
      run(host, ['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', '/srv/key']);
      writeFile(host, '/srv/authorized', key);
      writeFile(server, `/srv/known.${host.name}`, `${host.name} ${run(host, ['cat', '/srv/key.pub'])}`);
      lab.node(host.name, host);
      lab.collect(host, '/srv/jobs.log', `${host.name}.log`);
    }
    run(server, ['sh', '-c', 'cat /srv/known.* > /srv/known']);
    run(server, ['mkdir', HOME]);
    for (const task of TASKS) writeFile(server, `/srv/scripts/${task}.ecf`, scriptOf(programs));
    writeFile(server, '/srv/scripts/submit', SUBMIT, 0o755);
    writeFile(lab.host('desk'), '/srv/pollen.def', suite());
    lab.node(SERVER, server, SERVER);
    lab.node('desk', lab.host('desk'));
    for (const log of ['ecf.log', 'submit.log']) lab.collect(server, `/srv/${log}`, `${SERVER}/${log}`);
  },
  async startHost(lab, host) {
    if (WORKERS.includes(host.name)) lab.start(host, SSHD.split(' '), { log: null });
    if (host.name !== SERVER) return;
    const env = { ...ENV, ECF_HOME: HOME, ECF_LOG: '/srv/ecf.log' };
    lab.start(host, ['ecflow_server'], { env, log: `${SERVER}/server.out` });
    await lab.sleep(2);
    // A server always comes up halted.
    if (pidsOn(host, 'ecflow_server').length > 0) client(lab, '--restart');
  },
  ready(lab) {
    client(lab, '--load=/srv/pollen.def');
    client(lab, '--begin=pollen');
    client(lab, '--check_pt');
  },
  load(lab) {
    const ping = `ecflow_client --host=${SERVER} --port=3141 --ping`;
    runErrands(lab, lab.host('desk'), { ping }, { everySeconds: 4, patience: 15 });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach([SERVER, ...WORKERS], {
      settleSeconds: 7,
      stop: async (lab, host) => {
        if (host.name !== SERVER) return drain(lab, host);
        for (const word of ['--halt=yes', '--check_pt', '--terminate=yes']) client(lab, word);
        await lab.until('the server has ended', () => pidsOn(host, 'ecflow_server').length === 0);
      },
    }),
    'healthy-suspend': planned(
      'a family suspended, a variable of it altered, a checkpoint written, and the family resumed',
      async (lab) => {
        client(lab, '--suspend=/pollen/hills');
        await lab.sleep(10);
        client(lab, '--alter', 'add', 'variable', 'SPECIES', 'birch', '/pollen/hills');
        client(lab, '--check_pt');
        await lab.sleep(10);
        client(lab, '--resume=/pollen/hills');
      },
    ),
    'host-crash': tidied(crash('calc2', { also: ['orphaned-task'], leadUp: untilAtWork, ...LONG })),
    'server-pause': tidied(pause(SERVER, LONG)),
    isolate: tidied(cutOff('calc3', { leadUp: untilAtWork, ...LONG })),
    'cut-pair': tidied(
      cutPair('calc1', SERVER, {
        also: ['network-partition'],
        culpritsAccepted: ['calc1', SERVER],
        leadUp: untilAtWork,
        ...LONG,
      }),
    ),
    flapping: tidied(flap(SERVER, { times: 3, downSeconds: 18, upSeconds: 12, after: 12 })),
    'crash-loop': tidied(
      crashLoop(SERVER, {
        fault:
          'kill -9 on {culprits}, its list of users spoiled, started 5 times in vain, later mended and started',
        everySeconds: 3,
        leadUp: (lab) => client(lab, '--check_pt'),
        spoil: (_lab, host) => run(host, ['sh', '-c', `echo root > ${USERS}`]),
        mend: (_lab, host) => run(host, ['rm', USERS]),
      }),
    ),
    'checkpoint-damaged': tidied({
      fault:
        'kill -9 on {culprits}, both checkpoints cut short, started without its suite; later restarted from a copy',
      pattern: 'data-corruption',
      also: ['node-crash'],
      pick: SERVER,
      seconds: 25,
      leadUp: (lab) => client(lab, '--check_pt'),
      inject: (lab, [host]) => restartAfter(lab, host, `cp ${CHECK} /srv/saved && truncate -s 900 ${CHECK}*`),
      heal: (lab, [host]) => restartAfter(lab, host, `cp /srv/saved ${CHECK}`),
    }),
    zombie: {
      fault:
        'the jobs on {culprits} stand still, their tasks are queued again by force, and then the old jobs go on',
      pattern: 'zombie-process',
      also: ['process-pause'],
      pick: 'calc2',
      culpritsAccepted: ['calc2', SERVER],
      leadUp: untilAtWork,
      seconds: 30,
      inject: async (lab, [host]) => {
        const tasks = tasksOf(lab).filter((task) => task.host === host && task.state === 'active');
        const pids = tasks.flatMap(({ path }) => pidsOn(host, path));
        for (const pid of pids) process.kill(pid, 'SIGSTOP');
        await lab.sleep(8);
        for (const { path } of tasks) client(lab, '--force=queued', path);
        await lab.sleep(1);
        for (const pid of pids) process.kill(pid, 'SIGCONT');
        host.zombies = tasks.map(({ path }) => path);
      },
      heal: (lab, [host]) => {
        for (const path of host.zombies) client(lab, `--zombie_fob=${path}`);
      },
    },
    'key-revoked': tidied({
      fault: "the server's ssh key removed from {culprits}, later put back",
      pattern: 'tls-auth-failure',
      pick: 'calc1',
      seconds: 28,
      inject: (_lab, [host]) => run(host, ['mv', '/srv/authorized', '/srv/authorized.old']),
      heal: (_lab, [host]) => run(host, ['mv', '/srv/authorized.old', '/srv/authorized']),
    }),
  },
};

const clientFor = (...words) => ['ecflow_client', ...words];
const client = (lab, ...words) => run(lab.host('desk'), clientFor(...words), { env: ENV });

/** Each region's tasks are on different hosts. */
const placements = () =>
  REGIONS.flatMap((region, i) =>
    TASKS.map((task, j) => ({ region, task, path: `/pollen/${region}/${task}`, on: WORKERS[(i + j) % 3] })),
  );

const tasksOf = (lab) =>
  placements().map(({ path, on }) => ({
    path,
    host: lab.host(on),
    state: client(lab, '--query', 'state', path).trim(),
  }));

async function restartAfter(lab, host, command) {
  await stopBy('SIGKILL', 'ecflow_server')(lab, host);
  run(host, ['sh', '-c', command]);
  await lab.startHost(host);
}

function untilAtWork(lab, [host]) {
  return lab.until('a job runs', () => /started\n$/.test(readFileSync(`${host.dir}/srv/jobs.log`, 'utf8')));
}

/** A host's tasks are suspended until its jobs have ended and it is back. */
async function drain(lab, host) {
  const paths = placements().flatMap(({ path, on }) => (on === host.name ? [path] : []));
  client(lab, '--suspend', ...paths);
  await lab.sleep(2);
  await lab.until('no job runs', () => pidsOn(host, '/pollen/').length === 0);
  await terminate(lab, host);
  lab.sleep(3).then(() => client(lab, '--resume', ...paths));
}

function suite() {
  const lines = placements().flatMap(({ region, task, on }) => {
    const at = TASKS.indexOf(task);
    return [
      ...(at === 0 ? [`family ${region}`, 'repeat integer STEP 1 300'] : []),
      `task ${task}`,
      `edit HOST ${on}`,
      ...(at === 0 ? [] : [`trigger ${TASKS[at - 1]} == complete`]),
      ...(at === TASKS.length - 1 ? ['endfamily'] : []),
    ];
  });
  return `suite pollen
edit ECF_FILES /srv/scripts
edit ECF_JOB_CMD '/srv/scripts/submit %HOST% %ECF_JOB% %ECF_NAME%'
${lines.join('\n')}
endsuite
`;
}

function scriptOf(programs) {
  return `#!/bin/bash
set -eu
export PATH=${programs}:$PATH TZ=UTC
export ECF_HOST=%ECF_HOST% ECF_PORT=%ECF_PORT% ECF_NAME=%ECF_NAME% ECF_PASS=%ECF_PASS% ECF_TRYNO=%ECF_TRYNO% ECF_RID=$$
say() { echo "$(date '+%%F %%T') $ECF_NAME step %STEP% try $ECF_TRYNO: $1"; }
ERROR() { set +e; trap 0; say aborted; ecflow_client --abort=trap; exit 0; }
trap ERROR 0 1 2 15
ecflow_client --init=$$
say started
sleep $((3 + RANDOM %% 3))
ecflow_client --complete
trap 0
say complete
`;
}
