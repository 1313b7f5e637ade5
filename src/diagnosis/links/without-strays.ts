import { groupBy } from '../../statistics/group-by.ts';
import type { Case } from '../case.ts';
import { isUnheardMember } from '../is-unheard-member.ts';
import type { Edge } from './reachability.ts';

/** What is closed so shortly before a loss may be its first sign. */
const FIRST_SIGN_MS = 5_000;

/**
 * Without the one closed connection of a stranger while all is well among the nodes: clients leave all day. Else a cut that
 * follows is dated by it, and put on whoever told of it.
 */
export function withoutStrays(input: Case, edges: readonly Edge[]): Edge[] {
  const strays = [...groupBy(edges, ({ subject }) => subject)].flatMap(([subject, told]) =>
    told.length === 1 &&
    told[0]?.seen.signal === 'connection-reset' &&
    subject.streams.length === 0 &&
    !isUnheardMember(input, subject)
      ? told
      : [],
  );
  const lone = new Set(strays);
  const others = edges.filter((edge) => !lone.has(edge));
  return edges.filter(
    (edge) => !lone.has(edge) || others.some(({ timeMs }) => Math.abs(timeMs - edge.timeMs) <= FIRST_SIGN_MS),
  );
}
