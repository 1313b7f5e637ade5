import type { Node } from '../../nodes/node-directory.ts';
import { UNREACHABLE } from '../absences/absences.ts';
import { type Case, observationsOf } from '../case.ts';
import { distinct } from '../hypothesis.ts';

/** What a member says that has lost the cluster. */
export const OUTCAST_WORDS = [
  'leader-lost',
  'quorum-lost',
  'leader-stepped-down',
  'election-started',
  'partition-detected',
];

/**
 * The fellows that a member lost in a time, where they are several and yet a minority, and neither it nor the rest look for
 * a leader: where all follow one, its links are the only ones, and it is they who are gone. Else none.
 */
export function lostMinority(input: Case, hub: Node, span: { fromMs: number; toMs: number }): Node[] {
  const members = input.nodes.filter(({ family }) => family === hub.family);
  const lost = distinct(
    observationsOf(input, UNREACHABLE, { ...span, observer: hub }).flatMap(({ subjects }) => subjects),
  ).filter((node) => members.includes(node));
  if (lost.length < 2 || lost.length * 2 >= members.length) return [];
  const restless = observationsOf(input, OUTCAST_WORDS, span).filter(({ observer }) =>
    members.includes(observer),
  );
  return restless.length > 0 && restless.every(({ observer }) => lost.includes(observer)) ? lost : [];
}
