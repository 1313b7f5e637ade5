/**
 * Helpers for the lines of a memory's *fingerprint*: the log templates that changed during its incident, each with the
 * kind of change and a weight.
 */

import type { Fingerprint } from '#formats/logs/templates/fingerprint';

/**
 * Matches a label before a template, as in `twice | …`. It says what happened to an ordinary line, and the line means
 * nothing without it.
 */
export const LABELED = /^[a-z-]{1,40} \| /;

/** The weight of a single warning. An ordinary line reaches it only if it was logged a hundred times. */
const MIN_ERROR_WEIGHT = 1.5;

export function isErrorLine({ change, weight }: Fingerprint['incident'][number]): boolean {
  return change === 'logged' && weight >= MIN_ERROR_WEIGHT;
}

/**
 * The templates that were logged in the incident, and those of the other errors. Weights are ignored, because older
 * stored fingerprints do not weigh errors higher.
 */
export function loggedLinesOf(fingerprint: Fingerprint | undefined): string[] {
  const { incident = [], errors = [] } = fingerprint ?? {};
  return [...incident.flatMap(({ change, template }) => (change === 'logged' ? template : [])), ...errors];
}
