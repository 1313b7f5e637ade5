import type { DuplicateFact, MissingAnswerFact, SequenceHoleFact } from '../../facts/fact.ts';
import { isIdName, isRequestName } from '../../facts/field-role.ts';
import { counted, countedOf, plural } from '../../logs/plural.ts';
import { factsOf, type NodeFact, type Observation, observationsOf } from '../case.ts';
import { FAILED } from '../complaints.ts';
import { factBase } from '../fact-base.ts';
import { type ClusterModel, distinct, type Hypothesis, overlap, proofOf } from '../hypothesis.ts';
import { UNFIT_INPUT } from '../signal-groups.ts';
import { countOf, episodesOf } from '../stated-fault.ts';
import { withReason } from '../with-reason.ts';
import { during, opening } from '../wording.ts';

/** Messages processed twice, and messages that never arrived: ids and sequence numbers compared. */
export function messageOrder(model: ClusterModel): Hypothesis[] {
  return [...duplicates(model), ...losses(model)];
}

/** Ids that come so often are not tried twice, but handed out again and again. */
const OVER_AND_OVER = 5;

function duplicates(model: ClusterModel): Hypothesis[] {
  const found: Hypothesis[] = [];
  for (const fact of factsOf(model.input, 'duplicate')) {
    if (fact.ids < 3) continue;
    const redelivered = observationsOf(model.input, ['redelivery', 'duplicate'], {
      fromMs: fact.startMs - 5_000,
      toMs: fact.endMs + 5_000,
    });
    const strength =
      Math.min(
        0.93,
        0.45 +
          Math.min(0.15, fact.ids * 0.02) +
          (redelivered.length > 0 ? 0.3 : fact.extra >= fact.ids * OVER_AND_OVER ? 0.25 : 0),
      ) -
      (isRequestName(fact.field) ||
      (!isIdName(fact.field) && isAskedAgain(model, fact)) ||
      (redelivered.length === 0 &&
        !isIdName(fact.field) &&
        model.input.nodes.some((node) => model.isExcused(node, fact.startMs)))
        ? 0.25
        : 0);
    found.push({
      ...factBase(fact, strength),
      pattern: 'message-duplication',
      nodes: distinct(
        [fact.node],
        redelivered.map((seen) => seen.observer),
      ),
      title: `${fact.node.name} processed the same messages more than once`,
      summary: `${opening(during(fact.startMs, fact.endMs))}, it repeated the same step for ${counted(fact.ids, 'ID')}${fact.field && ` ("${fact.field}")`}, ${counted(fact.extra, 'extra time')} in total; normally each appears once.`,
      proofs: [
        ...fact.excerpts.map((excerpt) => ({ ...excerpt, node: fact.node, weight: 4 })),
        ...redelivered.slice(0, 3).map((seen) => proofOf(seen, 3)),
      ],
      support: fact.extra + redelivered.length,
    });
  }
  for (const episode of episodesOf(saidAgain(model), 30_000)) {
    const first = episode[0];
    const last = episode.at(-1);
    if (
      !first ||
      !last ||
      countOf(episode) < 5 ||
      found.some((other) => overlap(other, { startMs: first.timeMs, endMs: last.timeMs }, 5_000))
    )
      continue;
    const node = first.observer;
    const told: Hypothesis = {
      pattern: 'message-duplication',
      culprits: [node],
      nodes: distinct(episode.map((seen) => seen.observer)),
      startMs: first.timeMs,
      endMs: last.timeMs,
      title: `messages reach ${node.name} more than once`,
      summary: `${counted(countOf(episode), 'line')} ${during(first.timeMs, last.timeMs)} ${plural(countOf(episode), 'reports', 'report')} redelivered or duplicate messages.`,
      proofs: episode.slice(0, 6).map((seen) => proofOf(seen, 4)),
      support: countOf(episode),
      strength: Math.min(0.85, 0.5 + 0.02 * countOf(episode)),
    };
    found.push(withReason(model.input, told, episode));
  }
  return found;
}

/** What says that messages came again; not that one which has just failed will: nothing was done twice for that. */
function saidAgain({ input }: ClusterModel): Observation[] {
  // Of frequent records each signal keeps its own sample.
  const kindOf = ({ observer, templateId }: Observation): string => `${observer.name} ${templateId}`;
  const failed = new Set(
    [input.observations, input.steady()].flatMap((observations) =>
      observationsOf({ observations }, [...FAILED, ...UNFIT_INPUT, 'schema-mismatch']).map(kindOf),
    ),
  );
  return observationsOf(input, ['redelivery', 'duplicate']).filter(
    (seen) => seen.signal === 'duplicate' || !failed.has(kindOf(seen)),
  );
}

/** Whether callers gave up waiting for a node about as often as ids came again there: these are of their requests. */
function isAskedAgain(
  { input }: ClusterModel,
  { node, startMs, endMs, extra }: NodeFact & DuplicateFact,
): boolean {
  const waits = observationsOf(input, ['request-timeout'], { fromMs: startMs - WAITED_MS, toMs: endMs });
  return countOf(waits.filter(({ subjects }) => subjects.includes(node))) >= extra / 2;
}

const WAITED_MS = 15_000;

