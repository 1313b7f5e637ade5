/**
 * Names the suspects of an incident: up to 3 components (nodes, services or objects) that are most likely at
 * fault. `judge.ts` passes in the problems that nothing else explains, and the answer lists the suspects.
 *
 * A suspect is either the culprit of a problem, or an origin. An origin is found by following deviations
 * (latencies, error rates and metrics that differ from normal) along the calls between services, to the
 * component where they arise.
 */

import type { PatternId } from '#catalog/patterns/names';
import { distinct, soleItem } from '#common/collections';
import { listAndCount } from '#common/shorten';
import type { Measure } from '../../requests/difference.ts';
import { rankSuspects } from '../../requests/suspects.ts';
import type { Fact, Observed } from '../observed.ts';
import type { Deviation } from '../run/observations.ts';
import type { Place, Run } from '../run/run.ts';
import { isBasicProblem, reachOf } from './causes.ts';
import type { Incident } from './incident.ts';
import { periodOfRequests } from './incident.ts';
import type { Problem } from './problem.ts';
import { CONFIDENCE } from './problem.ts';

export interface Suspect {
  /**
   * The name as the input has it. It may list several components, or name an object with the object's
   * user.
   */
  readonly component: string;
  readonly service: string;
  /** The components that the suspect stands for. */
  readonly nodes: readonly string[];
  /** The services that fail only because of the suspect. */
  readonly suffering: readonly string[];
  readonly place: Place | undefined;
  /** The strongest reason comes first. */
  readonly reasons: readonly (Deviation<Fact> | Problem)[];
}

/** Where the slow or failed requests and the anomalies of an incident arise. */
export interface Origin extends Suspect {
  readonly reasons: readonly [Deviation<Fact>, ...Deviation<Fact>[]];
  /** Whether the input has spans or metrics of the component, and not only log lines. */
  readonly isMeasured: boolean;
}

const MAX_SUSPECTS = 3;
/**
 * An origin that scores below 0.1 is dropped. Every run has such differences, such as a little more memory.
 */
const MIN_SCORE = 0.1;
/** An origin also needs this share of the best score: 0.2, if the best origin scores 0.8. */
const MIN_SHARE_OF_FIRST = 0.25;
/** The pattern that replaces `latency-spike` when spans show that the origin waits for a pool or a queue. */
const PATTERN_BY_WAIT: Partial<Record<Measure, PatternId>> = {
  pool: 'connection-exhaustion',
  queue: 'message-delay',
};

/** A service may be slow or fail because of one that it calls, so the deviations are traced along the calls. */
export function findOrigins({ run, requests, metrics }: Observed, incident: Incident): Origin[] {
  const period = periodOfRequests(incident);
  const ofTraced = requests.ofLines.filter(({ component }) => requests.traced.has(component));
  const measured = new Set<Deviation<Fact>>([
    ...requests.ofSpans,
    ...(metrics.deviations ?? []),
    ...ofTraced,
  ]);
  const deviations = distinct<Deviation<Fact>>([...measured], requests.ofLines);
  // Spans and metrics may go on after the logs, or come without any.
  const endMs = deviations.reduce(
    (latestMs, member) => Math.max(latestMs, member.period?.endMs ?? member.period?.startMs ?? latestMs),
    Math.max(run.period?.endMs ?? 0, period?.endMs ?? 0),
  );
  const ranked = rankSuspects(deviations, run.loaded.inputs.map, { endMs, episode: period });
  const minScore = Math.max(MIN_SCORE, MIN_SHARE_OF_FIRST * (ranked[0]?.score ?? 0));
  return ranked
    .filter(({ score }) => score >= minScore)
    .map((origin) => {
      const { component, reasons } = origin;
      const place = { file: reasons[0].file, line: reasons[0].line };
      return {
        ...origin,
        nodes: [component],
        place,
        isMeasured: reasons.some((reason) => measured.has(reason)),
      };
    });
}

/** Moves the blame for slow or failed requests from the service that shows them to the first origin. */
export function atOrigin(problem: Problem, [origin]: readonly Origin[]): Problem {
  if (origin === undefined || problem.fact.type !== 'requests') return problem;
  const ofWait = origin.reasons.map(({ measure }) => PATTERN_BY_WAIT[measure]).find(Boolean);
  const pattern = problem.pattern === 'latency-spike' ? (ofWait ?? problem.pattern) : problem.pattern;
  return { ...problem, pattern, culprits: origin.nodes };
}

/** The types of fact whose suspects are the origins, and not the nodes that show the fact. */
export const TRACED_FACT_TYPES: readonly Problem['fact']['type'][] = [
  'requests',
  'request-change',
  'peers',
  'metric',
];

/**
 * The suspects, in the order of their problems. A component that only follows from an earlier suspect, or
 * calls that suspect, is listed as `suffering` under the earlier suspect.
 * @param problems the problems of the incident that nothing else explains
 */
export function suspectsOf(
  { run }: Observed,
  problems: readonly Problem[],
  origins: readonly Origin[],
): Suspect[] {
  const measured = origins.filter(({ isMeasured }) => isMeasured);
  const suspectsIn = (candidates: readonly Problem[]): Suspect[] =>
    candidates.flatMap((problem) =>
      TRACED_FACT_TYPES.includes(problem.fact.type) ? measured : (suspectOf(run, problem, problems) ?? []),
    );
  // A log line about a deadlock or a failed call only says who noticed the problem, so such problems come
  // after the origins that spans and metrics show.
  const placed = problems.filter(
    (problem) =>
      problem.component || isBasicProblem(problem) || TRACED_FACT_TYPES.includes(problem.fact.type),
  );
  const all = distinct<Suspect>(suspectsIn(placed), measured, suspectsIn(problems));
  const isOrigin = ({ reasons }: Suspect): boolean => measured.some((origin) => origin.reasons === reasons);
  const isExplained = (suspect: Suspect, earlier: Suspect): boolean =>
    suspect.nodes.every((node) => earlier.nodes.includes(node)) ||
    (isOrigin(suspect) &&
      !isOrigin(earlier) &&
      reachOf(run, { culprits: earlier.nodes, nodes: earlier.suffering })(suspect.service));
  const suspects: Suspect[] = [];
  for (const suspect of all) {
    const at = suspects.findIndex((earlier) => isExplained(suspect, earlier));
    const cause = suspects[at];
    if (cause === undefined) suspects.push(suspect);
    else if (!cause.nodes.includes(suspect.service) && cause.service !== suspect.service)
      suspects[at] = { ...cause, suffering: distinct(cause.suffering, [suspect.service]) };
  }
  return suspects.slice(0, MAX_SUSPECTS);
}

function suspectOf(run: Run, problem: Problem, all: readonly Problem[]): Suspect | undefined {
  const { component, culprits, nodes, confidence, fact } = problem;
  if (component === undefined && (confidence < CONFIDENCE.agreed || culprits.length === 0)) return undefined;
  const servicesOf = (names: readonly string[]): string[] =>
    distinct(names.map((name) => run.loaded.inputs.map.serviceOf(name)));
  const [name, services] = [component?.name ?? listAndCount(culprits, MAX_SUSPECTS), servicesOf(culprits)];
  return {
    component: name,
    service: soleItem(services) ?? name,
    nodes: culprits,
    suffering: component?.suffering ?? servicesOf(nodes).filter((service) => !services.includes(service)),
    place: fact.place,
    reasons: distinct(
      [problem],
      all.filter((other) => component && other.component?.name === name),
    ),
  };
}
