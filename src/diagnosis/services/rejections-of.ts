import type { Node } from '../../nodes/node-directory.ts';
import { type Case, factsOf } from '../case.ts';
import { isKnownNotToCall } from '../dependencies.ts';
import { distinct, listNames, overlap, type Proof } from '../hypothesis.ts';
import { type BadAnswers, calleesOf } from './bad-calls.ts';

/** Who turned requests away, a sentence that says so, and the lines. */
export interface Rejections {
  servers: Node[];
  told: string;
  proofs: Proof[];
}

/**
 * What logs of requests show of the other end, where callers tell for a time that they are turned away and not by whom: the
 * servers that gave such answers then far more often than otherwise. Undefined where none did.
 */
export function rejectionsOf(
  input: Case,
  callers: readonly Node[],
  span: { startMs: number; endMs: number },
  isMeant: (answers: BadAnswers) => boolean,
): Rejections | undefined {
  const serversOf = (bad: BadAnswers): Node[] => {
    if (callers.includes(bad.node)) return bad.service === undefined ? [] : calleesOf(input, bad);
    return callers.every((caller) => isKnownNotToCall(input, caller, bad.node)) ? [] : [bad.node];
  };
  const all = factsOf(input, 'bad-requests').filter(
    (bad) => bad.trouble === 'rejected' && isMeant(bad) && overlap(bad, span, 0) && serversOf(bad).length > 0,
  );
  const [first] = all;
  if (first === undefined) return undefined;
  const servers = distinct(all.flatMap(serversOf));
  return {
    servers,
    told: `Access logs show that ${listNames(servers)} responded with ${first.status} at that time.`,
    proofs: all.flatMap(({ node, excerpts }) =>
      excerpts.slice(0, 1).map((seen) => ({ ...seen, node, weight: 4 })),
    ),
  };
}
