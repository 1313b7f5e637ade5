// dqlite: four nodes of its own key-value server (three vote, one stands by), the gates of a marina that write to them.
import { runErrands } from '../errands.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  flap,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { run } from '../network.mjs';
import { terminate } from '../operations.mjs';
import { revivedAmong } from '../responses.mjs';

const NODES = ['quay1', 'quay2', 'quay3', 'quay4'];
const DATA = '/srv/data';
const LONG = { seconds: 30, after: 14 };

const addressOf = (host) => `${host.ip}:9001`;
const folderOf = (host) => `${DATA}/${addressOf(host)}`;
const revived = revivedAmong(NODES, 'dqlite-demo');

export const system = {
  name: 'dqlite',
  packages: ['go-dqlite', 'curl'],
  version: ['dpkg-query', '--show', 'libdqlite0'],
  logFormat: 'Go log: "date time api-address: LEVEL: message"; the gates: "time LEVEL message"',
  async prepare(lab) {
    await lab.addHosts([...NODES, 'gates'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    for (const host of NODES.map(lab.host)) smallDisk(host, DATA, '96m');
  },
  async startHost(lab, host) {
    if (!NODES.includes(host.name)) return;
    const join = host.name === NODES[0] ? [] : ['--join', addressOf(lab.host(NODES[0]))];
    // Without --verbose it logs nothing at all, not even errors.
    const settings = `--verbose --api ${host.ip}:8001 --db ${addressOf(host)} --dir ${DATA}`;
    lab.start(host, ['dqlite-demo', ...settings.split(' '), ...join]);
    await lab.sleep(1.5);
  },
  async ready(lab) {
    await lab.until('three voters', () => voters(lab).length === 3, 60);
    // The list of peers is saved every 30 s; a node that restarts before that finds nobody.
    const knowsAll = (host) =>
      lab.ask(host, ['grep', '-c', 'Address', `${folderOf(host)}/cluster.yaml`]) === '4';
    await lab.until('each knows all', () => NODES.map(lab.host).every(knowsAll), 60);
  },
  load(lab) {
    const errands = NODES.map((name) => [`note a boat at ${name}`, put(name, 'berth$((i % 40))', 'boat$i')]);
    runErrands(lab, lab.host('gates'), Object.fromEntries(errands), { patience: 6 });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(NODES, { stop: terminate, settleSeconds: 6 }),
    'healthy-regatta': planned(
      '600 boats of a regatta are entered at once',
      (lab) => {
        const script = `for i in $(seq 600); do (${put('quay2', 'entry$i', 'boat$i')}); done`;
        lab.start(lab.host('gates'), ['bash', '-c', script]);
      },
      { seconds: 20, after: 8 },
    ),
    'leader-crash': crash(leader, LONG),
    'leader-pause': pause(leader, LONG),
    'isolate-follower': cutOff((lab) => followers(lab)[0], LONG),
    'cut-pair': cutPair('quay3', 'quay1', {
      also: ['network-partition'],
      culpritsAccepted: ['quay3', 'quay1'],
      ...LONG,
    }),
    'two-voters-crash': crash((lab) => [leader(lab), followers(lab)[0]], {
      pattern: 'quorum-loss',
      also: ['node-crash'],
      ...LONG,
    }),
    flapping: flap(leader, { times: 3, downSeconds: 8, upSeconds: 7, after: 8 }),
    'disk-full': revived({
      ...fillDisk(leader, DATA, { also: ['node-crash'], ...LONG }),
      // Raft sets its segments aside in advance: only many writes use them up.
      leadUp: (lab, [host]) => {
        const photo = put(host.name, 'photo', '@/srv/photo');
        const errand = `head -c 400000 /dev/urandom | base64 -w0 > /srv/photo; ${photo}`;
        runErrands(lab, lab.host('gates'), { 'store a photo': errand }, { everySeconds: 0.2, patience: 6 });
      },
    }),
    'metadata-damaged': crashLoop((lab) => followers(lab)[0], {
      fault:
        'kill -9 on {culprits}, its Raft metadata overwritten, started 5 times in vain, later restored and started',
      also: ['node-crash', 'data-corruption'],
      spoil: (_lab, host) => {
        const damage = 'for file in metadata*; do dd if=/dev/urandom of=$file bs=32 count=1; done';
        run(host, ['sh', '-ec', `cp -a ${folderOf(host)} /srv/copy; cd ${folderOf(host)}; ${damage}`]);
      },
      mend: (_lab, host) =>
        run(host, ['sh', '-ec', `rm -r ${folderOf(host)}; mv /srv/copy ${folderOf(host)}`]),
    }),
  },
};

/** The server answers an error with status 200, too. A write that meets another is tried again. */
function put(name, key, value) {
  const call = `curl -sS -X PUT -H Expect: -d "${value}" http://${name}:8001/${key}`;
  const tries = `for try in 1 2 3 4 5; do said=$(${call} 2>&1); [[ $said = *locked* ]] || break; sleep 0.1; done`;
  return `${tries}; [ "$said" = done ] || { echo "$said"; exit 1; }`;
}

function shell(lab, command) {
  const servers = NODES.map(lab.host).map(addressOf).join(',');
  return lab.ask(lab.host('gates'), ['dqlite', '-s', servers, 'demo', command], { seconds: 5 }) ?? '';
}

function voters(lab) {
  const members = shell(lab, '.cluster');
  return NODES.filter((name) => members.includes(`${addressOf(lab.host(name))}|voter`));
}

function leader(lab) {
  const address = shell(lab, '.leader');
  return NODES.find((name) => address === addressOf(lab.host(name)));
}

function followers(lab) {
  const first = leader(lab);
  return voters(lab).filter((name) => name !== first);
}
