/** The components that problems point to. */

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
  /** As the input spells it. It may list several, or name an object with its user. */
  readonly component: string;
  readonly service: string;
  /** The components that it stands for. */
  readonly nodes: readonly string[];
  /** The services that fail only because of it. */
  readonly suffering: readonly string[];
  readonly place: Place | undefined;
  /** The weightiest first. */
  readonly reasons: readonly (Deviation<Fact> | Problem)[];
}

/** Where the slow or failed requests and the anomalies of an incident arise. */
export interface Origin extends Suspect {
  readonly reasons: readonly [Deviation<Fact>, ...Deviation<Fact>[]];
  /** Whether the input has spans or metrics of it, and not only lines. */
  readonly isMeasured: boolean;
}

const MAX_SUSPECTS = 3;
/** Every run has differences below this score, such as a little more memory. They do not explain an incident. */
const MIN_SCORE = 0.1;
/** A component with less than this share of the first one's score is left out. */
const MIN_SHARE_OF_FIRST = 0.25;
/** Slowness has a name of its own where spans show what its origin waits for. */
const BY_WAIT: Partial<Record<Measure, PatternId>> = {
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

/** Moves a problem of requests from the service that shows it to their origin. */
export function atOrigin(problem: Problem, [origin]: readonly Origin[]): Problem {
  if (origin === undefined || problem.fact.type !== 'requests') return problem;
  const ofWait = origin.reasons.map(({ measure }) => BY_WAIT[measure]).find(Boolean);
  const pattern = problem.pattern === 'latency-spike' ? (ofWait ?? problem.pattern) : problem.pattern;
  return { ...problem, pattern, culprits: origin.nodes };
}

/** The facts whose place is found by tracing deviations. */
export const MEASURED: readonly Problem['fact']['type'][] = ['requests', 'request-change', 'peers', 'metric'];

/**
 * The components of problems, in their order. One that only follows from an earlier suspect, or calls it, is listed as suffering.
 * @param problems those of the incident that nothing else explains
 */
export function suspectsOf(
  { run }: Observed,
  problems: readonly Problem[],
  origins: readonly Origin[],
): Suspect[] {
  const measured = origins.filter(({ isMeasured }) => isMeasured);
  const suspectsIn = (candidates: readonly Problem[]): Suspect[] =>
    candidates.flatMap((problem) =>
      MEASURED.includes(problem.fact.type) ? measured : (suspectOf(run, problem, problems) ?? []),
    );
  // Of a deadlock or a failed call, a line only says who noticed it. Spans and metrics show whose work it hits.
  const placed = problems.filter(
    (problem) => problem.component || isBasicProblem(problem) || MEASURED.includes(problem.fact.type),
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
