/** The one judge: it collects the faults of a run and orders them. The verdict, the suspects and the findings follow that order. */

import { SEVERITIES } from '#catalog/patterns/categories';
import { overlap } from '#common/interval';
import type { Precursor } from '../changes/just-before.ts';
import { findPrecursors, lineBeforeEach } from '../changes/just-before.ts';
import type { Interest } from '../changes/relevance.ts';
import type { Observed } from '../observed.ts';
import type { Causes } from './causes.ts';
import { byStart, findCauses, isBasicFault, isSymptom } from './causes.ts';
import { downtimeFaults } from './cluster/downtimes.ts';
import { leadershipFaults } from './cluster/leaderships.ts';
import { lossFaults } from './cluster/losses.ts';
import type { Fault, Rule } from './fault.ts';
import { CONFIDENCE } from './fault.ts';
import type { Incident } from './incident.ts';
import { incidentOf, isPartOf } from './incident.ts';
import { mergeFaults } from './merge.ts';
import { isRootCause } from './root-cause.ts';
import { dropouts } from './rules/dropouts.ts';
import { episodeFaults } from './rules/episodes.ts';
import { memoryLeaks, risenNumbers } from './rules/numbers.ts';
import { agentFaults, serviceExits } from './rules/processes.ts';
import { programErrors } from './rules/program-errors.ts';
import { projectFaults } from './rules/project.ts';
import { requestFaults, retryStorms } from './rules/requests.ts';
import { snapshotFaults } from './rules/snapshots.ts';
import { statedFaults } from './rules/stated.ts';
import { workFaults } from './rules/work.ts';
import type { Origin, Suspect } from './suspects.ts';
import { atOrigin, findOrigins, suspectsOf } from './suspects.ts';

export interface Judged extends Observed {
  /** The likeliest root cause first. */
  readonly faults: readonly Fault[];
  readonly causes: Causes;
  /** Undefined for a healthy run. */
  readonly incident: Incident | undefined;
  /** The first fault, if it passes the bar for a root cause. */
  readonly rootCause: Fault | undefined;
  readonly suspects: readonly Suspect[];
  readonly origins: readonly Origin[];
  readonly interest: Interest;
  readonly precursors: readonly Precursor[];
}

/** Those that find harm come first, since it decides how severe the later ones are. */
const RULES: readonly Rule[] = [
  serviceExits,
  downtimeFaults,
  lossFaults,
  leadershipFaults,
  snapshotFaults,
  agentFaults,
  workFaults,
  requestFaults,
  memoryLeaks,
  episodeFaults,
  projectFaults,
  statedFaults,
  retryStorms,
  risenNumbers,
  dropouts,
  programErrors,
];
/** All pairs of faults are compared, so only the gravest are kept. */
const MAX_FAULTS = 200;

export function judge(observed: Observed): Judged {
  const { run, changes, episodes, fit } = observed;
  const found = findFaults(observed);
  const incident = incidentOf(observed, found);
  const origins = incident ? findOrigins(observed, incident) : [];
  const settled = found.map((fault) => (incident ? atOrigin(fault, origins) : withoutIncident(fault)));
  // What was not read may contradict a fault.
  const doubted = (fault: Fault): Fault =>
    run.isWhole || fault.confidence < CONFIDENCE.agreed ? fault : { ...fault, confidence: CONFIDENCE.stated };
  const causes = findCauses(run, mergeFaults(run, settled).map(doubted));
  const faults = inOrder(causes, incident);
  const roots = faults.filter((fault) => incident && isPartOf(incident, fault) && !causes.get(fault)?.length);
  const suspects = suspectsOf(observed, roots, origins);
  const [first, onsetMs] = [faults[0], incident?.period?.startMs];
  const lead = incident?.episode?.lead;
  const suspected = new Set(suspects[0] && run.loaded.nodes.named(suspects[0].service));
  return {
    ...observed,
    faults,
    causes,
    incident,
    rootCause: first && isRootCause(observed, first, causes, onsetMs) ? first : undefined,
    suspects,
    origins,
    interest: { lead, onsetMs: onsetMs ?? episodes[0]?.period?.startMs, suspected, fit },
    precursors: [
      lead && lineBeforeEach(run, lead),
      ...(onsetMs === undefined ? [] : findPrecursors(observed, changes, onsetMs)),
    ].filter((precursor) => precursor !== undefined),
  };
}

function findFaults(observed: Observed): Fault[] {
  const isAsked = ({ period, isLasting }: Fault): boolean =>
    !period || overlap({ ...period, ...(isLasting && { endMs: undefined }) }, observed.question.period);
  const gravestFirst = (a: Fault, b: Fault): number =>
    SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity);
  let faults: Fault[] = [];
  for (const rule of RULES) {
    const found = rule(
      observed,
      faults.filter(({ harm }) => harm > 0),
    );
    faults = [...faults, ...found.filter(isAsked)].sort(gravestFirst).slice(0, MAX_FAULTS);
  }
  return faults;
}

/** Where nothing fails, a fault is a risk or background, and has done little harm. */
function withoutIncident(fault: Fault): Fault {
  const severity = fault.severity === 'info' ? 'info' : 'low';
  return fault.role === 'risk' && fault.severity === 'medium'
    ? fault
    : { ...fault, severity, role: fault.role ?? 'background' };
}

/** Each question decides only where the earlier ones do not. */
function inOrder(causes: Causes, incident: Incident | undefined): Fault[] {
  const questions: ((fault: Fault) => boolean | number)[] = [
    ({ role }) => role === undefined,
    (fault) => causes.get(fault)?.length === 0,
    (fault) => !incident || isPartOf(incident, fault),
    ({ confidence }) => confidence > CONFIDENCE.lead,
    ({ severity }) => severity === 'critical' || severity === 'high',
    ({ severity }) => severity !== 'low',
    ({ component }) => component !== undefined,
    (fault) => !isSymptom(fault) && fault.pattern !== 'program-error',
    isBasicFault,
    ({ deeper = 0 }) => -deeper,
    ({ confidence }) => confidence,
    ({ culprits }) => culprits.length > 0,
    ({ severity }) => -SEVERITIES.indexOf(severity),
  ];
  return [...causes.keys()].sort(
    (a, b) => questions.reduce((order, ask) => order || Number(ask(b)) - Number(ask(a)), 0) || byStart(a, b),
  );
}
