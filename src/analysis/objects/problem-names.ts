/**
 * Names for a problem of a cluster object: how an answer names the suspect, and the names by which log lines may refer
 * to the problem. A problem's *culprits* are the components to blame, such as the users of a missing Secret.
 */

import { distinct } from '#common/collections';
import { listAndCount } from '#common/shorten';
import type { SystemMap } from '#telemetry/system/map';
import { WORKLOADS } from '#telemetry/system/objects/cluster';
import type { ProblemGroup } from './find-problems.ts';
import type { ObjectProblem } from './problem.ts';
import { PROCESS } from './processes.ts';

const NAMES_SHOWN = 8;

/** The kinds that are components themselves. Other objects, such as Secrets, are named together with their users. */
const COMPONENTS = new Set([
  'Pod',
  'Container',
  'Node',
  'Job',
  'Workload',
  'Compose service',
  PROCESS,
  ...WORKLOADS,
]);

/** `orders`, `Secret db-login of orders`, `kubelet on node-3`. */
export function suspectName({
  object: {
    kind,
    metadata: { name },
  },
  culprits,
}: ProblemGroup): string {
  const users = listAndCount(culprits, NAMES_SHOWN);
  if (COMPONENTS.has(kind)) return users;
  if (kind === 'Unit') return users === name ? name : `${name} on ${users}`;
  return users === name ? `${kind} ${name}` : `${kind} ${name} of ${users}`;
}

/**
 * The names and addresses by which a log line may refer to a problem. For a wrong address or a systemd unit, the
 * culprit's own name is too general and is left out.
 */
export function namesOf({ names = [], culprits, depth, object }: ObjectProblem, map: SystemMap): string[] {
  if (depth === 'address' || object.kind === 'Unit') return [...names];
  const components = distinct(
    culprits,
    culprits.map((name) => map.serviceOf(name)),
  );
  return [...names, ...components, ...components.flatMap((name) => map.addressesOf(name))];
}

/** Whether a text in lower case has a name as a whole word. */
export function mentions(text: string, name: string): boolean {
  const wanted = name.toLowerCase();
  for (let at = wanted === '' ? -1 : text.indexOf(wanted); at >= 0; at = text.indexOf(wanted, at + 1)) {
    const isStart = wanted.startsWith(':') || !/[\w-]/.test(text[at - 1] ?? '');
    if (isStart && !/[\w-]/.test(text[at + wanted.length] ?? '')) return true;
  }
  return false;
}
