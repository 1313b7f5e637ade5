import type { HandedBackFact } from '../../facts/fact.ts';
import { counted } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Case, factsOf, observationsOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, type Proof } from '../hypothesis.ts';
import { countOf } from '../stated-fault.ts';
import { clock } from '../wording.ts';

/** Beside the rounds between two services, such a share of tries is of everyday failures. */
const STRAY = 0.1;

/** Pieces of work that two hand to each other: each pair is told once, by what it had in hand most often. */
export function circlingWork({ input }: ClusterModel): Hypothesis[] {
  const told = new Map<string, Hypothesis>();
  for (const fact of factsOf(input, 'handed-back').sort((a, b) => b.times - a.times)) {
    const [one = [], other = []] = fact.sides.map((side) =>
      input.nodes.filter(({ name }) => side.some(({ stream }) => stream === name)),
    );
    const both = distinct(one, other);
    if (one.length === 0 || both.length === one.length || isTriedAgain(input, fact, both)) continue;
    const pair = both
      .map(({ name }) => name)
      .sort()
      .join(' ');
    const known = told.get(pair);
    if (known === undefined) told.set(pair, tell(fact, one, other));
    else {
      known.startMs = Math.min(known.startMs, fact.startMs);
      known.support += fact.times;
    }
  }
  return [...told.values()];
}

/** Work that failed and is tried again by whoever is free was not handed back. */
function isTriedAgain(input: Case, { startMs, endMs, times }: HandedBackFact, by: readonly Node[]): boolean {
  const span = { fromMs: startMs, toMs: endMs };
  const tries = observationsOf(input, ['retry', 'retries-exhausted', 'redelivery'], span);
  const areAlike = by.every(({ cluster: family }) => family === by[0]?.cluster);
  return countOf(tries.filter(({ observer }) => by.includes(observer))) > (areAlike ? 0 : times * STRAY);
}

function tell(fact: HandedBackFact, one: readonly Node[], other: readonly Node[]): Hypothesis {
  const { startMs, endMs, ids, times, sides } = fact;
  const both = distinct(one, other);
  const proofs = sides.flat().flatMap(({ stream, excerpts }): Proof[] => {
    const node = both.find(({ name }) => name === stream);
    return node ? excerpts.map((excerpt) => ({ ...excerpt, node, weight: 4 })) : [];
  });
  return {
    pattern: 'livelock',
    culprits: both,
    nodes: both,
    startMs,
    endMs,
    title:
      both.length === 2
        ? `${listNames(both)} pass the same work back and forth`
        : `the same work loops between ${listNames(one)} on one side and ${listNames(other)} on the other`,
    summary: `From ${clock(startMs)} to ${clock(endMs)}, both handled the same ${ids === 1 ? 'work item' : `${ids} work items`} in turn, ${counted(times, 'time')} in total; other items appear once.`,
    proofs,
    support: times,
    strength: Math.min(0.92, 0.7 + 0.002 * times),
    unspecific: true,
  };
}
