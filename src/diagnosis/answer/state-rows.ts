/** The rows of an answer that are about the state: suspects, broken objects, what is fine, and the last changes. */

import { distinct, groupBy } from '../../common/collections.ts';
import { iso } from '../../common/iso.ts';
import { counted } from '../../common/plural.ts';
import { listAndCount } from '../../common/shorten.ts';
import type { ApiObject } from '../../input/objects/api-object.ts';
import { componentName, hasOwnLog } from '../../system/node.ts';
import { WORKLOADS } from '../../system/objects/cluster.ts';
import { describeObject, type Fault } from '../../system/objects/find-problems.ts';
import { isDown, isRetired, replicasOf } from '../../system/objects/pods.ts';
import { type Conclusion, isSerious } from '../causes/ranking/conclusions.ts';
import type { StateDiagnosis } from '../causes/ranking/faults.ts';
import { chainOf } from '../causes/ranking/ranked.ts';
import type { Analysis, Finding } from './types.ts';

const MAX_SUSPECTS = 3;
const NAMES_SHOWN = 8;

/** If an object is broken: the culprits of the first finding, and of those that come from objects or are confirmed and go on. */
export function suspectRows(
  shown: readonly Conclusion[],
  findings: readonly Finding[],
  state: StateDiagnosis | undefined,
): NonNullable<Analysis['suspects']> {
  if (!shown.some(({ ranked }) => ranked.lead.fault)) return [];
  return shown
    .flatMap(({ ranked, role, culprits, nodes }, i) => {
      const { fault } = ranked.lead;
      const [finding, [line] = []] = [findings[i], findings[i]?.evidence];
      const counts =
        role === 'root-cause' &&
        isSerious(ranked) &&
        (fault || i === 0 || (ranked.isConfirmed && finding?.end === null));
      if (!counts || !finding || !line || culprits.length === 0) return [];
      const effects = state?.faults.filter(({ cause }) => cause && cause === fault) ?? [];
      const victims = fault
        ? []
        : shown.flatMap((one) => (chainOf(one.ranked).includes(ranked) ? one.nodes : []));
      const serviceOf = (name: string): string => state?.map.serviceOf(name) ?? name;
      const own = new Set(culprits.map(({ name }) => serviceOf(name)));
      const names = [
        ...effects.flatMap((one) => one.culprits),
        ...distinct(nodes, victims)
          .filter(hasOwnLog)
          .map(({ name }) => name),
      ];
      const suffering = distinct(names.map(serviceOf)).filter((name) => !own.has(name));
      return {
        component: fault ? componentOf(fault) : listAndCount(culprits.map(componentName), NAMES_SHOWN),
        why: [finding.title.replace(/^unconfirmed: /, '')],
        file: line.file,
        line: line.line,
        ...(suffering.length > 0 && { suffering }),
      };
    })
    .slice(0, MAX_SUSPECTS);
}

/** The kinds that are a component themselves. Any other object comes with its user. */
const COMPONENTS = new Set(['Pod', 'Container', 'Node', 'Job', 'Workload', 'Compose service', ...WORKLOADS]);

function componentOf({
  object: {
    kind,
    metadata: { name },
  },
  culprits,
}: Fault): string {
  const users = listAndCount(culprits, NAMES_SHOWN);
  if (COMPONENTS.has(kind)) return users;
  if (kind === 'Unit') return users === name ? name : `${name} on ${users}`;
  return users === name ? `${kind} ${name}` : `${kind} ${name} of ${users}`;
}

/** The fields about objects. None if no object was observed. */
export function stateRows(
  state: StateDiagnosis | undefined,
): Pick<Analysis, 'objects' | 'objects_fine' | 'rollouts'> {
  if (state === undefined) return {};
  const { faults, rollouts, cluster } = state;
  const fine = describeFine(state);
  return {
    objects: faults.map((fault) => {
      const {
        text,
        evidence: [{ file, line }],
        members,
        culprits,
      } = fault;
      const isMany = members.length > 1 && culprits.length > 1;
      return {
        object: describeObject(fault),
        problem: isMany ? `${text} (the same for ${listAndCount(culprits.slice(1), NAMES_SHOWN)})` : text,
        file,
        line,
      };
    }),
    ...(fine && { objects_fine: fine }),
    rollouts: rollouts.map((one) => ({
      object: describeObject(one),
      ...(one.timeMs !== undefined && cluster.clock.basis !== 'none' && { time: iso(one.timeMs) }),
      change: one.text,
      file: one.place.file,
      line: one.place.line,
    })),
  };
}

/** The noun under which each kind that has a check is counted. */
const NOUNS: Readonly<Record<string, string>> = {
  Pod: 'pod',
  Container: 'container',
  ...Object.fromEntries(WORKLOADS.map((kind) => [kind, 'workload'])),
  Service: 'Service',
  PersistentVolumeClaim: 'claim',
  Node: 'node',
  Unit: 'unit',
};

/** `10 of 11 pods, 12 Services, 4 nodes`. Events show only some objects, and not that these are fine. */
function describeFine({ cluster, faults }: StateDiagnosis): string {
  const broken = new Set(faults.flatMap(({ members }) => members.map(({ object }) => object)));
  const observed = cluster.all(...Object.keys(NOUNS)).filter(({ form }) => form !== 'events');
  const idle = new Set(
    cluster.pods.filter(
      (pod) => pod.form !== 'events' && !broken.has(pod) && (isRetired(pod) || isDown(pod)),
    ),
  );
  const isFine = (one: ApiObject): boolean => {
    const { wanted = 0, ready = 0 } = replicasOf(one) ?? {};
    return (
      !broken.has(one) &&
      ready >= wanted &&
      !cluster.podsOf(one).some((pod) => broken.has(pod) && isDown(pod))
    );
  };
  const counts = [
    ...groupBy(
      observed.filter((one) => !idle.has(one)),
      ({ kind }) => NOUNS[kind] ?? kind,
    ),
  ].flatMap(([noun, all]) => {
    const fine = all.filter(isFine).length;
    return fine === 0 ? [] : `${fine < all.length ? `${fine} of ` : ''}${counted(all.length, noun)}`;
  });
  const aside =
    counts.length > 0 && idle.size > 0 ? ` (${idle.size} ended or just starting, not counted)` : '';
  return counts.join(', ') + aside;
}
