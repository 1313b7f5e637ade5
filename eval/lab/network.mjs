// A private network of hosts: one namespace holds a bridge; each host is a set of namespaces (network, mounts,
// host name, processes) joined to it by a veth pair. Nothing touches the machine's own network, and all of it
// vanishes with the driver: every namespace dies with its first process, and that one dies with the driver.
import { execFileSync, spawn } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';

const NET = '10.90.1';
const NAME_SERVER = `${NET}.253`;
const FIRST_SPARE = 100;
const HOLD = ['sh', '-c', 'mount -t proc proc /proc; echo up; exec "$@" sleep 3600', 'sh'];
const REAP = ['env', '--ignore-signal=CHLD'];

/** Starts the namespace that holds the bridge. Returns the network; `dir` is where hosts keep their files; for `dns` see `shareNames`. */
export async function startNetwork(dir, dns = false) {
  const holder = await holdNamespaces(['--net']);
  const network = { dir, dns, holder, hosts: new Map(), children: [] };
  enter(holder, ['ip', 'link', 'add', 'lab0', 'type', 'bridge']);
  enter(holder, ['ip', 'link', 'set', 'lab0', 'up']);
  return network;
}

/**
 * Adds a host with the next address.
 * `own` lists folders (absolute paths) that it has for itself alone, empty at first; `copied` such that begin as a
 * copy of the machine's. With `reaps`, orphans that end leave no zombies, as under a real init.
 */
export async function addHost(network, name, { own = [], copied = [], reaps = false } = {}) {
  const number = network.hosts.size + 1;
  const holder = await holdNamespaces(['--net', '--uts'], reaps);
  const host = {
    name,
    holder,
    ip: `${NET}.${number}`,
    port: `p${number}`,
    dir: join(network.dir, name),
    network,
  };
  network.hosts.set(name, host);
  const pair = `ip link add ${host.port} type veth peer name eth0 netns ${holder.pid}`;
  enter(network.holder, pair.split(' '));
  enter(network.holder, ['ip', 'link', 'set', host.port, 'master', 'lab0', 'up']);
  run(host, ['hostname', name]);
  run(host, ['ip', 'link', 'set', 'lo', 'up']);
  run(host, ['ip', 'address', 'add', `${host.ip}/24`, 'dev', 'eth0']);
  run(host, ['ip', 'link', 'set', 'eth0', 'up']);
  for (const path of [...own, ...copied]) {
    const mine = join(host.dir, path);
    mkdirSync(mine, { recursive: true, mode: 0o777 });
    execFileSync('chmod', ['777', host.dir, mine]);
    mkdirSync(path, { recursive: true });
    if (copied.includes(path))
      cpSync(path, mine, { recursive: true, dereference: true, preserveTimestamps: true });
    run(host, ['mount', '--bind', mine, path]);
  }
  return host;
}

/** Gives a host an address that none has had. The name server knows of it after `updateNames`. */
export function moveHost(host) {
  const { network, name } = host;
  network.moves = (network.moves ?? 0) + 1;
  run(host, ['ip', 'address', 'flush', 'dev', 'eth0']);
  host.ip = `${NET}.${FIRST_SPARE + network.moves}`;
  run(host, ['ip', 'address', 'add', `${host.ip}/24`, 'dev', 'eth0']);
  writeFile(host, '/etc/hosts', `127.0.0.1 localhost\n${host.ip} ${name}\n`);
}

/** Gives every host the names of all: in its /etc/hosts, or with `network.dns` its own alone and a name server for the rest. */
export function shareNames(network) {
  const hosts = [...network.hosts.values()];
  if (network.dns) updateNames(network);
  for (const host of hosts) {
    mountFile(host, '/etc/hosts', `127.0.0.1 localhost\n${linesOf(network.dns ? [host] : hosts)}`);
    if (network.dns) mountFile(host, '/etc/resolv.conf', `nameserver ${NAME_SERVER}\n`);
  }
}

const linesOf = (hosts) => hosts.map((host) => `${host.ip} ${host.name}\n`).join('');

/**
 * Has the name server know the hosts that are not `unlisted`; starts it if need be. It is dnsmasq on the bridge itself,
 * where no fault hits it: a host that is cut off finds no names either.
 */
