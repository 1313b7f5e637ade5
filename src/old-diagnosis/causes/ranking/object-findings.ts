/** Makes findings of the faults in the state, and orders them and those of the logs as one list. */

import type { PatternId } from '../../../catalog/patterns/names.ts';
import { OBJECT_FINDING } from '../../../catalog/patterns/object-finding.ts';
import { distinct, memoize } from '../../../common/collections.ts';
import { overlap } from '../../../common/interval.ts';
import { PROCESS } from '../../../system/dumps/processes.ts';
import type { Node } from '../../../system/node.ts';
import { mentions, namesOf } from '../../../system/objects/fault-names.ts';
import { describeObject, type Fault, isFirm } from '../../../system/objects/find-problems.ts';
import { RECENT_MS } from '../../../system/objects/problem.ts';
import type { Change } from '../../changes/change.ts';
import { isComplaint, isErrorBurst } from '../../changes/change.ts';
import { quoteRecord } from '../../changes/record-text.ts';
import { type Episode, standsOut } from '../../episodes/episode.ts';
import { AFTERMATH_MS } from '../../read/time-scales.ts';
import type { Occurrence } from '../detectors/detector.ts';
import { type Candidate, type EvidenceLine, WEIGHT } from '../detectors/detector.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import type { StateDiagnosis } from './faults.ts';
import type { Named } from './name-episodes.ts';
import type { Ranked } from './ranked.ts';
import { LIKELY } from './score.ts';

/** Chosen, not fitted. A fault that is confirmed has at least `confirmed`, and any other at most `unconfirmed`. */
const CONFIDENCE = {
  stated: 0.9,
  likely: 0.7,
  weak: 0.45,
  leftover: 0.45,
  confirmed: 0.8,
  unconfirmed: 0.75,
};
/** Without errors at its time, a fault that is over is a lead only for this long. */
const FRESH_MS = 600_000;
const MAX_FINDINGS = 20;
const MAX_LINES = 6;
/** The patterns that say only that a process ended or failed. A fault of the same component says more. */
const GENERIC: ReadonlySet<string> = new Set<PatternId>(['node-crash', 'crash-loop', 'program-error']);

/** A fault with what the logs say about it. */
interface Weighed {
  readonly fault: Fault;
  /** The faults that it explains. */
  readonly effects: readonly Fault[];
  /** The episodes that it explains, and whether the errors of one name it. */
  readonly episodes: readonly Episode[];
  readonly isCited: boolean;
  /** Whether it can reach a node: that is its culprit, runs on it, or calls one of those. */
  reaches(node: string): boolean;
}

/**
 * Adds the faults that have no deeper cause to the findings of the logs. They come first, and the findings that they
 * explain become their consequences. An incident that none of them explains stays first if its own cause is confirmed, or
 * is likely and out of their reach, or if the faults are doubtful or much older.
 */
