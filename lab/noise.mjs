// What goes on around a cluster in production and is no part of its incident.
import { fileURLToPath } from 'node:url';
import { addHost } from './network.mjs';

const NEIGHBOUR = fileURLToPath(new URL('./services/neighbour.mjs', import.meta.url));

/**
 * Starts a neighbour that checks, scans and tries to log in at every port of the cluster, to the end of the run. It has
 * lasting trouble of its own; its log is among those of a run with a fault. No scenario sees its host.
 */
export async function startNoise(lab, network) {
  const ports = lab.hosts().flatMap((host) => portsOf(lab, host));
  const host = await addHost(network, 'neighbour');
  host.aside = true;
  const log = lab.scenario.pattern === 'none' ? null : 'neighbour.log';
  lab.start(host, ['node', NEIGHBOUR, ...ports], { log });
  lab.say(`noise: a neighbour calls ${ports.join(' ')}`);
}

/** `address:port` of what listens on a host for other hosts. */
function portsOf(lab, host) {
  const lines = lab.ask(host, ['ss', '-ltnH'])?.split('\n') ?? [];
  const local = lines
    .map((line) => line.split(/\s+/)[3] ?? '')
    .filter((at) => !/^(?:127\.|\[::1\]|$)/.test(at));
  return [...new Set(local.map((at) => `${host.ip}:${at.split(':').at(-1)}`))];
}
