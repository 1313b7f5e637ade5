import type { Hypothesis } from '../hypothesis.ts';
import { clock } from '../wording.ts';
import type { Ranked } from './rank.ts';

/** A fault that last words without a time tell of first (a runtime's, of a full heap), dated by the death that it brought about. */
export function datedByDeath(root: Ranked, all: readonly Ranked[]): Hypothesis {
  const fault = root.hypothesis;
  if (fault.proofs[0]?.timeMs !== undefined) return fault;
  const [death, ...more] = all
    .filter(({ causedBy, hypothesis }) => causedBy === root && hypothesis.pattern === 'node-crash')
    .map(({ hypothesis }) => hypothesis)
    .filter(({ culprits }) => culprits.every((node) => fault.culprits.includes(node)));
  const last = death?.proofs.find(
    ({ node, timeMs }) => timeMs !== undefined && fault.culprits.includes(node),
  );
  if (death === undefined || last === undefined || more.length > 0) return fault;
  return {
    ...fault,
    startMs: death.startMs,
    onset: death.onset,
    endMs: death.endMs,
    summary: `${last.node.name} says so in last words that bear no time; it died at about ${clock(death.startMs)}.`,
    proofs: [...fault.proofs, { ...last, weight: 1 }],
  };
}
