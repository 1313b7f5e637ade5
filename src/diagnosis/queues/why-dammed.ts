import { isStalled } from '../../facts/flows/queue.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Case, factsOf, observationsOf } from '../case.ts';
import { factBase } from '../fact-base.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import type { Life } from '../lives/lives.ts';
import { beginsJustBefore } from '../lives/lone-restart.ts';
import { endsWithRollback, plannedStarts, versionsTold } from '../lives/rollouts.ts';
import { proofOfStart, proofsOfSilence } from '../plain-proofs.ts';
import { goBackMove } from '../services/go-back-move.ts';
import { clock, duration } from '../wording.ts';
import { type Dam, isTroubled, slowdownAt } from './dams-of.ts';
import { failsAllAlong, toldReason } from './told-reason.ts';

/** What is other than in the plain telling of a dam; its summary and its proofs are added to those. */
type Reading = Partial<Hypothesis>;

const STRENGTH = 0.7;
/** What was in hand is still done, and a waking process writes before it is done with anything. */
const EDGE_MS = 2_000;

/** A dam that no known fault explains, as the fault itself: who held the messages up, and how. `told`: what was counted. */
export function whyDammed(model: ClusterModel, dam: Dam, told: Hypothesis): Hypothesis {
  const { summary, proofs = [], ...reading } = readingOf(model, dam);
  return {
    ...told,
    strength: STRENGTH,
    ...reading,
    nodes: distinct(reading.culprits ?? [], told.nodes),
    summary: summary === undefined ? told.summary : `${told.summary} ${summary}`,
    proofs: [...proofs, ...told.proofs],
    // Pairs of lines are quoted first, and would crowd out those that tell why.
    contrasts: (told.contrasts ?? []).slice(0, proofs.length > 0 ? 1 : undefined),
  };
}

function readingOf(model: ClusterModel, dam: Dam): Reading {
  const { input } = model;
  const { queue, paces, receivers } = dam;
  if (queue.isFlood) return flood(dam);
  const reason = toldReason(input, dam);
  if (reason !== undefined) return reason;
  if (!paces.every(isStalled)) return slow(input, dam);
  const release = misdirected(model, dam);
  if (release !== undefined) return release;
  if (queue.fate === 'lost') return dam.isShared ? { culprits: dam.senders } : {};
  if (dam.isShared) return shared(dam);
  const writes = (node: Node): boolean =>
    (input.activity.get(node)?.count(queue.startMs + EDGE_MS, queue.endMs - EDGE_MS) ?? 0) > 0;
  if (receivers.some(writes)) return failsAllAlong(input, dam) ?? idle(input, dam);
  return dead(input, dam) ?? still(input, dam);
}

function flood({ receivers }: Dam): Reading {
  const who = listNames(receivers);
  const move = `find who sends more to ${who} from <time> on, and throttle it or add instances`;
  return {
    title: `messages arrived faster than ${who} could process them`,
    firstMove: { lasting: move, over: move },
  };
}

function slow(input: Case, { queue, receivers }: Dam): Reading {
  const shift = slowdownAt(input, queue);
  const who = listNames(receivers);
  if (shift === undefined)
    return { pattern: 'throughput-collapse', title: `throughput of ${who} dropped, and a backlog built up` };
  const [proof] = factBase(shift, 0).proofs;
  return {
    pattern: 'latency-spike',
    title: `${who} became slow, and a backlog built up`,
    summary: `On ${shift.node.name} each took ${duration(shift.shiftedMs)} instead of ${duration(shift.usualMs)}.`,
    proofs: proof ? [{ ...proof, weight: 5, note: 'slow during the backlog' }] : [],
  };
}

