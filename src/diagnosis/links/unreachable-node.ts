import { counted } from '../../logs/plural.ts';
import { hasOwnLog, type Node } from '../../nodes/node-directory.ts';
import { isKeptOnlyAfter, observationsOf } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { isUnheardMember } from '../is-unheard-member.ts';
import type { Outage } from './reachability.ts';

const FAILED_STARTS = 3;
/** What a member would have said itself, had its log been here. */
export const OTHER_SIDE = 0.15;

/** A node that refuses its callers, or closed their connections at one blow, and says nothing meanwhile: it was down. */
export function unreachableNode(model: ClusterModel, outage: Outage, node: Node): Hypothesis {
  const about = outage.edges.filter((edge) => edge.subject === node);
  const witnesses = distinct(about.map((edge) => edge.observer));
  const refused = about.filter((edge) => edge.seen.signal === 'connection-refused');
  // Its own log, though it tells no times, may tell why.
  const failed = observationsOf(model.input, ['startup-failed'], { observer: node }).filter(
    ({ untimed }) => untimed,
  );
  const isLoop = failed.length >= FAILED_STARTS;
  const startMs = about[0]?.timeMs ?? outage.startMs;
  const lacksLastWords = isKeptOnlyAfter(model.input, node, startMs);
  const silence = lacksLastWords ? '; its own log starts later' : silenceOf(model, node);
  return {
    pattern: isLoop ? 'crash-loop' : 'node-crash',
    culprits: [node],
    nodes: distinct([node], witnesses),
    startMs,
    endMs: endOfTrouble(model.input, outage.edges),
    title: isLoop
      ? `${node.name} failed to start ${counted(failed.length, 'time')}`
      : `${node.name} was down`,
    summary:
      refused.length > 0
        ? `${listNames(witnesses)} had connections refused by ${node.name}${silence}.`
        : `${listNames(witnesses)} lost all connections to ${node.name} at once, as when a process exits or is stopped${silence}.`,
    ...(refused.length === 0 && { undecided: true }),
    lacksLastWords,
    proofs: [
      ...failed.slice(0, 2).map((seen) => proofOf(seen, 4)),
      ...firstOfEach([...refused, ...about].map(({ seen }) => seen)).map((seen) => proofOf(seen, 3)),
      ...about.slice(-1).map(({ seen }) => proofOf(seen, 2.5)),
    ],
    support: about.length,
    strength: Math.min(
      0.8,
      0.3 +
        0.1 * witnesses.length +
        0.02 * about.length +
        (isUnheardMember(model.input, node) ? OTHER_SIDE : 0),
    ),
  };
}

function silenceOf({ input }: ClusterModel, node: Node): string {
  if (input.activity.has(node)) return '; it logged nothing meanwhile';
  return `; its own log ${hasOwnLog(node) ? 'has no timestamps' : 'was not provided'}`;
}