export function withFaults(
  named: Named,
  state: StateDiagnosis,
  episodes: readonly Episode[],
  timelines: readonly ClusterTimeline[],
  hasSymptom: boolean,
): Named {
  const [timeline] = timelines;
  const real = episodes.filter(
    (one) => one.background !== 'startup' && one.background !== 'stray' && standsOut(one),
  );
  const incident = real
    .slice(0, 1)
    .find(({ harm, background }) => harm !== 'low' && background === undefined);
  const roots = state.faults
    .filter(({ cause }) => !cause)
    .slice(0, MAX_FINDINGS)
    .map((fault) => weigh(fault, state, real));
  const isSolid = ({ fault, episodes: own }: Weighed): boolean =>
    isFirm(fault) || (fault.endMs !== undefined && own.length > 0);
  const isLead = ({ fault }: Weighed): boolean =>
    fault.endMs === undefined
      ? hasSymptom || state.isNamed(fault)
      : !incident && state.endMs - fault.endMs <= FRESH_MS;
  const isRelevant = (one: Weighed): boolean =>
    (incident && one.episodes.includes(incident)) || state.isNamed(one.fault);
  const solid = roots.filter(isSolid);
  // A stopped unit or node comes first in any case, because the map shows only some of what depends on it.
  const isBase = ({ fault }: Weighed): boolean => fault.depth === 'unit' || fault.depth === 'node';
  const candidates = solid.length > 0 ? solid : roots.filter(isLead);
  const chosen = distinct(candidates.filter(isBase), candidates.filter(isRelevant), candidates);
  if (timeline === undefined || chosen.length === 0) return named;

  const nodes = new Map(timelines.flatMap(({ knownNodes }) => knownNodes.map((node) => [node.name, node])));
  const nodeNamed = (name: string): Node =>
    nodes.get(name) ?? { name, cluster: name, streams: [], hosts: new Set(), ports: new Set() };
  const isAmong = (name: string, { culprits }: Fault): boolean =>
    culprits.includes(name) || culprits.includes(state.map.serviceOf(name));
  const isOwn = ({ fault }: Weighed, { lead }: Ranked): boolean =>
    lead.candidate.culprits.some(({ name }) => isAmong(name, fault));
  /** Whether a finding in a container's own log, such as a full disk, can be why it is down. */
  const mayCause = ({ lead }: Ranked, { fault }: Weighed): boolean =>
    ['pod', 'readiness', 'past'].includes(fault.depth) &&
    (GENERIC.has(fault.pattern) || fault.depth === 'readiness') &&
    !GENERIC.has(lead.pattern.id) &&
    lead.pattern.role !== 'symptom' &&
    lead.candidate.evidence.some(({ node: { name } }) => isAmong(name, fault));
  // Only a lack of resources is deeper than the object itself, whose problem quotes the error anyway.
  const causeOf = (one: Weighed): Ranked | undefined =>
    named.findings.find(
      (root) =>
        !root.cause &&
        root.isConfirmed &&
        root.lead.pattern.category === 'performance' &&
        mayCause(root, one) &&
        root.lead.pattern.causes.includes(one.fault.pattern),
    );
  const causes = new Map(chosen.map((one) => [one, causeOf(one)]));
  const explainerOf = memoize((root: Ranked): Weighed | undefined => {
    const { interval } = root.lead.candidate;
    if (root.cause || root.background || [...causes.values()].includes(root)) return undefined;
    return chosen.find(
      (one) =>
        isSolid(one) &&
        !mayCause(root, one) &&
        !mayCauseHang(root, one.fault) &&
        root.lead.nodes.some(({ name }) => one.reaches(name)) &&
        (!root.lead.isTimed || coincides(one.fault, interval)) &&
        (!root.isConfirmed ||
          isOwn(one, root) ||
          root.lead.candidate.culprits.every(({ name }) => one.reaches(name))),
    );
  });
  const isRepeat = (root: Ranked): boolean => {
    const one = explainerOf(root);
    return (
      one !== undefined &&
      isOwn(one, root) &&
      (GENERIC.has(root.lead.pattern.id) || root.lead.pattern.id === one.fault.pattern)
    );
  };
  const findingOf = memoize((one: Weighed): Ranked => {
    const repeats = named.findings.filter((root) => isRepeat(root) && explainerOf(root) === one);
    const isOvershadowed =
      incident !== undefined && !one.episodes.includes(incident) && incident.harm !== 'medium';
    const finding = objectFinding(one, state, { timeline, nodeNamed, repeats, isOvershadowed });
    const cause = causes.get(one);
    return cause ? { ...finding, cause, isConfirmed: true } : finding;
  });
  const revise = memoize((old: Ranked): Ranked => {
    const explainer = explainerOf(old);
    if (explainer && isRepeat(old)) return findingOf(explainer);
    const cause = explainer ? findingOf(explainer) : old.cause && revise(old.cause);
    return cause === old.cause ? old : { ...old, cause, isConfirmed: cause?.isConfirmed, isLead: false };
  });

  const [first] = named.findings;
  const explainsIncident =
    incident === undefined || chosen.some(({ episodes: own }) => own.includes(incident));
  const isDoubtful = chosen.every(
    (one) => !isSolid(one) || (one.fault.sinceMs ?? Infinity) < (incident?.startMs ?? 0) - RECENT_MS,
  );
  const isElsewhere = ({ lead, confidence }: Ranked): boolean =>
    confidence >= LIKELY &&
    !GENERIC.has(lead.pattern.id) &&
    lead.pattern.role !== 'symptom' &&
    !lead.nodes.some(({ name }) => chosen.some((one) => one.reaches(name) || isBase(one)));
  const logsLead =
    first &&
    !explainerOf(first) &&
    !explainsIncident &&
    (first.isConfirmed || isDoubtful || isElsewhere(first));
  const ofObjects = chosen.flatMap((one) => [causes.get(one) ?? [], findingOf(one)].flat());
  const names = new Map([...named.names].map(([episode, name]) => [episode, revise(name)]));
  for (const one of chosen.filter(isSolid).toReversed())
    for (const episode of one.episodes) {
      const name = named.names.get(episode);
      if (!name?.isConfirmed || explainerOf(name)) names.set(episode, causes.get(one) ?? findingOf(one));
    }
  return { findings: distinct(logsLead ? [first] : [], ofObjects, named.findings.map(revise)), names };
}

