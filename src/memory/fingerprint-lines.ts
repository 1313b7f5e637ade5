/** What the lines of a stored fingerprint stand for. */

import type { Fingerprint } from '#formats/logs/templates/fingerprint';

/** A label such as `twice` says what happened to an ordinary line, which means nothing without it. */
export const LABELED = /^[a-z-]{1,40} \| /;

/** The weight of a single warning. An ordinary line reaches it only if it was logged a hundred times. */
const MIN_ERROR_WEIGHT = 1.5;

export function isErrorLine({ change, weight }: Fingerprint['incident'][number]): boolean {
  return change === 'logged' && weight >= MIN_ERROR_WEIGHT;
}

/** The templates of the incident's lines and of the other errors. The first fingerprints do not weigh errors higher, so all count. */
export function loggedLinesOf(fingerprint: Fingerprint | undefined): string[] {
  const { incident = [], errors = [] } = fingerprint ?? {};
  return [...incident.flatMap(({ change, template }) => (change === 'logged' ? template : [])), ...errors];
}
