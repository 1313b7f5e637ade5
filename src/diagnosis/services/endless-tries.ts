import type { RepeatedErrorFact } from '../../facts/fact.ts';
import { counted } from '../../logs/plural.ts';
import { factsOf, type NodeFact, type Observation, observationsOf } from '../case.ts';
import { factBase } from '../fact-base.ts';
import { type ClusterModel, type Hypothesis, listNames } from '../hypothesis.ts';
import type { Life } from '../lives/lives.ts';
import { startsInVain } from '../lives/starts-in-vain.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import { countOf } from '../stated-fault.ts';
import { clock } from '../wording.ts';

type RepeatedError = NodeFact & RepeatedErrorFact;

/** Errors with a name of their own: a peer that does not answer, a login that is refused, something that is used up. */
export const NAMED_ERRORS = [
  ...UNREACHABLE,
  'dns-failure',
  'upstream-failed',
  'auth-failure',
  'tls-failure',
  'permission-denied',
  'connections-exhausted',
  'pool-exhausted',
  'no-space',
  'out-of-memory',
  'quorum-lost',
  'startup-failed',
];
const POISON_STRENGTH = [0.66, 0.9] as const;

/** Work that fails in the same way each time and is tried again for ever, by whoever is free. */
export function endlessTries({ input, lives, crashes }: ClusterModel): Hypothesis[] {
  const facts = factsOf(input, 'repeated-error')
    .filter((fact) => fact.many || isSaidOf(input, fact, ['unreadable-data']))
    .sort((a, b) => a.startMs - b.startMs);
  if (facts.length === 0) return [];
  const said = [...input.observations, ...input.steady()].sort((a, b) => a.timeMs - b.timeMs);
  const own = facts.filter((fact) => !isSaidOf({ observations: said }, fact, NAMED_ERRORS));
  const many = own.filter((fact) => fact.many && !isSaidOf(input, fact, ['unreadable-data']));
  return many.length > 0
    ? [livelock(many)]
    : own
        .filter(
          (fact) =>
            !isOfStart(lives.get(fact.node) ?? [], fact) &&
            !crashes.some(
              (crash) => crash.node === fact.node && startsInVain(input, crash).starts >= fact.times / 2,
            ),
        )
        .map(poison);
}

const AT_ONCE_MS = 100;

/** Whether the error comes at once, or before a process says as it otherwise does that it is ready: it cannot read its own files. */
function isOfStart(lives: readonly Life[], { startMs, endMs }: RepeatedError): boolean {
  const tries = lives.filter((life) => life.startMs >= startMs && life.startMs <= endMs);
  const isReady = ({ readyMs }: Life): boolean => readyMs !== undefined;
  return (
    tries.length > 0 &&
    !tries.some(isReady) &&
    (lives.some(isReady) || tries.every((life) => life.endMs - life.startMs < AT_ONCE_MS))
  );
}

/** Whether the error that comes again and again is one of these: of a peer that does not answer, of data that have a wrong form. */
function isSaidOf(
  said: { observations: readonly Observation[] },
  { node, startMs, endMs, times }: RepeatedError,
  signals: readonly string[],
): boolean {
  const seen = observationsOf(said, signals, { observer: node, fromMs: startMs, toMs: endMs });
  return countOf(seen) >= times / 2;
}

function livelock(facts: readonly RepeatedError[]): Hypothesis {
  const [first] = facts;
  if (first === undefined) throw new Error('a livelock has facts');
  const together = facts.filter((fact) => fact.startMs <= first.endMs);
  const nodes = [...new Set(together.map(({ node }) => node))];
  const times = together.reduce((sum, fact) => sum + fact.times, 0);
  return {
    ...factBase(first, Math.min(0.85, 0.7 + 0.0005 * times)),
    pattern: 'livelock',
    culprits: nodes,
    nodes,
    endMs: Math.max(...together.map(({ endMs }) => endMs)),
    title: `${listNames(nodes)} ${nodes.length === 1 ? 'fails' : 'fail'} repeatedly on the same work`,
    summary: `From ${clock(first.startMs)} on, the same work items (${first.things} or more) failed ${counted(times, 'time')} with the same error; nothing removes them from the queue.`,
    proofs: together.flatMap((fact) =>
      fact.excerpts.slice(0, 4).map((excerpt) => ({ ...excerpt, node: fact.node, weight: 4 })),
    ),
    support: times,
    unspecific: true,
  };
}

/** What has a wrong form will have it at the next try as well. */
function poison(fact: RepeatedError): Hypothesis {
  const [weak, strong] = POISON_STRENGTH;
  return {
    ...factBase(fact, Math.min(strong, weak + 0.01 * fact.times)),
    pattern: 'poison-message',
    title: `${fact.node.name} keeps retrying data that it cannot parse`,
    summary: `From ${clock(fact.startMs)} to ${clock(fact.endMs)}, ${fact.node.name} failed ${counted(fact.times, 'time')} with an identical error about malformed data. It will keep failing until that data is removed.`,
    support: fact.times,
  };
}
