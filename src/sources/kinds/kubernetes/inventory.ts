/**
 * Decides which Kubernetes namespaces a call may read, and describes their pods. In a list of namespaces, `*` stands
 * for all, and the empty name for the namespace of kubectl's context. `scope` is the call's argument that chooses
 * namespaces.
 */

import { z } from 'zod';
import { distinct } from '#common/collections';
import { sumBy } from '#common/counting';
import { counted } from '#common/plural';
import { UserError } from '#common/user-error';
import { countedListing, labelListings } from '../../listings.ts';
import { type SourceDescription, type SourceQuery, UnknownName } from '../../source.ts';
import { asRefusal, type Program } from '../containers/program.ts';
import { troubleWarnings } from '../containers/reports.ts';
import { containersOf, getItems, listPods, type Pod, workloadOf } from './pods.ts';

export const NAMESPACE = /^[a-z\d](?:[a-z\d-]{0,61}[a-z\d])?$/;
/**
 * Without a `scope`, pods are listed in at most this many namespaces. Their joined names must fit into `scope`, which
 * takes 300 characters.
 */
const MAX_SURVEYED = { namespaces: 10, chars: 300 };
/** Controllers add these to tell releases and single pods apart. */
const GENERATED_LABEL = /(?:-hash|-uid|-generation|pod-index)$/;

/** The namespaces as `namespaceFlags` takes them. */
export function parseNamespaces(text: string, subject: string): string[] {
  if (text === '') return [''];
  if (text === '*' || text === 'all') return ['*'];
  const names = distinct(text.split(',').map((name) => name.trim()));
  if (names.every((name) => NAMESPACE.test(name))) return names;
  throw new UserError(
    `${subject} is "${text.slice(0, 100)}". Expected a name, names separated by commas, or "all".`,
  );
}

/** Only a configured list of names limits `scope`. */
export function namespacesIn(scope: string | undefined, configured: string[]): string[] {
  if (!scope) return configured;
  const chosen = parseNamespaces(scope, '"scope"');
  if (!isList(configured) || chosen.every((name) => configured.includes(name))) return chosen;
  if (chosen[0] === '*') return configured;
  throw new UnknownName(`The source's configuration does not allow the namespace "${scope}".`);
}

/** Whether namespaces are given by name. */
export function isList([first]: readonly string[]): boolean {
  return first !== '' && first !== '*';
}

/** The configured namespaces, or else those of the cluster. */
export async function knownNamespaces(
  kubectl: Program,
  configured: readonly string[],
): Promise<readonly string[]> {
  const named = z
    .object({ metadata: z.object({ name: z.string() }) })
    .transform(({ metadata }) => metadata.name);
  return isList(configured) ? configured : getItems(kubectl, ['namespaces'], named);
}

/** Describes the pods as they are now. If nothing names a namespace, it looks in those of applications. */
export async function describeCluster(
  kubectl: Program,
  configured: string[],
  { scope, selector }: SourceQuery,
  contextNamespace: string,
): Promise<SourceDescription> {
  const warnings: string[] = [];
  const refused = (error: unknown): never[] => {
    warnings.push(asRefusal(error).reason);
    return [];
  };
  const known = await knownNamespaces(kubectl, configured).catch(refused);
  const userNamespaces = known.filter((name) => !name.startsWith('kube-'));
  const isFew =
    userNamespaces.length <= MAX_SURVEYED.namespaces && userNamespaces.join().length <= MAX_SURVEYED.chars;
  let chosen = namespacesIn(scope, configured);
  const isOpen =
    !scope && userNamespaces.length > 0 && (chosen[0] === '*' || (chosen[0] === '' && !contextNamespace));
  if (isOpen) chosen = isFew ? userNamespaces : [''];
  if (isOpen && !isFew)
    warnings.push('Only the namespace of the context was described. Choose another with "scope".');
  const lists: Pod[][] = [];
  for (const namespace of chosen)
    lists.push(await listPods(kubectl, [namespace], selector).catch(chosen.length > 1 ? refused : undefined));
  const pods = lists.flat();
  const namespaces = pods.map(({ metadata }) => metadata.namespace);
  const workloads = pods.map(({ metadata }) => workloadOf(metadata.name));
  const used = countedListing('namespace', namespaces);
  const names = used.values.map(({ value }) => value);
  const labels = pods.flatMap(({ metadata }) => Object.entries(metadata.labels));
  return {
    labels: [
      countedListing('workloads (not a label)', workloads),
      ...labelListings(labels.filter(([name]) => !GENERATED_LABEL.test(name))),
    ],
    scopes: {
      ...used,
      values: [...used.values, ...known.flatMap((value) => (names.includes(value) ? [] : { value }))],
    },
    scope: (isOpen && isFew && names.join()) || scope,
    warnings: [...troubleWarnings(pods.map(troubleOf)), ...warnings],
  };
}

function troubleOf(pod: Pod): { name: string; problems: (string | false)[] } {
  const { phase, containerStatuses } = pod.status;
  const restarts = sumBy(containersOf(pod), ({ restartCount }) => restartCount);
  const isReady =
    phase === 'Succeeded' || (phase === 'Running' && containerStatuses.every(({ ready }) => ready));
  return {
    name: pod.metadata.name,
    problems: [!isReady && 'not ready', restarts > 0 && counted(restarts, 'restart')],
  };
}