function losses(model: ClusterModel): Hypothesis[] {
  const found: Hypothesis[] = [];
  for (const fact of factsOf(model.input, 'sequence-hole')) {
    if (
      fact.missing < 3 ||
      lacksLines(model, fact) ||
      haveFailed(model, fact) ||
      skipsFromOutset(model, fact)
    )
      continue;
    found.push({
      ...factBase(
        fact,
        fact.sentBy ? Math.min(0.93, 0.8 + 0.01 * fact.missing) : Math.min(0.6, 0.4 + 0.01 * fact.missing),
      ),
      pattern: 'message-loss',
      nodes: [fact.node],
      title: `messages to ${fact.node.name} were lost`,
      summary: `${countedOf(fact.missing, fact.seen + fact.missing, 'value')} of ${fact.field || 'a sequence number'} ${plural(fact.missing, 'is', 'are')} missing${fact.sentBy ? ', although logged by the sender' : ''}.`,
    });
  }
  for (const fact of factsOf(model.input, 'missing-answer')) {
    if (fact.missing < 3 || wereAnswered(model, fact) || areOfCalls(model, fact)) continue;
    // What is missing of one burst alone may have taken another way, as between replicas that all relay, or its lines were dropped.
    const isMoment = fact.endMs - fact.startMs < MOMENT_MS;
    const strength =
      Math.min(0.65, 0.4 + 0.01 * fact.missing) - (isOfPlannedStop(model, fact) || isMoment ? 0.25 : 0);
    const sender = model.input.nodes.filter(({ name }) => fact.ofSender && name === fact.sent.stream);
    const base = factBase(fact, strength);
    found.push({
      ...base,
      proofs: base.proofs.map((proof) => ({ ...proof, note: `never reached ${fact.node.name}` })),
      pattern: 'message-loss',
      culprits: sender.length > 0 ? sender : [fact.node],
      nodes: distinct([fact.node], sender),
      title: `${fact.node.name} left requests or messages unhandled (${fact.missing} in total)`,
      summary: `${countedOf(fact.missing, fact.sent.ids, 'value')} of ${fact.field || 'an unnamed field'} never appeared in the lines that normally follow${sender.length > 0 ? `; all came from ${fact.sent.stream}, while those from another sender arrived` : ''}.`,
    });
  }
  return found;
}

/** Whether a node logged about an error for each number that it lacks, and no sender tells of them: they came, and failed. */
function haveFailed({ input }: ClusterModel, hole: NodeFact & SequenceHoleFact): boolean {
  const errors = factsOf(input, 'burst').filter(
    (burst) => burst.node === hole.node && burst.level === 'error' && overlap(burst, hole, 0),
  );
  return hole.sentBy === undefined && errors.reduce((sum, { count }) => sum + count, 0) >= hole.missing / 2;
}

/** Whether about as many requests got a server error meanwhile: they failed on their way, and their senders know. */
function wereAnswered({ input }: ClusterModel, lost: MissingAnswerFact): boolean {
  return [...factsOf(input, 'bad-requests'), ...factsOf(input, 'bad-route')].some(
    (bad) => bad.trouble === 'error' && bad.count >= lost.missing / 2 && overlap(bad, lost, 0),
  );
}

/** Whether they are the ids of requests at two services of one tree of calls: a request that ends early comes to no later one. */
function areOfCalls({ input }: ClusterModel, lost: NodeFact & MissingAnswerFact): boolean {
  const inTree = [...(input.callGraph ?? [])].flat(2);
  return (
    isRequestName(lost.field) &&
    lost.sent.stream !== lost.node.name &&
    [lost.sent.stream, lost.node.name].every((name) => inTree.some((node) => node.name === name))
  );
}

/** Whether numbers lack from the first moment of a log, and no sender tells of them: others draw on the same counter. */
function skipsFromOutset(
  { input }: ClusterModel,
  { node, sentBy, startMs }: NodeFact & SequenceHoleFact,
): boolean {
  return sentBy === undefined && startMs <= (input.activity.get(node)?.firstMs ?? 0) + MOMENT_MS;
}

/** Holes that are at most so many times more than those of the other end are of one cause with them. */
const ALIKE = 3;

/**
 * Whether the other end lacks values that this one has, too. Nobody receives what was not sent: lines were lost on their way
 * into the logs (a rate limit, sampling), not messages.
 */
function lacksLines({ input }: ClusterModel, { node, field }: NodeFact & SequenceHoleFact): boolean {
  const holes = factsOf(input, 'sequence-hole').filter((hole) => hole.field === field && hole.sentBy);
  const missing = (some: readonly SequenceHoleFact[]): number =>
    some.reduce((sum, hole) => sum + hole.missing, 0);
  const own = holes.filter((hole) => hole.node === node);
  const theirs = holes.filter(
    (hole) => hole.sentBy === node.name && own.some(({ sentBy }) => sentBy === hole.node.name),
  );
  return theirs.length > 0 && missing(own) <= missing(theirs) * ALIKE;
}

/** Whether a node was stopped on purpose meanwhile: what was under way then is refused, and its sender knows. */
function isOfPlannedStop({ lives }: ClusterModel, { startMs, endMs }: NodeFact): boolean {
  return [...lives.values()]
    .flat()
    .some((life) => life.ending === 'orderly' && life.endMs >= startMs - STOP_MS && life.endMs <= endMs);
}

const STOP_MS = 2_000;
const MOMENT_MS = 1_000;
