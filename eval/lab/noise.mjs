// What goes on around a cluster in production and is no part of its incident.
import { fileURLToPath } from 'node:url';
import { addHost } from './network.mjs';

const NEIGHBOUR = fileURLToPath(new URL('./services/neighbour.mjs', import.meta.url));

/** From which second after the cluster is up, and for how many. */
export const NOISES = { always: [0, 1_800], sweep: [20, 25] };

/**
 * Starts a neighbour that checks, scans and tries to log in at every port of the cluster. It has trouble of its own; where
 * that lasts, its log is among those of a run with a fault. No scenario sees its host.
 */
export async function startNoise(lab, network, kind) {
  const ports = lab.hosts().flatMap((host) => portsOf(lab, host));
  const host = await addHost(network, 'neighbour');
  host.aside = true;
  const log = lab.scenario.pattern === 'none' || kind === 'sweep' ? null : 'neighbour.log';
  lab.start(host, ['node', NEIGHBOUR, ...NOISES[kind].map(String), ...ports], { log });
  lab.say(`noise (${kind}): a neighbour calls ${ports.join(' ')}`);
}

/** `address:port` of what listens on a host for other hosts. */
function portsOf(lab, host) {
  const lines = lab.ask(host, ['ss', '-ltnH'])?.split('\n') ?? [];
  const local = lines
    .map((line) => line.split(/\s+/)[3] ?? '')
    .filter((at) => !/^(?:127\.|\[::1\]|$)/.test(at));
  return [...new Set(local.map((at) => `${host.ip}:${at.split(':').at(-1)}`))];
}
