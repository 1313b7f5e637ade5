import type { Node } from '../../nodes/node-directory.ts';
import { type Case, observationsOf } from '../case.ts';
import { distinct } from '../hypothesis.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import type { Span } from '../span.ts';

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
export function lostMinority(input: Case, hub: Node, span: Span): Node[] {
  const members = input.nodes.filter(({ cluster: family }) => family === hub.cluster);
  const missed = distinct(
    observationsOf(input, UNREACHABLE, { ...span, observer: hub }).flatMap(({ subjects }) => subjects),
  );
  const unheard = missed.filter(({ streams }) => streams.length === 0);
  const leads = observationsOf(input, ['role-primary'], { observer: hub, toMs: span.fromMs }).length > 0;
  // An address that no log claims may be of a member that tells none.
  const areOthers = leads && unheard.length === missed.length && members.every(({ hosts }) => hosts.size > 0);
  const lost = areOthers ? unheard : missed.filter((node) => members.includes(node));
  if (lost.length < 2 || lost.length * 2 >= distinct(members, lost).length) return [];
  const restless = observationsOf(input, OUTCAST_WORDS, span).filter(({ observer }) =>
    members.includes(observer),
  );
  return (restless.length > 0 || areOthers) && restless.every(({ observer }) => lost.includes(observer))
    ? lost
    : [];
}
