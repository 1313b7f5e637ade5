import { groupBy } from '../../statistics/group-by.ts';
import { type Case, factsOf } from '../case.ts';
import { dependenciesOf } from '../dependencies.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, overlap } from '../hypothesis.ts';
import type { BadAnswers } from '../services/bad-calls.ts';
import { rejectionsOf } from '../services/rejections-of.ts';
import { type Errors, sourceOfErrors } from '../services/source-of-errors.ts';
import { withLoad } from '../services/with-load.ts';
import { during } from '../wording.ts';
import { explaining } from './explaining.ts';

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
  return [...times.values()].flatMap((facts) => {
    const one = withRejections(input, ofSource(input, facts) ?? hypothesisOf(input, facts));
    const same = explaining(known, one, EXPLAINS);
    if (!same.every((other) => isOfCallers(other, one) || isRetrying(input, other, one))) return [];
    return same.length === 0
      ? one
      : {
          ...one,
          absorbs: same,
          nodes: distinct(one.nodes, ...same.map(({ nodes }) => nodes)),
          proofs: [...one.proofs, ...same.flatMap(({ proofs }) => proofs.slice(0, 1))],
        };
  });
}

/** Whether a guess is of others, who tell that their calls fail and not whom they called. */
function isOfCallers({ guessed, pattern, culprits, nodes }: Hypothesis, errors: Hypothesis): boolean {
  return (
    guessed === true &&
    pattern === errors.pattern &&
    culprits.length === 0 &&
    errors.culprits.length > 0 &&
    !errors.culprits.some(({ family }) => nodes.some((node) => node.family === family))
  );
}

/** Whether it is what callers do who try again: they alone are slow, or the ids of some requests come twice. */
function isRetrying(input: Case, { pattern, nodes, strength }: Hypothesis, errors: Hypothesis): boolean {
  if (pattern === 'message-duplication') return strength < STRENGTH;
  const { dependsOn } = dependenciesOf(input);
  return (
    pattern === 'latency-spike' &&
    nodes.every(
      (node) => !errors.culprits.includes(node) && errors.culprits.some((one) => dependsOn(node, one)),
    )
  );
}

/** Troubles that begin and end within so long of each other are one. */
const TOGETHER_MS = 15_000;

/** Errors with the server that rejected requests from their beginning to their end: a caller that gets a 404 often answers 500. */
function withRejections(input: Case, errors: Hypothesis): Hypothesis {
  const { startMs, endMs = input.endMs, culprits, support } = errors;
  const isTogether = (bad: BadAnswers): boolean =>
    Math.abs(bad.startMs - startMs) <= TOGETHER_MS &&
    Math.abs(bad.endMs - endMs) <= TOGETHER_MS &&
    bad.count >= Math.min(support / 4, LEAST.records);
  const answers =
    culprits.length > 0 ? rejectionsOf(input, culprits, { startMs, endMs }, isTogether) : undefined;
  if (answers === undefined) return errors;
  const [servers, callers] = [listNames(answers.servers), listNames(culprits)];
  const move = `compare the calls of ${callers} with the routes of ${servers}, and find which side changed at <time>`;
  return {
    ...errors,
    culprits: distinct(answers.servers, culprits),
    nodes: distinct(answers.servers, errors.nodes),
    title: `requests at ${callers} fail, and those at ${servers} are rejected`,
    summary: `${errors.summary} ${answers.told}`,
    firstMove: { lasting: move, over: move },
    proofs: [...answers.proofs, ...errors.proofs],
  };
}

/** The errors of several services, laid at the one where they begin. */
function ofSource(input: Case, facts: readonly Errors[]): Hypothesis | undefined {
  const source = sourceOfErrors(input, facts);
  if (source === undefined) return undefined;
  const one = hypothesisOf(input, source.facts);
  const callers = facts.filter((fact) => !source.facts.includes(fact));
  return {
    ...one,
    nodes: distinct(
      one.nodes,
      callers.map(({ node }) => node),
    ),
    title: `${one.title}, which their callers pass on`,
    summary: `${one.summary} ${source.why}`,
    proofs: [
      ...one.proofs,
      ...callers.flatMap(({ node, sightings }) =>
        sightings.slice(0, 1).map((seen) => ({ ...seen, node, weight: 3.2 })),
      ),
    ],
  };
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
