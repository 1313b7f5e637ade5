// Pods and services as Kubernetes has them, without Kubernetes. Each pod is a host with a name, an address and a log
// of its own; all its packets pass a router, which turns a service's address into that of a ready pod (DNAT).
import { randomInt } from 'node:crypto';
import { cpSync, readFileSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { stopGently } from './faults.mjs';
import { mountFile, run, signal } from './network.mjs';

const ALPHABET = 'bcdfghjklmnpqrstvwxz2456789';
/** How long it takes endpoints to follow a pod that is ready or deleted, and one that died. */
const [LAG_SECONDS, NOTICE_SECONDS] = [2, 6];
/** A deleted pod goes on for so long before its SIGTERM, as with a preStop hook. */
const PRE_STOP_SECONDS = 4;

const letters = (count) => Array.from({ length: count }, () => ALPHABET[randomInt(ALPHABET.length)]).join('');

/** A release of a workload: a new template hash, and the environment of its pods. */
export const template = (env) => ({ hash: letters(randomInt(9, 11)), env });

/**
 * A cluster for `workloads` (name → `argv`, `port` if it has a service, `version`, `stateful`).
 * Every pod finds a copy of the folder `code` in /srv.
 */
export async function createCluster(lab, workloads, code) {
  await lab.addHosts(['router']);
  const router = lab.host('router');
  const settings = ['ip_forward=1', 'conf.all.send_redirects=0', 'conf.eth0.send_redirects=0'];
  for (const [name, value] of settings.map((setting) => setting.split('=')))
    run(router, ['sh', '-c', `echo ${value} > /proc/sys/net/ipv4/${name.replaceAll('.', '/')}`]);
  run(router, ['sh', '-c', 'ip route add 10.244.0.0/16 dev eth0; ip route add 10.96.0.0/16 dev eth0']);
  const services = Object.entries(workloads)
    .filter(([, { port }]) => port)
    .map(([name], i) => ({ name, ip: `10.96.${40 + 37 * i}.${17 + 51 * i}` }));
  const names = services.map(({ name, ip }) => `${ip} ${name}\n`).join('');
  const pods = [];
  let adding = Promise.resolve();
  let number = randomInt(5, 60);

  /** A host behind the router. One is added at a time: the network numbers them. */
  async function addHost(name, machine) {
    adding = adding.then(() => lab.addHosts([name], { own: ['/srv'] }));
    await adding;
    const host = lab.host(name);
    number += randomInt(1, 6);
    host.ip = `10.244.${machine}.${number}`;
    const address = `ip address flush dev eth0; ip address add ${host.ip}/32 dev eth0`;
    run(host, ['sh', '-c', `${address}; ip route add default via ${router.ip} dev eth0 onlink`]);
    mountFile(host, '/etc/hosts', `127.0.0.1 localhost\n${host.ip} ${name}\n${names}`);
    cpSync(code, join(host.dir, 'srv'), { recursive: true });
    return host;
  }

  /** Changes a pod's state (`endpoint`, `cut`) and writes the router's rules anew. */
  function set(pod, state) {
    Object.assign(pod, state);
    const nat = services.flatMap(({ name, ip }) =>
      pods
        .filter(({ workload, endpoint }) => workload === name && endpoint)
        .map((one, i, all) => {
          const share = `-m statistic --mode random --probability ${1 / (all.length - i)}`;
          return `-A PREROUTING -d ${ip} ${share} -j DNAT --to-destination ${one.ip}`;
        }),
    );
    const drops = pods
      .filter(({ cut }) => cut)
      .flatMap(({ ip }) => [`-A FORWARD -s ${ip} -j DROP`, `-A FORWARD -d ${ip} -j DROP`]);
    const refuse = '-A FORWARD -d 10.96.0.0/16 -p tcp -j REJECT --reject-with tcp-reset';
    const rules = ['*nat', ...nat, 'COMMIT', '*filter', ...drops, refuse, 'COMMIT', ''];
    run(router, ['iptables-restore'], { input: rules.join('\n') });
  }

  /** Starts a pod's container; resolves when it has ended. */
  function start(pod) {
    const { argv, version } = workloads[pod.workload];
    const env = { VERSION: version, ...pod.template.env };
    lab.say(`container of ${pod.name} started`);
    return new Promise((resolve) => lab.start(pod, argv, { env }).once('exit', resolve));
  }

  /** Waits until a pod listens, and then for the endpoints. */
  async function ready(pod) {
    const { port } = workloads[pod.workload];
    const listener = `:${port?.toString(16).toUpperCase().padStart(4, '0')} 00000000:0000 0A`;
    const listens = () => !port || readFileSync(`/proc/${pod.holder.pid}/net/tcp`, 'utf8').includes(listener);
    await lab.until(`${pod.name} listens`, listens);
    await lab.sleep(LAG_SECONDS);
    set(pod, { endpoint: true });
    lab.say(`${pod.name} ready`);
  }

  /** A new pod whose container is not yet started. */
  async function schedule({ workload, machine, template }) {
    const suffix = workloads[workload].stateful ? '0' : `${template.hash}-${letters(5)}`;
    const pod = await addHost(`${workload}-${suffix}`, machine);
    pods.push(Object.assign(pod, { workload, machine, template }));
    lab.node(pod.name, pod);
    return pod;
  }

  /** A new pod, as `like` (a pod, or its `workload`, `machine` and `template`) but for `changes`, when it is ready. */
  async function create(like, changes) {
    const pod = await schedule({ ...like, ...changes });
    void start(pod);
    await ready(pod);
    return pod;
  }

  /** A pod that has ended is no more: nothing answers at its address. */
  function forget(pod) {
    run(pod.network, ['ip', 'link', 'set', pod.port, 'down']);
    set(pod, { endpoint: false, gone: true });
  }

  /** Deletes a pod gracefully. */
  async function remove(pod) {
    lab.say(`${pod.name} deleted`);
    await lab.sleep(LAG_SECONDS);
    set(pod, { endpoint: false });
    await lab.sleep(PRE_STOP_SECONDS - LAG_SECONDS);
    await stopGently(pod);
    forget(pod);
  }

  /** Kills a pod's container; resolves when the endpoints have followed. */
  async function kill(pod) {
    lab.say(`SIGKILL to ${pod.name}`);
    signal(pod, 'SIGKILL');
    await lab.sleep(NOTICE_SECONDS);
    set(pod, { endpoint: false });
  }

  /** Starts a new container in a pod; the log of the one before is lost. */
  async function restart(pod) {
    truncateSync(lab.logOf(pod));
    void start(pod);
    await ready(pod);
  }

  /** Replaces pods by those of another template, one by one, the new one first. Returns the new ones. */
  async function roll(old, template) {
    const [fresh, removals] = [[], []];
    for (const pod of old) {
      fresh.push(await create(pod, { template }));
      removals.push(remove(pod));
    }
    await Promise.all(removals);
    return fresh;
  }

  const of = (name) => pods.filter(({ workload, gone }) => workload === name && !gone);
  const on = (wanted) => pods.filter(({ machine, gone }) => machine === wanted && !gone);
  return { pods, of, on, addHost, set, schedule, start, create, forget, remove, kill, restart, roll };
}
