import type { Said } from '../../facts/excerpt.ts';
import { plural } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import type { Case } from '../case.ts';
import { distinct, type Hypothesis, listNames, type Proof } from '../hypothesis.ts';
import { notedContrasts } from '../noted-contrasts.ts';
import { clock, duration, during, opening } from '../wording.ts';
import type { Dam } from './dams-of.ts';

const STRENGTH = 0.45;

/** What was counted at a dam, whatever held the messages up. */
export function tellDam(input: Case, dam: Dam): Hypothesis {
  const { queue, senders, receivers, behind } = dam;
  const who = listNames(receivers);
  const contrasts = notedContrasts(queue);
  const undone = queue.undone.map((line) => ({ ...line, note: `sent; not processed by ${who}` }));
  const isLost = queue.fate === 'lost';
  return {
    pattern: isLost ? 'message-loss' : 'message-delay',
    culprits: receivers,
    nodes: distinct(receivers, behind),
    startMs: queue.startMs,
    endMs: queue.fate === 'growing' ? undefined : queue.endMs,
    isSeenToEnd: queue.fate !== 'growing',
    title: isLost
      ? `messages from ${listNames(senders)} never reached ${who}`
      : `a message backlog built up for ${who}`,
    summary: [rates(dam), fate(dam), ...starved(input, dam)].join(' '),
    proofs: [...undone, ...contrasts.map(([, done]) => done)].flatMap((line) =>
      proofBy([...senders, ...behind], line),
    ),
    contrasts,
    support: queue.depth,
    strength: STRENGTH,
    structural: true,
  };
}

function proofBy(nodes: readonly Node[], { stream, ...line }: Said): Proof[] {
  const node = nodes.find(({ name }) => name === stream);
  return node ? [{ ...line, node, weight: 4 }] : [];
}

function rates({ queue, senders, receivers, paces }: Dam): string {
  const time =
    queue.fate === 'growing' ? `from ${clock(queue.startMs)} on` : during(queue.startMs, queue.endMs);
  const perSecond = (rate: number): string => rate.toFixed(rate < 10 ? 1 : 0);
  const sum = (key: 'done' | 'expected'): number =>
    Math.round(paces.reduce((all, pace) => all + pace[key], 0));
  return (
    `${opening(time)}, ${listNames(senders)} logged ${perSecond(queue.sentPerS)} messages/s (${perSecond(queue.usualPerS)} before). ` +
    `By message ID, ${listNames(receivers)} processed ${sum('done') || 'none'}, versus ${sum('expected')} expected at the earlier rate.`
  );
}

function fate({ queue: { fate, depth, longestWaitMs, usualWaitMs, untilMs } }: Dam): string {
  if (fate === 'lost') return `About ${depth} never arrived, though later ones did.`;
  const waited = `the oldest waiting ${duration(longestWaitMs)} (normally ${duration(usualWaitMs)})`;
  if (fate === 'growing')
    return `When the logs end, about ${depth} ${plural(depth, 'is', 'are')} queued or lost, ${waited}.`;
  const end = fate === 'drained' ? `it drained by ${clock(untilMs)}` : 'it had not drained when the logs end';
  return `The backlog reached about ${depth}, ${waited}; ${end}.`;
}

/** Who writes less than this share of what it did as long before has less to do. */
const LESS = 0.7;

/** Those further on who fell quiet too look like a fault of their own. */
function starved({ activity }: Case, { queue, behind, receivers }: Dam): string[] {
  const { startMs, endMs } = queue;
  const quiet = behind.filter((node) => {
    const own = activity.get(node);
    if (own === undefined || receivers.includes(node) || !queue.behind.includes(node.name)) return false;
    const fromMs = Math.max(own.firstMs, 2 * startMs - endMs);
    return (
      own.count(startMs, endMs) / (endMs - startMs) < (own.count(fromMs, startMs) / (startMs - fromMs)) * LESS
    );
  });
  return quiet.length > 0 ? [`Downstream, ${listNames(quiet)} ran short of work.`] : [];
}