export function updateNames(network) {
  const file = join(network.dir, 'names');
  writeFileSync(file, linesOf([...network.hosts.values()].filter(({ unlisted }) => !unlisted)));
  if (network.nameServer !== undefined) return network.nameServer.kill('SIGHUP');
  enter(network.holder, ['ip', 'address', 'add', `${NAME_SERVER}/24`, 'dev', 'lab0']);
  const dnsmasq = `dnsmasq --no-daemon --conf-file= --no-resolv --no-hosts --local=/#/ --addn-hosts=${file}`;
  const argv = `--pdeathsig KILL nsenter -t ${network.holder.pid} -n -- ${dnsmasq}`.split(' ');
  network.nameServer = spawn('setpriv', argv, { stdio: 'ignore' });
  network.children.push(network.nameServer);
  execFileSync('sleep', ['0.5']);
}

/** Puts a file over one of the machine's, for this host alone. */
export function mountFile(host, path, text) {
  const mine = writeFile(host, path, text);
  run(host, ['mount', '--bind', mine, path]);
}

/** Writes a file below the host's folder; returns where. */
export function writeFile(host, path, text, mode = 0o644) {
  const mine = join(host.dir, path);
  mkdirSync(dirname(mine), { recursive: true });
  writeFileSync(mine, text, { mode });
  return mine;
}

/** The command line that runs `argv` on a host, as `user` when given. */
export function onHost(host, argv, user) {
  const as =
    user === undefined ? [] : ['setpriv', `--reuid=${user}`, `--regid=${user}`, '--init-groups', '--'];
  return ['nsenter', '-t', String(host.holder.pid), '-n', '-m', '-u', '-p', '--', ...as, ...argv];
}

/** Runs a command on a host to its end (at most 20 s). Returns its output; throws with what it wrote when it fails. */
export function run(host, argv, { user, input, seconds = 20, env } = {}) {
  const [command, ...rest] = onHost(host, argv, user);
  const options = {
    encoding: 'utf8',
    timeout: seconds * 1000,
    input,
    env: { ...process.env, TZ: 'UTC', ...env },
  };
  return execFileSync(command, rest, { ...options, stdio: ['pipe', 'pipe', 'pipe'] });
}

/** Pids (as the machine sees them) of a host's processes whose command line holds `match`; all but the first one. */
export function pidsOn(host, match = '') {
  const own = spaceOf(host);
  if (own === undefined) return [];
  return pidsIn((space) => space === own).filter((pid) => {
    try {
      return pid !== host.holder.pid && commandLine(pid).includes(match);
    } catch {
      return false;
    }
  });
}

/** Sends a signal to a host's processes whose command line holds `match`. */
export function signal(host, name, match = '') {
  for (const pid of pidsOn(host, match)) send(pid, name);
}

/** Pids of all processes in spaces of process ids of which `isWanted` is true. */
function pidsIn(isWanted) {
  return readdirSync('/proc')
    .filter((pid) => /^\d+$/.test(pid))
    .map(Number)
    .filter((pid) => {
      try {
        return isWanted(readlinkSync(`/proc/${pid}/ns/pid`));
      } catch {
        return false;
      }
    });
}

/** The space of process ids of a host; undefined when it is gone. */
function spaceOf({ holder }) {
  const space = `/proc/${holder.pid}/ns/pid`;
  return existsSync(space) ? readlinkSync(space) : undefined;
}

function send(pid, name) {
  try {
    process.kill(pid, name);
  } catch {
    // It ended by itself meanwhile.
  }
}

/** Ends every namespace, and so every process in them. All stand still first: none logs the end of another. */
export function stopNetwork(network) {
  const spaces = new Set([...network.hosts.values()].map(spaceOf));
  for (const pid of pidsIn((space) => spaces.has(space))) send(pid, 'SIGSTOP');
  for (const child of network.children) child.kill('SIGKILL');
  for (const { holder } of [...network.hosts.values(), network]) holder.child.kill('SIGKILL');
}

function commandLine(pid) {
  return readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ');
}

/** A process that holds new namespaces; it dies with this one, and takes all that runs in them with it. */
function holdNamespaces(kinds, reaps = false) {
  const argv = [
    '--pdeathsig',
    'KILL',
    'unshare',
    '--mount',
    '--pid',
    '--fork',
    '--kill-child',
    ...kinds,
    ...HOLD,
    ...(reaps ? REAP : []),
  ];
  const child = spawn('setpriv', argv, { stdio: ['ignore', 'pipe', 'inherit'] });
  return new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('exit', (code) =>
      reject(new Error(`no namespaces (root is needed): unshare ended with ${code}`)),
    );
    child.stdout.once('data', () => {
      const [pid] = readFileSync(`/proc/${child.pid}/task/${child.pid}/children`, 'utf8')
        .split(' ')
        .map(Number);
      child.stdout.destroy();
      resolve({ pid, child });
    });
  });
}

function enter(holder, argv) {
  execFileSync('nsenter', ['-t', String(holder.pid), '-n', '--', ...argv]);
}
