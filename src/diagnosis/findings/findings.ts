/** Runs the rules, and orders their findings. */

import { SEVERITIES } from '../../catalog/patterns/categories.ts';
import { overlap } from '../../common/interval.ts';
import type { FindingRow, RuledOutRow } from '../answer-schema.ts';
import type { Observed } from '../observed.ts';
import { findCauses } from './causes.ts';
import { nameDowntimes } from './cluster/downtimes.ts';
import { nameLeaderships } from './cluster/leaderships.ts';
import { nameLosses } from './cluster/losses.ts';
import type { Finding, Rule } from './finding.ts';
import { alternativesOf, findingRow } from './finding-rows.ts';
import { type ListedFindings, type ListingArguments, listFindings } from './listing.ts';
import { mergeFindings } from './merge.ts';
import { orderFindings } from './order.ts';
import { isRootCause } from './root-cause.ts';
import { dropouts } from './rules/dropouts.ts';
import { memoryLeaks, risenNumbers } from './rules/numbers.ts';
import { programErrors } from './rules/program-errors.ts';
import { projectFaults } from './rules/project.ts';
import { requestFaults, retryStorms } from './rules/requests.ts';
import { serviceExits } from './rules/service-exits.ts';
import { snapshotFaults } from './rules/snapshots.ts';
import { statedFaults } from './rules/stated.ts';
import { workFaults } from './rules/work.ts';

export interface Findings {
  /** The likeliest root cause first. */
  readonly findings: readonly FindingRow[];
  /** The alternatives to the first finding. */
  readonly ruledOut: readonly RuledOutRow[];
  /** The one of those that the facts fit as well. */
  readonly alternative: RuledOutRow | undefined;
  /** The findings that the caller asked to see. */
  readonly listing: ListedFindings;
}

const RULES: readonly Rule[] = [
  serviceExits,
  clusterFaults,
  projectFaults,
  snapshotFaults,
  statedFaults,
  workFaults,
  requestFaults,
  retryStorms,
  memoryLeaks,
  risenNumbers,
  dropouts,
  programErrors,
];

/** All pairs of findings are compared, so only the gravest are kept. */
const MAX_FINDINGS = 200;

/**
 * @param mayConfirm whether the verdict may name a root cause
 * @throws UserError if `nodes` has an unknown name
 */
export async function nameFindings(
  observed: Observed,
  args: ListingArguments = {},
  mayConfirm = false,
): Promise<Findings> {
  const { run } = observed;
  const found: Finding[] = [];
  for (const rule of RULES) found.push(...(await rule(observed)));
  const asked = found
    .filter(({ period, isLasting }) => {
      const interval = period && { ...period, ...(isLasting && { endMs: undefined }) };
      return interval === undefined || overlap(interval, observed.question.period);
    })
    .map((finding) => (observed.incident ? finding : withoutIncident(finding)))
    .sort((a, b) => SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity));
  const causes = findCauses(run, mergeFindings(run, asked.slice(0, MAX_FINDINGS)));
  const ordered = orderFindings(observed, causes);
  const idOf = (finding: Finding): string => `F${ordered.indexOf(finding) + 1}`;
  const [first] = ordered;
  const isConfirmed = mayConfirm && first && isRootCause(observed, first, causes);
  const findings = ordered.map((finding) => ({
    ...findingRow(run, finding, idOf(finding), causes.get(finding)?.map(idOf) ?? []),
    ...(finding === first && isConfirmed && { confirmed: true }),
  }));
  const ruledOut = first && first.role === undefined ? alternativesOf(first, ordered) : [];
  return {
    findings,
    ruledOut,
    alternative: ruledOut.find(({ pattern }) => pattern === first?.alternative),
    listing: listFindings(observed, findings, args),
  };
}

/** Changes of leader are named last, since an absent node may explain them. */
function clusterFaults(observed: Observed): Finding[] {
  const absences = [...nameDowntimes(observed), ...nameLosses(observed)];
  return [...absences, ...nameLeaderships(observed, absences)];
}

/** Where nothing fails, a finding is a risk or background, and has done little harm. */
function withoutIncident(finding: Finding): Finding {
  const severity = finding.severity === 'info' ? 'info' : 'low';
  return finding.role === 'risk' && finding.severity === 'medium'
    ? finding
    : { ...finding, severity, role: finding.role ?? 'background' };
}
