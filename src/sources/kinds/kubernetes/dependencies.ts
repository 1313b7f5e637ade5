/**
 * Chooses the Kubernetes namespaces whose objects a fetch saves: the namespaces of the selected pods, and those that
 * these pods call. Each is saved whole, because a pod may call any Service of its namespace by a name that only its
 * code or a ConfigMap holds.
 */

import { distinct } from '#common/collections';
import { asString, membersOf, objectsIn, parseJson } from '#common/json';
import { counted } from '#common/plural';
import { listAndCount } from '#common/shorten';
import type { Missing } from '#formats/captures/entry';
import { asRefusal, CommandRefusal, type Program } from '../containers/program.ts';
import { isList, knownNamespaces, NAMESPACE } from './inventory.ts';
import { namespaceFlags, type Pod, podsIn } from './pods.ts';

/**
 * Each namespace takes up to 19 files, one for each kind of object, and a capture (a fetch's folder) holds a limited
 * number.
 */
const MAX_NAMESPACES = 100;
const NAMES_SHOWN = 5;
const WORKLOADS = 'deployments,statefulsets,daemonsets,jobs';
/** Revisions have the labels of their pods, which a workload itself may lack. */
const REVISIONS = 'replicasets,controllerrevisions';

/** Each namespace is a name, `*` for all, or empty for the namespace of kubectl's context. */
export interface PodSelection {
  /** What the source's configuration allows. */
  configured: readonly string[];
  /** What the call asks for. */
  namespaces: readonly string[];
  selector: string;
}

interface SavedNamespaces {
  /** Empty if nothing is selected, so that a mistyped name gives an error and no capture. */
  saved: string[];
  /** The saved namespaces that the call did not ask for. */
  outside: string[];
  missing: Missing[];
  warnings: string[];
}

/** @param pods the selected pods */
export async function findDependencies(
  kubectl: Program,
  { configured, namespaces, selector }: PodSelection,
  pods: readonly Pod[],
): Promise<SavedNamespaces> {
  const found = [pods.map(({ metadata }) => metadata.namespace)];
  for (const namespace of namespaces)
    if (namespace === '*' || podsIn(namespace, pods).length === 0)
      found.push(await namespacesOfWorkloads(kubectl, namespace, selector));
  const isWhole = selector === '' && isList(namespaces) && found.flat().length > 0;
  const candidates = distinct(...found, isWhole ? namespaces : []);
  const called = (await calledNamespaces(kubectl, configured, pods)).filter(
    (name) => !candidates.includes(name),
  );
  const barred = isList(configured) ? called.filter((name) => !configured.includes(name)) : [];
  const wanted = [...candidates, ...called.filter((name) => !barred.includes(name))];
  const [saved, rest] = [wanted.slice(0, MAX_NAMESPACES), wanted.slice(MAX_NAMESPACES)];
  const list = (names: string[]): string =>
    `${counted(names.length, 'namespace')} (${listAndCount(names, NAMES_SHOWN)})`;
  const why = `A capture holds those of ${MAX_NAMESPACES} namespaces. Narrow "scope".`;
  return {
    saved,
    outside: saved.filter(
      (name) => called.includes(name) && namespaces[0] !== '*' && !namespaces.includes(name),
    ),
    missing: rest.length > 0 ? [{ what: `objects of ${list(rest)}`, why }] : [],
    warnings:
      barred.length > 0
        ? [`The pods name Services in ${list(barred)} that the source's configuration does not allow.`]
        : [],
  };
}

/** Finds selected workloads that have no pod, as when a quota refuses them. Forbidden kinds are skipped. */
async function namespacesOfWorkloads(
  kubectl: Program,
  namespace: string,
  selector: string,
): Promise<string[]> {
  const kinds = selector === '' ? WORKLOADS : `${WORKLOADS},${REVISIONS}`;
  const flags = [...namespaceFlags(namespace), `--selector=${selector}`, '--output=json'];
  const { items } = membersOf(parseJson(await kubectl.text(['get', kinds, ...flags], () => {})));
  return objectsIn(items).flatMap(({ metadata }) => asString(membersOf(metadata).namespace) ?? []);
}

/**
 * The namespaces in the host names of the pods' variables and arguments. `db.data.svc` names one for certain.
 * `db.data` and `db-0.db.data` look like any domain, so they count only if that namespace is known to exist.
 */
async function calledNamespaces(
  kubectl: Program,
  configured: readonly string[],
  pods: readonly Pod[],
): Promise<string[]> {
  const texts = pods
    .flatMap(({ spec }) => [...spec.initContainers, ...spec.containers])
    .flatMap(({ env, command, args }) => [...env.map(({ value }) => value), ...command, ...args]);
  const hosts = distinct(texts).flatMap((text) => text.match(/[\w.-]+/g) ?? []);
  const [certain, possible] = [new Set<string>(), new Set<string>()];
  for (const labels of hosts.map((host) => host.split('.'))) {
    const end = labels.indexOf('svc', 2);
    const name = labels[(end < 0 ? labels.length : end) - 1] ?? '';
    // Many pods name the API server, whose Service has no pods.
    if (!NAMESPACE.test(name) || (labels[0] === 'kubernetes' && name === 'default')) continue;
    if (end >= 0) certain.add(name);
    else if (labels.length === 2 || labels.length === 3) possible.add(name);
  }
  if (possible.size === 0) return [...certain];
  const known = await knownNamespaces(kubectl, configured).catch(asRefusal);
  const existing = known instanceof CommandRefusal ? [] : known.filter((name) => possible.has(name));
  return distinct([...certain], existing);
}
