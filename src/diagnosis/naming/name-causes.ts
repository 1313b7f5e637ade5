import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf, recordOf } from '../case.ts';
import { UNREACHABLE } from '../signal-groups.ts';

const OF_SOCKETS = [...UNREACHABLE, 'connect-unanswered', 'read-unanswered'];

/**
 * The cause at the end of a stack trace says how a connection failed and seldom to whom (`Connect timed out`): to the one of
 * whom the same trace tells further up.
 */
export function nameCauses(input: Case): Case {
  const told = observationsOf(input, OF_SOCKETS).filter(({ head }) => head !== undefined);
  const callees = new Map<string, Set<Node>>();
  for (const seen of told)
    for (const node of seen.subjects)
      callees.set(recordOf(seen), (callees.get(recordOf(seen)) ?? new Set<Node>()).add(node));
  if (callees.size === 0) return input;
  const unnamed = new Set(told.filter(({ subjects, untimed }) => subjects.length === 0 && !untimed));
  const name = (seen: Observation): Observation => {
    const [callee, ...others] = (unnamed.has(seen) && callees.get(recordOf(seen))) || [];
    return callee === undefined || others.length > 0 ? seen : { ...seen, subjects: [callee] };
  };
  return { ...input, observations: input.observations.map(name) };
}
