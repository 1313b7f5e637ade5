/** Puts broken objects, silent nodes and the culprits of findings beside the table, and ranks them all. */

import { distinct, soleItem } from '../../../common/collections.ts';
import { clock } from '../../../common/format-numbers.ts';
import { listAndCount } from '../../../common/shorten.ts';
import type { Difference } from '../../../requests/difference.ts';
import { ALARMING, rankSuspects, type Suspect } from '../../../requests/suspects.ts';
import type { SystemMap } from '../../../system/map.ts';
import { componentName, hasOwnLog } from '../../../system/node.ts';
import { WORKLOADS } from '../../../system/objects/cluster.ts';
import type { Fault } from '../../../system/objects/find-problems.ts';
import type { ChangeList } from '../../changes/find-changes.ts';
import type { Episode } from '../../episodes/episode.ts';
import type { Conclusion } from './conclusions.ts';
import { isSerious } from './conclusions.ts';
import type { StateDiagnosis } from './faults.ts';
import { chainOf } from './ranked.ts';

/** A conclusion with its sentence and its first line. */
export interface Stated {
  readonly conclusion: Conclusion;
  readonly why: string;
  readonly file: string;
  readonly line: number;
}

const NAMES_SHOWN = 8;
/** They are chosen, not fitted. `unconfirmed` is added to half of a finding's confidence. */
const HARM = { unconfirmed: 0.3, unexplained: 0.3, silent: 0.35, later: 0.6, otherEpisode: 0.5 };

/**
 * The suspects of an analysis. There are none unless something did harm, or a symptom was reported and the table has a
 * difference that can explain one.
 * @param episodes those that the answer lists
 */
export function findSuspects(
  { table, map, span }: ChangeList,
  episodes: readonly Episode[],
  stated: readonly Stated[],
  state: StateDiagnosis | undefined,
  hasSymptom: boolean,
): Suspect[] {
  const [first] = episodes;
  const incident =
    first && first.background !== 'startup' && first.background !== 'stray' && first.harm !== 'low'
      ? first
      : undefined;
  const conclusions = stated.map(({ conclusion }) => conclusion);
  const findings = stated.flatMap((one, i): Difference | [] => {
    const { ranked, role, culprits, interval } = one.conclusion;
    const { fault, candidate } = ranked.lead;
    const isFirm = ranked.isConfirmed || fault !== undefined;
    const counts =
      i === 0
        ? isFirm || incident || ranked.severity !== 'medium'
        : fault || (isFirm && interval.endMs === undefined);
    const isRow = candidate.message.id === 'requests';
    return role === 'root-cause' && isSerious(ranked) && counts && !isRow && culprits.length > 0
      ? findingRow(one, i, conclusions, map, state)
      : [];
  });
  const own = new Set(first?.circumstances.suspects.flatMap(({ reasons }) => reasons));
  const listed = new Set(
    episodes.flatMap(({ circumstances }) => circumstances.suspects).flatMap(({ reasons }) => reasons),
  );
  const rows = table.flatMap((row): Difference | [] => {
    if (row.fault && own.size > 0 && first?.fitsSymptom && !own.has(row))
      return { ...row, harm: row.harm * HARM.otherEpisode };
    return listed.has(row) || row.scope === 'circumstance' || (hasSymptom && !row.fault) ? row : [];
  });
  const isAsked = first?.fitsSymptom || first === incident;
  const episode =
    isAsked && first?.startMs !== undefined ? { startMs: first.startMs, endMs: first.endMs } : undefined;
  const suspects = rankSuspects([...findings, ...silentRows(incident, map), ...rows], map, {
    endMs: span.endMs,
    episode,
  });
  return suspects.filter(({ score }) => score >= ALARMING || (suspects[0]?.score ?? 0) >= 2 * ALARMING);
}

function findingRow(
  { conclusion: { ranked, culprits, nodes, confidence }, ...place }: Stated,
  position: number,
  conclusions: readonly Conclusion[],
  map: SystemMap,
  state: StateDiagnosis | undefined,
): Difference {
  const { fault, pattern } = ranked.lead;
  const effects = state?.faults.filter(({ cause }) => cause && cause === fault) ?? [];
  const victims = fault
    ? []
    : conclusions.flatMap((one) => (chainOf(one.ranked).includes(ranked) ? one.nodes : []));
  const services = distinct(culprits.map(({ name }) => map.serviceOf(name)));
  const names = [
    ...effects.flatMap((one) => one.culprits),
    ...distinct(nodes, victims)
      .filter(hasOwnLog)
      .map(({ name }) => name),
  ];
  const component = fault ? componentOf(fault) : listAndCount(culprits.map(componentName), NAMES_SHOWN);
  const isUnexplained = !fault && pattern.id === 'program-error';
  const harm = ranked.isConfirmed ? 1 : isUnexplained ? HARM.unexplained : HARM.unconfirmed + confidence / 2;
  return {
    measure: 'state',
    component,
    service: soleItem(services) ?? component,
    harm: harm * HARM.later ** Math.min(position, 2),
    scope: isUnexplained ? 'inclusive' : 'own',
    // The order of the findings has allowed for their times.
    period: undefined,
    suffering: distinct(names.map((name) => map.serviceOf(name))).filter((name) => !services.includes(name)),
    ...place,
  };
}

/** The node that stopped logging just before others complained. */
function silentRows(episode: Episode | undefined, map: SystemMap): Difference[] {
  const { event, nodes: [node] = [], sample, startMs, endMs } = episode?.suspect ?? {};
  if (!sample || node === undefined || startMs === undefined || event === 'shutdown') return [];
  const why = `it ${event === 'exited' ? 'exited' : 'stopped logging'} at ${clock(startMs)}, before others complained`;
  const { file, line } = sample;
  return [
    {
      measure: 'state',
      component: node,
      service: map.serviceOf(node),
      harm: HARM.silent,
      scope: 'own',
      period: { startMs, endMs },
      why,
      file,
      line,
    },
  ];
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
