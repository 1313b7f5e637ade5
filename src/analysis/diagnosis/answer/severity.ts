/**
 * Gives a whole run one severity, for a caller that acts on it, such as a CI job. A finding is a problem that
 * fits a failure pattern, and an episode is errors and warnings that begin together.
 */

import { SEVERITIES, type Severity } from '#catalog/patterns/categories';
import { sumBy } from '#common/counting';
import type { FindingRow } from '../answer-schema.ts';
import { isError } from '../changes/change.ts';
import type { Episode } from '../changes/episodes.ts';
import type { Incident } from '../problems/incident.ts';
import type { Diagnosis } from './diagnosis.ts';

/**
 * An incident has the severity high if its failure's harm (0 to 1) reaches 0.7, or if an episode has 20 error
 * records.
 */
const OUTAGE = { harm: 0.7, errors: 20 };

/**
 * The severity of the worst finding, or of the incident if that is worse: an outage counts even without a
 * pattern.
 * @param earlier the findings of a run that this run was compared with. Only what is new since then counts.
 */
export function severityOfRun(
  { findings, incident, episodes, verification }: Diagnosis,
  earlier: readonly FindingRow[],
): Severity | undefined {
  const fresh = findings.filter(({ pattern }) => !earlier.some((old) => old.pattern === pattern));
  const isNew = verification === undefined || verification.worse.length > 0;
  const all = [
    ...fresh.map(({ severity }) => severity),
    incident && isNew && severityOfIncident(incident, episodes),
  ];
  return SEVERITIES.find((severity) => all.includes(severity));
}

/** Any episode counts, since the symptom decides which of them the verdict tells. */
function severityOfIncident({ failure }: Incident, episodes: readonly Episode[]): Severity {
  const isFlood = ({ changes }: Episode): boolean =>
    sumBy(changes.filter(isError), ({ rows }) => rows.length) >= OUTAGE.errors;
  return (failure?.harm ?? 0) >= OUTAGE.harm || episodes.some(isFlood) ? 'high' : 'medium';
}
