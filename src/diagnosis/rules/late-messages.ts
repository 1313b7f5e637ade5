import type { LateTransferFact } from '../../facts/fact.ts';
import { isRequestName, isWaitName } from '../../facts/field-role.ts';
import { counted, countedOf } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { factsOf, type NodeFact, observationsOf } from '../case.ts';
import { factBase } from '../fact-base.ts';
import { type ClusterModel, distinct, type Hypothesis } from '../hypothesis.ts';
import { isLateAlone } from '../services/is-late-alone.ts';
import { clock, duration } from '../wording.ts';

/** Messages that overtake each other on their way, and messages that arrive much later than usual. */
export function lateMessages(model: ClusterModel): Hypothesis[] {
  return [...reordered(model), ...delayed(model)];
}

/** What a node numbers itself comes out of order when it is slow; what another sent in order was reordered on its way. */
function reordered(model: ClusterModel): Hypothesis[] {
  const facts = factsOf(model.input, 'out-of-order');
  return facts.flatMap((fact) => {
    const sent = fact.sentBy !== undefined;
    // Requests are numbered as they come, and logged as they end.
    if (fact.node.datesByRequest || (!sent && isRequestName(fact.field))) return [];
    const noted = observationsOf(model.input, ['message-reordered'], {
      fromMs: fact.startMs - 5_000,
      toMs: fact.endMs + 5_000,
    });
    const strength =
      0.3 + (sent ? 0.4 : 0) + (noted.length > 0 ? 0.15 : 0) + Math.min(0.15, (fact.late / fact.among) * 0.5);
    return [
      {
        ...factBase(fact, strength),
        pattern: 'message-reordering',
        title: `messages reach ${fact.node.name} out of order`,
        summary: `${countedOf(fact.late, fact.among, 'message')} reached ${fact.node.name} after one with a higher ${fact.field || 'sequence number'} between ${clock(fact.startMs)} and ${clock(fact.endMs)}, typically by ${counted(fact.places, 'position')}${sent ? `; ${fact.sentBy} had logged them in order` : ''}.`,
        support: fact.late,
      },
    ];
  });
}

type LateFact = NodeFact & LateTransferFact;

/** Names of ids under which messages are handed over, unlike the ids of requests that are waited for. */
const MESSAGE = /event|message|msg|deliver|notification|offset|packet|publish|job|task/i;

/** Where so many change places, that is what happens to them; that some take longer is how. */
const MOSTLY_REORDERED = 0.3;

function delayed(model: ClusterModel): Hypothesis[] {
  const reordered = factsOf(model.input, 'out-of-order').filter(
    ({ sentBy, late, among }) => sentBy !== undefined && late >= among * MOSTLY_REORDERED,
  );
  const all = factsOf(model.input, 'late-transfer');
  const late = all.filter(
    (fact) =>
      !isSlowItself(model, fact) &&
      !isOfAnother(fact, all) &&
      !reordered.some(
        ({ node, startMs, endMs }) => node === fact.node && startMs <= fact.endMs && endMs >= fact.startMs,
      ),
  );
  return late.map((fact) => delayOf(model, fact));
}

/** A consumer that warms up or takes a burst falls behind so long and so far. */
const BRIEF = { lastsMs: 12_000, lateMs: 4_000 };

function delayOf(model: ClusterModel, fact: LateFact): Hypothesis {
  const dead = deadFellows(model, fact);
  const sender = senderOf(model, fact) ?? fact.node;
  const isOfSender = fact.ofSender && dead.length === 0;
  return {
    ...factBase(
      fact,
      (MESSAGE.test(fact.field) ? 0.65 : 0.4) +
        (isOfSender ? ONE_SENDER : 0) +
        Math.min(0.15, 0.05 * Math.log2(fact.lateMs / Math.max(100, fact.usualMs))),
    ),
    pattern: 'message-delay',
    culprits: [isOfSender ? sender : fact.node],
    nodes: distinct([fact.node, sender], dead),
    title: `messages from ${fact.from} reach ${fact.node.name} late`,
    summary: `The delay between lines on ${fact.from} and ${fact.node.name} with the same ${fact.field ? `"${fact.field}"` : 'ID'} is normally ${duration(Math.max(0, fact.usualMs))}, but was ${duration(fact.lateMs)} from ${clock(fact.startMs)} to ${clock(fact.endMs)}, for ${counted(fact.count, 'message')}.`,
    support: fact.count,
    ...(fact.endMs - fact.startMs < BRIEF.lastsMs && fact.lateMs < BRIEF.lateMs && { background: true }),
  };
}

/** Replicas of the receiver that died just before: their share of the messages waits for those who are left. */
function deadFellows({ crashes }: ClusterModel, { node, startMs }: LateFact): Node[] {
  return crashes
    .filter(({ fromMs, toMs = startMs }) => fromMs <= startMs && toMs >= startMs)
    .flatMap((crash) => (crash.node.cluster === node.cluster ? crash.node : []));
}

/** Whether a sender alone is late to the same receiver meanwhile: what hangs on its messages comes late with them. */
function isOfAnother(late: LateFact, all: readonly LateFact[]): boolean {
  return (
    !late.ofSender &&
    all.some(
      ({ ofSender, node, startMs, endMs }) =>
        ofSender && node === late.node && startMs <= late.endMs && endMs >= late.startMs,
    )
  );
}

/** That one sender alone is late speaks for the way of its messages, and against a busy time. */
const ONE_SENDER = 0.15;

function senderOf({ input }: ClusterModel, { from }: LateTransferFact): Node | undefined {
  return input.nodes.find(({ name }) => name === from);
}

/** Of the time that a message comes late, so much is spent by its receiver. */
const OWN_SHARE = 0.4;

/** Whether the receiver itself takes that long meanwhile: it tells of a request when it is done with it. */
function isSlowItself(model: ClusterModel, late: LateFact): boolean {
  return factsOf(model.input, 'latency-shift').some(
    ({ node, field, startMs, endMs, shiftedMs }) =>
      !(isWaitName(field) && isLateAlone(model.input, late)) &&
      node === late.node &&
      startMs <= late.endMs &&
      endMs >= late.startMs &&
      shiftedMs >= (late.lateMs - late.usualMs) * OWN_SHARE,
  );
}
