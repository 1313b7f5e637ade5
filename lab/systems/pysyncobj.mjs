// PySyncObj: three nodes that replicate who has which mooring, a harbour office that writes to each of them.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { misconfigured, startedWith } from '../changes.mjs';
import { crash, cutOff, fillDisk, flap, oneWay, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { terminate } from '../operations.mjs';

const PROGRAM = ['/usr/bin/python3', fileURLToPath(new URL('../services/moorings.py', import.meta.url))];
const NODES = ['pier1', 'pier2', 'pier3'];
const DATA = '/srv/data';
const LONG = { before: 24, seconds: 36, after: 18 };

export const system = {
  name: 'pysyncobj',
  packages: ['python3-pysyncobj', 'python3-cryptography'],
  version: ['dpkg-query', '--show', 'python3-pysyncobj'],
  logFormat: 'Python logging: "date time LEVEL logger: message" (the library logs as root), stack traces',
  async prepare(lab) {
    await lab.addHosts([...NODES, 'office'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    for (const host of NODES.map(lab.host)) smallDisk(host, DATA, '8m');
  },
  startHost(lab, host) {
    if (!NODES.includes(host.name)) return;
    const members = [host.name, ...NODES.filter((name) => name !== host.name)];
    const env = { CLUSTER_PASSWORD: host.settings?.password ?? 'bollard' };
    lab.start(host, [...PROGRAM, ...members.map((name) => `${name}:4321`)], { env });
  },
  ready: (lab) =>
    lab.until('all are in sync', () => NODES.every((name) => logOf(lab, name).includes('in sync'))),
  load: (lab) => lab.start(lab.host('office'), [...PROGRAM, '--office', ...NODES]),
  scenarios: {
    'healthy-rolling-restart': restartEach(NODES, { settleSeconds: 12 }),
    'healthy-steady': planned('the office writes as on any day', () => {}, { seconds: 30 }),
    'leader-crash': crash(leader, LONG),
    'leader-pause': pause(leader, LONG),
    'isolate-leader': cutOff(leader, { ...LONG, seconds: 42, also: ['stale-leader'] }),
    'one-way': oneWay(follower, NODES, {
      ...LONG,
      fault: 'packets from its peers to {culprits} dropped, not the other way round',
      also: ['network-partition'],
    }),
    'two-crash': crash((lab) => [leader(lab), follower(lab)], {
      ...LONG,
      pattern: 'quorum-loss',
      also: ['node-crash'],
    }),
    flapping: flap(follower, {
      times: 4,
      downSeconds: 7,
      upSeconds: 9,
      after: 10,
      also: ['network-partition', 'leader-election-churn'],
    }),
    'disk-full': {
      ...fillDisk(follower, DATA, { ...LONG, also: ['node-crash'] }),
      fault: `${DATA} of {culprits} filled to the last byte, later freed and the node restarted`,
      // The thread that runs Raft does not outlive a failed write.
      heal: async (lab, [host]) => {
        lab.ask(host, ['rm', `${DATA}/ballast`]);
        await terminate(lab, host);
        await lab.startHost(host);
      },
    },
    'wrong-password': misconfigured(follower, startedWith({ password: 'bollard-2' }), {
      ...LONG,
      fault: '{culprits} restarted with another cluster password than its peers, later with the right one',
      pattern: 'tls-auth-failure',
      also: ['network-partition'],
    }),
  },
};

function logOf(lab, name) {
  return readFileSync(lab.logOf(lab.host(name)), 'utf8');
}

function leader(lab) {
  return NODES.find(
    (name) =>
      logOf(lab, name)
        .match(/-> \w+/g)
        ?.at(-1) === '-> LEADER',
  );
}

function follower(lab) {
  return NODES.findLast((name) => name !== leader(lab));
}