/** Whether a confirmed finding, such as a full disk, can be why threads wait. A dump does not say which came first. */
function mayCauseHang({ isConfirmed, lead: { pattern } }: Ranked, fault: Fault): boolean {
  const isEffect = GENERIC.has(pattern.id) || pattern.id === fault.pattern || pattern.role === 'symptom';
  return fault.object.kind === PROCESS && isConfirmed === true && !isEffect;
}

/** Whether something can be an effect of a fault in time. A fault that lasts may be older than the state shows. */
function coincides(
  { sinceMs = -Infinity, endMs }: Fault,
  other: { startMs: number; endMs: number | undefined },
): boolean {
  return overlap({ startMs: sinceMs, endMs }, other, AFTERMATH_MS);
}

function weigh(fault: Fault, state: StateDiagnosis, episodes: readonly Episode[]): Weighed {
  const { map, faults } = state;
  const isBehind = (one: Fault | undefined): boolean =>
    one !== undefined && (one.cause === fault || isBehind(one.cause));
  const effects = faults.filter(isBehind);
  const struck = [fault, ...effects]
    .flatMap(({ culprits }) => culprits)
    .flatMap((name) => [name, ...(map.get(name)?.kind === 'host' ? map.instancesOf(name) : [])]);
  const reached = new Set(struck.map((name) => map.serviceOf(name)));
  for (const service of reached) for (const caller of map.callersOf(service)) reached.add(caller);
  const names = [fault, ...effects].flatMap((one) => namesOf(one, map));
  const during = episodes.filter(
    ({ startMs, endMs, isOngoing }) =>
      startMs === undefined || coincides(fault, { startMs, endMs: isOngoing ? undefined : endMs }),
  );
  const cites = (one: Change, some: readonly string[]): boolean => {
    const text = quoteRecord(one.sample, Infinity).toLowerCase();
    return isComplaint(one) && some.some((name) => mentions(text, name));
  };
  const citing = during.flatMap(({ changes }) => changes.filter((one) => cites(one, names)));
  const callers = new Set(citing.flatMap(({ nodes }) => nodes));
  const reaches = (node: string): boolean => reached.has(map.serviceOf(node)) || callers.has(node);
  // An error that names a callee which the fault does not reach has another cause.
  const isEffect = (one: Change | undefined): boolean =>
    one !== undefined &&
    (citing.includes(one) ||
      one.nodes.some(
        (node) =>
          reaches(node) &&
          !cites(
            one,
            map.calleesOf(node).filter((callee) => !reached.has(callee)),
          ),
      ));
  return {
    fault,
    effects,
    episodes: during.filter(({ first, main, suspect }) => [first, main, suspect].some(isEffect)),
    isCited: citing.some(isErrorBurst),
    reaches,
  };
}

interface Setting {
  readonly timeline: ClusterTimeline;
  nodeNamed(name: string): Node;
  /** The findings of the logs that say the same. Their best lines are kept. */
  readonly repeats: readonly Ranked[];
  /** Whether a grave incident goes on that the fault does not explain. */
  readonly isOvershadowed: boolean;
}

