import type { BadRequestsFact } from '../../facts/fact.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, factsOf, type NodeFact } from '../case.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, overlap } from '../hypothesis.ts';
import { withLoad } from '../services/with-load.ts';
import { during } from '../wording.ts';
import { explaining } from './explaining.ts';

type Errors = NodeFact & BadRequestsFact;

const LEAST = { records: 20, lastsMs: 20_000, share: 0.08 };
const STRENGTH = 0.55;
const EXPLAINS = 0.35;

/** The times in which nodes answered with server errors of their own: no record says that they passed them on. In order of time. */
function ownServerErrors(input: Case): Errors[] {
  return factsOf(input, 'bad-requests')
    .filter(
      ({ trouble, service, servers }) => trouble === 'error' && service === undefined && servers.length === 0,
    )
    .sort((a, b) => a.startMs - b.startMs);
}

/** Many requests that a service answers with a server error for a while, where nothing tells why: which instances do, and under what load. */
export function serverErrors({ input, isExcused }: ClusterModel, known: readonly Hypothesis[]): Hypothesis[] {
  const lasting = ownServerErrors(input).filter(
    ({ count, among, startMs, endMs }) =>
      count >= Math.max(LEAST.records, among * LEAST.share) &&
      endMs - startMs >= LEAST.lastsMs &&
      !input.nodes.some((node) => isExcused(node, startMs) && isExcused(node, endMs)),
  );
  const times = groupBy(lasting, (fact) => lasting.find((other) => overlap(other, fact, 0)));
  return [...times.values()]
    .map((facts) => hypothesisOf(input, facts))
    .filter((one) => explaining(known, one, EXPLAINS).length === 0);
}

function hypothesisOf(input: Case, facts: readonly Errors[]): Hypothesis {
  const startMs = facts[0]?.startMs ?? 0;
  const lastMs = Math.max(...facts.map(({ endMs }) => endMs));
  const sum = (of: 'count' | 'among'): number => facts.reduce((all, fact) => all + fact[of], 0);
  const nodes = distinct(facts.map(({ node }) => node));
  const spared = input.nodes.filter(
    (other) =>
      !nodes.includes(other) &&
      nodes.some(({ family }) => family === other.family) &&
      (input.activity.get(other)?.count(startMs, lastMs) ?? 0) >= LEAST.records,
  );
  const who = listNames(nodes);
  const move =
    spared.length > 0
      ? `compare ${who} with ${listNames(spared)} (release, settings, links), and find the errors behind these answers`
      : `see which paths fail at ${who}, and find the errors behind these answers from <time> on`;
  const behind = nodes.some(({ datesByRequest }) => datesByRequest)
    ? ' A proxy logs those of the servers behind it as its own.'
    : '';
  const found: Hypothesis = {
    pattern: 'cascading-failure',
    culprits: nodes.filter(({ kind }) => kind !== 'proxy'),
    nodes,
    startMs,
    endMs: endOfTrouble(input, [{ timeMs: lastMs }]),
    title: `requests at ${who} are answered with server errors`,
    summary: `So were ${sum('count')} of ${sum('among')} ${during(startMs, lastMs)}${spared.length > 0 ? `; ${listNames(spared)} showed no such rise` : ''}. Nothing in these logs is known to tell why.${behind}`,
    firstMove: { lasting: move, over: move },
    proofs: facts.flatMap(({ node, sightings }) =>
      sightings.map((seen, i) => ({ ...seen, node, weight: 4 - i / 2 })),
    ),
    support: sum('count'),
    guessed: true,
    unspecific: true,
    undecided: true,
    strength: STRENGTH,
  };
  // A kind of record that stands for about all requests of that time.
  return withLoad(input, found, ({ count }) =>
    facts.some(({ among }) => count >= among / 2 && count <= among * 2),
  );
}
