import { quoteMessage } from '../describe-lines.ts';
import type { Hypothesis } from '../hypothesis.ts';
import { clock } from '../wording.ts';
import { DEATHS } from './is-near.ts';
import type { Ranked } from './rank.ts';

/** A fault that last words without a time tell of first (a runtime's, of a full heap), dated by the deaths that it brought about. */
export function datedByDeath(root: Ranked, all: readonly Ranked[]): Hypothesis {
  const fault = root.hypothesis;
  if (fault.proofs[0]?.timeMs !== undefined) return fault;
  const deaths = all
    .filter(({ causedBy, hypothesis }) => causedBy === root && DEATHS.has(hypothesis.pattern))
    .map(({ hypothesis }) => hypothesis)
    .filter(({ culprits }) => culprits.every((node) => fault.culprits.includes(node)))
    .sort((a, b) => a.startMs - b.startMs);
  const [death] = deaths;
  const last = death?.proofs.find(
    ({ node, timeMs }) => timeMs !== undefined && fault.culprits.includes(node),
  );
  if (death === undefined || last === undefined) return fault;
  const died = deaths.length > 1 || death.pattern === 'crash-loop' ? 'first crashed' : 'crashed';
  return {
    ...fault,
    startMs: death.startMs,
    onset: death.onset,
    endMs: deaths.at(-1)?.endMs,
    summary: `${last.node.name} logged ${quoteMessage(fault.proofs[0] ?? last)} without a timestamp; it ${died} at about ${clock(death.startMs)}.`,
    proofs: [...fault.proofs, { ...last, weight: 1 }],
  };
}