function objectFinding(
  { fault, effects, episodes, isCited, reaches }: Weighed,
  { cluster, map, rollouts }: StateDiagnosis,
  { timeline, nodeNamed, repeats, isOvershadowed }: Setting,
): Ranked {
  const { pattern: id, certainty, depth, sinceMs, endMs } = fault;
  const culprits = fault.culprits.map(nodeNamed);
  const [effect] = effects;
  const isTimed = sinceMs !== undefined && cluster.clock.basis !== 'none';
  const places = distinct(
    fault.evidence,
    effects.flatMap(({ evidence }) => evidence[0]),
    fault.members.slice(1).map(({ evidence }) => evidence[0]),
  );
  const evidence = [
    ...places.slice(0, MAX_LINES).map(
      ({ file, line, text, ...logged }, i): EvidenceLine => ({
        file,
        line,
        text,
        timeMs: 'timeMs' in logged && typeof logged.timeMs === 'number' ? logged.timeMs : undefined,
        node: 'node' in logged ? nodeNamed(String(logged.node)) : (culprits[0] ?? nodeNamed('')),
        weight: WEIGHT.cause + MAX_LINES - i,
      }),
    ),
    ...repeats.flatMap(({ lead }) => lead.candidate.evidence),
  ];
  const rollout = rollouts.find(({ services }) =>
    fault.culprits.some((name) => services.includes(map.serviceOf(name))),
  );
  const data = {
    object: describeObject(fault),
    problem: fault.text,
    effect: effect && `${describeObject(effect)} ${effect.text}`,
    rollout: rollout && `${describeObject(rollout)} ${rollout.text}`,
    hasRollout:
      rollout !== undefined && (rollout.timeMs ?? Infinity) >= (sinceMs ?? cluster.clock.nowMs) - RECENT_MS,
    isOver: endMs !== undefined,
    isUnit: fault.object.kind === 'Unit',
    isDeadlock: fault.object.kind === PROCESS && certainty === 'stated',
    isQueue: fault.object.kind === PROCESS,
    isNode: fault.object.kind === 'Node',
    isSetting: id === 'misconfiguration' && depth !== 'pod' && depth !== 'readiness',
  };
  const affected = distinct(
    episodes.flatMap(({ changes }) => changes.filter(isComplaint).flatMap(({ nodes }) => nodes)),
  )
    .filter((name) => reaches(name) && !fault.culprits.includes(map.serviceOf(name)))
    .map(nodeNamed);
  const occurrence: Occurrence = {
    culprits,
    affected,
    interval: { startMs: sinceMs ?? timeline.startMs, endMs },
    evidence,
  };
  // The type of a claim lists only the catalog's findings.
  const claim = { pattern: id as string, message: { id: 'unexplained', data }, features: {} };
  const candidate = { ...claim, ...occurrence } as Candidate;
  const pattern = timeline.catalog.patterns.get(id);
  if (pattern === undefined) throw new Error(`the catalog has no pattern "${id}"`);
  const instances = timeline.nodes.filter(({ name }) => fault.culprits.includes(map.serviceOf(name)));
  const hasVictims = effects.length > 0 || episodes.length > 0 || !(depth === 'unit' || depth === 'node');
  const isConfirmed =
    !isOvershadowed && (certainty === 'stated' ? hasVictims : isCited && certainty !== 'leftover');
  // That a container failed is certain, also if it is open whether that matters.
  const base = CONFIDENCE[endMs === undefined ? certainty : 'likely'];
  const confidence = isConfirmed
    ? Math.max(base, CONFIDENCE.confirmed)
    : Math.min(base, CONFIDENCE.unconfirmed);
  const lead = {
    candidate,
    detector: { id: 'objects' },
    timeline,
    // The advice of a pattern is about what logs show.
    pattern: { ...pattern, advice: undefined, reasons: [], mitigations: [] },
    spec: OBJECT_FINDING,
    nodes: distinct(culprits, instances, affected),
    score: confidence,
    isChronic: false,
    isTimed,
    alternatives: [],
    fault,
  };
  const unknown = { cause: undefined, background: undefined, impact: undefined, features: undefined };
  return {
    lead,
    group: { kind: 'single', members: [lead] },
    confidence,
    severity: isFirm(fault) ? 'high' : 'medium',
    isConfirmed,
    isLead: true,
    ...unknown,
  };
}