/** From a release of their sender on no message comes, and no receiver complains or was changed. */
function misdirected(
  { input, lives }: ClusterModel,
  { queue, senders, receivers }: Dam,
): Reading | undefined {
  const releasesOf = (nodes: readonly Node[]): Life[] =>
    nodes
      .flatMap((node) => plannedStarts(lives, node))
      .filter((life) => beginsJustBefore(life, queue.startMs));
  const starts = releasesOf(senders);
  const [start] = starts;
  const cameNone = ['lost', 'growing'].includes(queue.fate) && queue.paces.every(isStalled);
  if (!start || !cameNone || releasesOf(receivers).length > 0 || isTroubled(input, queue)) return undefined;
  const who = listNames(senders);
  const isTakenBack = endsWithRollback({ starts, nodes: senders }, queue.endMs);
  return {
    pattern: 'faulty-release',
    culprits: senders,
    startMs: Math.min(start.startMs, queue.startMs),
    title: `since a release of ${who}, messages do not reach ${listNames(receivers)}`,
    summary: `It began with a planned restart of ${start.node.name} at ${clock(start.startMs)}${versionsTold(starts)}${isTakenBack ? ' and ended with the next one' : ''}. Compare the topic, routing key and message format before and after.`,
    firstMove: goBackMove(who, start.startMs),
    tellsChange: true,
    proofs: proofOfStart(start, 4.5),
  };
}

function shared({ senders, receivers }: Dam): Reading {
  const move = `check the topic or queue that ${listNames(senders)} sent to from <time> on, and the shared dependencies of ${listNames(receivers)}`;
  return {
    culprits: [],
    title: `no service processed the messages from ${listNames(senders)}`,
    summary:
      'Several services stopping at once point to something they share: the message route or a server.',
    firstMove: { lasting: move, over: move },
  };
}

function idle(input: Case, { queue, receivers }: Dam): Reading {
  const who = listNames(receivers);
  return {
    pattern: 'throughput-collapse',
    title: `${who} kept running but processed no messages`,
    ...(!isTroubled(input, queue) && {
      summary: `${who} kept logging other lines, with no recognized errors. A handler is hung, or the subscription was lost.`,
      firstMove: consumerMove(who),
    }),
  };
}

/** The machine of a process that ends closes its connections at once, and the broker says so; one that stands still keeps them. */
function dead(input: Case, { queue, receivers }: Dam): Reading | undefined {
  const [node, ...others] = receivers;
  const lastMs = node && input.activity.get(node)?.lastMs;
  if (!node || lastMs === undefined || others.length > 0 || queue.fate !== 'growing') return undefined;
  const closed = observationsOf(input, ['connection-reset'], {
    fromMs: lastMs,
    toMs: queue.startMs + EDGE_MS,
  }).find(
    ({ observer, subjects }) =>
      observer.kind === 'broker' && subjects.every((one) => one === node || one.streams.length === 0),
  );
  if (closed === undefined) return undefined;
  return {
    pattern: 'node-crash',
    title: `${node.name} appears to have crashed, and a backlog builds up`,
    summary: `Its log ends without a shutdown at ${clock(lastMs)}, just as ${closed.observer.name} reports a closed client connection.`,
    proofs: [proofOf(closed, 5), ...(still(input, { queue, receivers }).proofs ?? [])],
  };
}

function still(input: Case, { queue, receivers }: Pick<Dam, 'queue' | 'receivers'>): Reading {
  const who = listNames(receivers);
  const silences = factsOf(input, 'silence').filter(
    ({ node, startMs }) => receivers.includes(node) && Math.abs(startMs - queue.startMs) <= EDGE_MS,
  );
  const ways = [
    ...(queue.fate === 'growing' ? ['a crash'] : []),
    'a pause',
    'a call without a timeout',
    queue.flowsElsewhere ? 'a lost broker connection' : 'a broker that stopped delivering',
  ];
  return {
    pattern: 'process-pause',
    title: `${who} consumed no messages for ${duration(queue.endMs - queue.startMs)} while more arrived`,
    summary: `${who} logged nothing in that period; ${ways.slice(0, -1).join(', ')} and ${ways.at(-1)} all look the same.`,
    firstMove: consumerMove(who),
    undecided: true,
    proofs: silences.slice(0, 2).flatMap((silence) => proofsOfSilence(silence, silence.node, 5)),
  };
}

function consumerMove(who: string): Hypothesis['firstMove'] {
  return {
    lasting: `check the subscription of ${who} on the broker: unacknowledged messages mean a hung handler (take a stack dump before restarting); no subscription means the process or its connection is gone`,
    over: `find what blocked ${who} from <time> on: the broker connection, a call without a timeout, garbage collection, the host`,
  };
}
