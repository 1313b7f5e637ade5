/** The components that faults point to. */

import type { PatternId } from '../../catalog/patterns/names.ts';
import { distinct, soleItem } from '../../common/collections.ts';
import { listAndCount } from '../../common/shorten.ts';
import type { Measure } from '../../requests/difference.ts';
import { rankSuspects } from '../../requests/suspects.ts';
import type { Fact, Observed } from '../observed.ts';
import type { Deviation } from '../run/observations.ts';
import type { Place, Run } from '../run/run.ts';
import { reachOf } from './causes.ts';
import type { Fault } from './fault.ts';
import { CONFIDENCE } from './fault.ts';
import type { Incident } from './incident.ts';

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
  readonly reasons: readonly (Deviation<Fact> | Fault)[];
}

/** Where the slow or failed requests and the anomalies of an incident arise. */
export interface Origin extends Suspect {
  readonly reasons: readonly [Deviation<Fact>, ...Deviation<Fact>[]];
  /** Whether spans or metrics show it, and not only the lines of requests. */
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
export function findOrigins({ run, requests, metrics }: Observed, { period }: Incident): Origin[] {
  const measured = new Set<Deviation<Fact>>([...requests.ofSpans, ...(metrics.deviations ?? [])]);
  const deviations = [...measured, ...requests.ofLines];
  // Spans and metrics may go on after the logs, or come without any.
  const endMs = deviations.reduce(
    (latestMs, own) => Math.max(latestMs, own.period?.endMs ?? own.period?.startMs ?? latestMs),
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

/** Moves a fault of requests from the service that shows it to their origin. */
export function atOrigin(fault: Fault, [origin]: readonly Origin[]): Fault {
  if (origin === undefined || fault.fact.type !== 'requests') return fault;
  const ofWait = origin.reasons.map(({ measure }) => BY_WAIT[measure]).find(Boolean);
  const pattern = fault.pattern === 'latency-spike' ? (ofWait ?? fault.pattern) : fault.pattern;
  return { ...fault, pattern, culprits: origin.nodes };
}

/** The facts whose place is found by tracing deviations. */
export const MEASURED: readonly Fault['fact']['type'][] = ['requests', 'request-change', 'metric'];

/**
 * The components of faults, in their order. One that only follows from an earlier suspect, or calls it, is left out.
 * @param faults those of the incident that nothing else explains
 */
export function suspectsOf(
  { run }: Observed,
  faults: readonly Fault[],
  origins: readonly Origin[],
): Suspect[] {
  const measured = origins.filter(({ isMeasured }) => isMeasured);
  const all = distinct<Suspect>(
    faults.flatMap((fault) =>
      MEASURED.includes(fault.fact.type) ? measured : (suspectOf(run, fault) ?? []),
    ),
    measured,
  );
  const isExplained = (suspect: Suspect, earlier: Suspect): boolean =>
    suspect.nodes.every((node) => earlier.nodes.includes(node)) ||
    (measured.some((origin) => origin === suspect) &&
      !measured.some((origin) => origin === earlier) &&
      reachOf(run, { culprits: earlier.nodes, nodes: earlier.suffering })(suspect.service));
  const suspects: Suspect[] = [];
  for (const suspect of all)
    if (suspects.length < MAX_SUSPECTS && !suspects.some((earlier) => isExplained(suspect, earlier)))
      suspects.push(suspect);
  return suspects;
}

function suspectOf(run: Run, fault: Fault): Suspect | undefined {
  const { component, culprits, nodes, confidence, fact } = fault;
  if (component === undefined && (confidence < CONFIDENCE.agreed || culprits.length === 0)) return undefined;
  const servicesOf = (names: readonly string[]): string[] =>
    distinct(names.map((name) => run.loaded.inputs.map.serviceOf(name)));
  const [name, own] = [component?.name ?? listAndCount(culprits, MAX_SUSPECTS), servicesOf(culprits)];
  return {
    component: name,
    service: soleItem(own) ?? name,
    nodes: culprits,
    suffering: component?.suffering ?? servicesOf(nodes).filter((service) => !own.includes(service)),
    place: fact.place,
    reasons: [fault],
  };
}
