import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { MET } from '../signal-groups.ts';
import { splitAtCalm } from '../split-at-calm.ts';

/** After a start a first try is made and given up so soon. */
export const FIRST_TRY_MS = 12_000;
/** Any cluster may take so long to form. */
export const FORMED_MS = 25_000;

const CALM_MS = 16_000;

/** The time of the last of some records, where they go on without a calm and the logs end among them. */
export function toldUntilEnd(input: Case, told: readonly Observation[]): number | undefined {
  const isUnbroken = splitAtCalm(told, CALM_MS, (seen) => seen).length === 1;
  return isUnbroken && endOfTrouble(input, told) === undefined ? told.at(-1)?.timeMs : undefined;
}

/** What the members of a cluster say of having reached each other. */
export function meetingsIn(input: Case, family: string, words = MET): Observation[] {
  return observationsOf(input, words).filter(
    ({ observer, subjects }) =>
      observer.cluster === family && subjects.some((node) => node.cluster === family),
  );
}

/** Whether others of its cluster say that they have met, and nobody says so of a member, nor it of anybody. */
export function isLeftOut(input: Case, node: Node): boolean {
  const met = meetingsIn(input, node.cluster);
  // Members that gossip have no other words for it.
  const told = met.length > 0 ? met : meetingsIn(input, node.cluster, ['member-joined']);
  return (
    told.length > 0 && !told.some(({ observer, subjects }) => observer === node || subjects.includes(node))
  );
}
