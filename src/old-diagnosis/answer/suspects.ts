/** Puts broken objects, silent nodes and the culprits of findings beside the table, and ranks them all. */

import type { RowOf } from '../../common/answer-fields.ts';
import { distinct, soleItem } from '../../common/collections.ts';
import { clock } from '../../common/format-numbers.ts';
import { overlap } from '../../common/interval.ts';
import { listAndCount, truncateText } from '../../common/shorten.ts';
import type { IncidentPlace } from '../../logs/templates/fingerprint.ts';
import type { Difference } from '../../requests/difference.ts';
import { ALARMING, rankSuspects, type Suspect } from '../../requests/suspects.ts';
import type { SystemMap } from '../../system/map.ts';
import { workloadOf } from '../../system/names.ts';
import { componentName, hasOwnLog } from '../../system/node.ts';
import { suspectName } from '../../system/objects/fault-names.ts';
import type { Conclusion } from '../causes/ranking/conclusions.ts';
import { isSerious } from '../causes/ranking/conclusions.ts';
import type { StateDiagnosis } from '../causes/ranking/faults.ts';
import { chainOf } from '../causes/ranking/ranked.ts';
import type { ClusterTimeline } from '../causes/timeline/timeline.ts';
import type { ChangeList } from '../changes/find-changes.ts';
import { namedCalleeRows } from '../changes/named-callees.ts';
import { shorten } from '../changes/shorten-text.ts';
import type { Episode } from '../episodes/episode.ts';
import type { Symptom } from '../episodes/symptom.ts';
import type { Analysis, Finding } from './types.ts';

/** A conclusion with its sentence and its first line. */
interface Stated {
  readonly conclusion: Conclusion;
  readonly why: string;
  readonly file: string;
  readonly line: number;
}

/** The findings that an answer lists, and the state and the timelines that they come from. */
interface Causes {
  readonly shown: readonly Conclusion[];
  readonly findings: readonly Finding[];
  readonly state: StateDiagnosis | undefined;
  readonly timelines: readonly ClusterTimeline[];
}

const MAX_SUSPECTS = 3;
const MAX_REASONS = 3;
/** The findings and the objects have their reasons in full. */
const TITLE_CHARS = 200;
const NAMES_SHOWN = 8;
/** They are chosen, not fitted. `unconfirmed` is added to half of a finding's confidence. */
const HARM = { unconfirmed: 0.3, unexplained: 0.3, silent: 0.35, logged: 0.4, later: 0.6, otherEpisode: 0.5 };

/**
 * The suspects of an analysis. There are none unless something did harm, or a symptom or a baseline was given and the table has a
 * difference that can explain one.
 * @param episodes those that the answer lists
 */
export function findSuspects(
  { table, map, span, traced, requests }: ChangeList,
  episodes: readonly Episode[],
  { shown, findings: worded, state, timelines }: Causes,
  symptom: Symptom | undefined,
): Suspect[] {
  const stated = shown.flatMap((conclusion, i): Stated | [] => {
    const { title = '', evidence: [first] = [] } = worded[i] ?? {};
    return first
      ? {
          conclusion: placed(conclusion),
          why: (conclusion.ranked.lead.fault ? truncateText : shorten)(
            title.replace(/^unconfirmed: /, ''),
            TITLE_CHARS,
          ),
          file: first.file,
          line: first.line,
        }
      : [];
  });
  const [first] = episodes;
  // Healthy runs have errors that pass by themselves.
  const isHarmful =
    first?.harm === 'high' || (first?.harm === 'medium' && (first.isOngoing || symptom !== undefined));
  const incident =
    isHarmful && first.background !== 'startup' && first.background !== 'stray' ? first : undefined;

  const findings = stated.flatMap((one, i): Difference | [] => {
    const { ranked, role, culprits, interval } = one.conclusion;
    const { fault, candidate } = ranked.lead;
    const isFirm = ranked.isConfirmed || fault !== undefined;
    const counts =
      i === 0 || ranked.isLead
        ? isFirm || incident || ranked.severity !== 'medium'
        : fault || (isFirm && interval.endMs === undefined);
    const isRow = candidate.message.id === 'requests';
    const isPlaced = isFirm
      ? culprits.length > 0
      : distinct(culprits.map(({ name }) => map.serviceOf(name))).length === 1;
    return role === 'root-cause' && isSerious(ranked) && counts && !isRow && isPlaced
      ? findingRow(one, i, shown, map, state)
      : [];
  });
  const named = namedCalleeRows(
    incident?.changes.filter(({ service = '' }) => !traced.has(service)) ?? [],
    map,
  );
  const blamed = new Set(findings.flatMap(({ component }) => component.split(', ')));
  // Lines say less than spans, and than a finding that has weighed them.
  const logged = timelines
    .flatMap(({ rows }) => rows)
    .filter(
      (row) =>
        incident &&
        !traced.has(row.service) &&
        overlap({ startMs: incident.startMs ?? 0, endMs: incident.endMs }, row),
    )
    .map((row): Difference => ({ ...row, fault: undefined, harm: row.harm * HARM.logged }));
  const isSuspected =
    symptom || first?.background === 'steady' || requests?.requests.some(({ trace }) => trace.isBaseline);
  const own = new Set(first?.circumstances.rows);
  const listed = new Set(episodes.flatMap(({ circumstances }) => circumstances.rows));
  const rows = table.flatMap((row): Difference | [] => {
    const { measure, scope, fault, period, component, service, why } = row;
    if (measure === 'replica' && symptom?.names(why.replaceAll(service, ''))) return { ...row, scope: 'own' };
    const isUnlikePeers = !period && component !== service;
    if (!listed.has(row))
      return scope === 'circumstance' || (!fault && (isSuspected || isUnlikePeers)) ? row : [];
    const isAside = row.fault && own.size > 0 && first?.fitsSymptom && !own.has(row);
    return isAside ? { ...row, harm: row.harm * HARM.otherEpisode } : row;
  });
  // An episode of metrics is itself a result of this ranking.
  const isAsked = (first?.fitsSymptom || first === incident) && !first?.first.metric;
  const episode =
    isAsked && first?.startMs !== undefined ? { startMs: first.startMs, endMs: first.endMs } : undefined;
  const silent = silentRows(incident, map).filter(({ component }) => !blamed.has(component));
  const focus = { endMs: span.endMs, episode };
  const suspects = rankSuspects([...findings, ...silent, ...named, ...logged, ...rows], map, focus);
  const { score: best = 0 } = suspects[0] ?? {};
  const isOfEpisode = suspects[0]?.reasons.some((row) => listed.has(row)) && first?.fitsSymptom;
  const likely = best >= ALARMING || isOfEpisode ? suspects.filter(({ score }) => 4 * score >= best) : [];
  const isNew = ({ component }: Suspect, i: number): boolean =>
    !likely.slice(0, i).some((one) => [one.component, ...one.component.split(', ')].includes(component));
  return likely.filter(isNew).slice(0, MAX_SUSPECTS);
}

/** Where a fault is, in names that outlast a pod. */
export function placeOfSuspect(
  { service, reasons: [first] }: Suspect,
  finding: Finding | undefined,
): IncidentPlace {
  const operation = first.fault?.origins[0]?.operation.name;
  return {
    component: service.split(/,? /).map(workloadOf).join(' '),
    ...(operation !== undefined && { operation }),
    kind: first.measure === 'state' ? (finding?.pattern ?? 'state') : first.measure,
  };
}

/** A confirmed finding without a culprit is placed at its only node, whose sidecars count as part of it. */
function placed(conclusion: Conclusion): Conclusion {
  const { culprits, nodes, ranked } = conclusion;
  const only = nodes.filter((one) =>
    nodes.every((other) => other === one || other.name.startsWith(`${one.name}.`)),
  );
  return culprits.length === 0 && ranked.isConfirmed ? { ...conclusion, culprits: only } : conclusion;
}

function findingRow(
  { conclusion: { ranked, culprits, nodes, confidence, interval }, ...place }: Stated,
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
  const component = fault ? suspectName(fault) : listAndCount(culprits.map(componentName), NAMES_SHOWN);
  const isUnexplained = !fault && pattern.id === 'program-error';
  const harm = ranked.isConfirmed ? 1 : isUnexplained ? HARM.unexplained : HARM.unconfirmed + confidence / 2;
  return {
    measure: 'state',
    component,
    service: soleItem(services) ?? component,
    harm: harm * HARM.later ** Math.min(position, 2),
    scope: isUnexplained || (!ranked.isConfirmed && pattern.id === 'cascading-failure') ? 'inclusive' : 'own',
    period: ranked.isConfirmed || fault || ranked.isLead ? undefined : interval,
    suffering: distinct(names.map((name) => map.serviceOf(name))).filter((name) => !services.includes(name)),
    ...place,
  };
}

/** The node that stopped logging just before others complained. */
function silentRows(episode: Episode | undefined, map: SystemMap): Difference[] {
  const { event, nodes: [node] = [], sample, startMs, endMs } = episode?.suspect ?? {};
  if (!sample || node === undefined || startMs === undefined || event === 'shutdown') return [];
  const why = `it ${event === 'exited' ? 'exited' : 'fell silent'} at ${clock(startMs)}, before others complained`;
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

export function suspectRow(
  { component, service, reasons, suffering }: Suspect,
  rank: number,
  all: readonly Suspect[],
): RowOf<Analysis['suspects']> {
  const [{ file, line }] = reasons;
  const isOtherEnd = ({ scope, why }: Difference): boolean =>
    scope === 'other-end' && all[0]?.reasons.some((one) => one.why === why) === true && rank > 0;
  // The reasons of a service include those of all its instances.
  const isOfSibling = (one: Difference): boolean =>
    one.service === service && one.component !== service && one.component !== component;
  const own = component === service ? reasons : reasons.filter((one, i) => i === 0 || !isOfSibling(one));
  const sentenceOf = (one: Difference): string =>
    isOfSibling(one) ? one.why.replace(/^it /, () => `${one.component} `) : one.why;
  const why = distinct(
    own.map((one) => (isOtherEnd(one) ? 'it is the other end of those calls' : sentenceOf(one))),
  ).slice(0, rank === 0 ? MAX_REASONS : 1);
  return { component, why, file, line, ...(suffering.length > 0 && { suffering: [...suffering] }) };
}
