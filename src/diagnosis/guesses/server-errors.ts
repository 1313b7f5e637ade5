import { countedOf } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, factsOf } from '../case.ts';
import { dependenciesOf } from '../dependencies.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, overlap } from '../hypothesis.ts';
import { type Errors, quotersOf, sourceOfErrors, tellsOfFailedCalls } from '../services/source-of-errors.ts';
import { withLoad } from '../services/with-load.ts';
import { withRejections } from '../services/with-rejections.ts';
import { during } from '../wording.ts';
import { explaining } from './explaining.ts';

const LEAST = { records: 20, lastsMs: 20_000, share: 0.08 };
const ABOUT = 0.85;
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

/**
 * Many requests that services answer with a server error for a while, where nothing tells why: at which service they begin, which
 * instances have them, and under what load.
 */
export function serverErrors({ input, isExcused }: ClusterModel, known: readonly Hypothesis[]): Hypothesis[] {
  const lasting = ownServerErrors(input).filter(
    ({ count, among, startMs, endMs }) =>
      count >= Math.max(LEAST.records, among * LEAST.share) && endMs - startMs >= LEAST.lastsMs,
  );
  // Between a release and its rollback nothing is excused.
  const isPlanned = ({ startMs, endMs }: Errors): boolean =>
    input.nodes.some((node) =>
      [startMs, (startMs + endMs) / 2, endMs].every((timeMs) => isExcused(node, timeMs)),
    );
  const times = groupBy(lasting, (fact) => lasting.find((other) => overlap(other, fact, 0)));
  return [...times.values()].flatMap((facts) => {
    if (sharpest(facts).some(isPlanned)) return [];
    const one = withRejections(input, withCallers(input, facts));
    const same = explaining(known, one, EXPLAINS).filter((other) => !mayLackWork(other));
    if (!same.every((other) => isOfCallers(other, one) || isRetrying(input, other, one))) return [];
    return {
      ...one,
      absorbs: same,
      nodes: distinct(one.nodes, ...same.map(({ nodes }) => nodes)),
      proofs: [...one.proofs, ...same.flatMap(({ proofs }) => proofs.slice(0, 1))],
    };
  });
}

/** Those in which about the greatest share of requests failed: where fewer do, everyday errors blur when that began. */
function sharpest(facts: readonly Errors[]): Errors[] {
  const most = Math.max(...facts.map(({ count, among }) => count / among));
  return facts.filter(({ count, among }) => count / among >= most * ABOUT);
}

/** A silence that nobody tells of: where requests fail early, those who come later in them get no calls. */
function mayLackWork({ pattern, nodes, strength }: Hypothesis): boolean {
  return pattern === 'process-pause' && nodes.length === 1 && strength < STRENGTH;
}

/** Whether a guess is of callers, who tell that their calls fail and not whom they called. */
function isOfCallers({ guessed, pattern, culprits, nodes }: Hypothesis, errors: Hypothesis): boolean {
  return (
    guessed === true &&
    pattern === errors.pattern &&
    culprits.length === 0 &&
    errors.culprits.length > 0 &&
    nodes.every((node) => errors.nodes.includes(node) && !errors.culprits.includes(node))
  );
}

/** Whether it is what callers do who try again: they alone are slow, or the ids of some requests come twice. */
function isRetrying(input: Case, { pattern, nodes, strength }: Hypothesis, errors: Hypothesis): boolean {
  if (pattern === 'message-duplication') return strength < STRENGTH;
  const { dependsOn } = dependenciesOf(input);
  const isCaller = (node: Node): boolean =>
    errors.nodes.includes(node) || errors.culprits.some((one) => dependsOn(node, one));
  const isBehind = (node: Node): boolean =>
    errors.culprits.some((one) => one === node || dependsOn(one, node));
  return pattern === 'latency-spike' && nodes.some(isCaller) && !nodes.some(isBehind);
}

/** The errors of one time, laid at the service where they begin, with those who suffer from them. */
function withCallers(input: Case, facts: readonly Errors[]): Hypothesis {
  const source = sourceOfErrors(input, facts);
  const own = source?.facts ?? facts;
  const one = hypothesisOf(input, own);
  const others = facts.filter((fact) => !own.includes(fact));
  const callers = others.map(({ node }) => node);
  const nodes = distinct(one.nodes, callers, quotersOf(input, own));
  if (source === undefined) return { ...one, nodes };
  return {
    ...one,
    nodes,
    title: `${one.title}, which propagate to callers`,
    summary: `${one.summary} ${source.why}`,
    proofs: [
      ...one.proofs,
      ...others.flatMap(({ node, excerpts }) =>
        excerpts.slice(0, 1).map((seen) => ({ ...seen, node, weight: 3.2 })),
      ),
    ],
  };
}

function hypothesisOf(input: Case, facts: readonly Errors[]): Hypothesis {
  const startMs = sharpest(facts)[0]?.startMs ?? 0;
  const lastMs = Math.max(...facts.map(({ endMs }) => endMs));
  const sum = (of: 'count' | 'among'): number => facts.reduce((all, fact) => all + fact[of], 0);
  const nodes = distinct(facts.map(({ node }) => node));
  const spared = input.nodes.filter(
    (other) =>
      !nodes.includes(other) &&
      nodes.some(({ cluster: family }) => family === other.cluster) &&
      (input.activity.get(other)?.count(startMs, lastMs) ?? 0) >= LEAST.records,
  );
  const who = listNames(nodes);
  const move =
    spared.length > 0
      ? `compare ${who} with ${listNames(spared)} (release, configuration, network), and find the errors behind these responses`
      : `check which paths fail on ${who}, and find the errors behind these responses from <time> on`;
  const behind = nodes.some(({ datesByRequest }) => datesByRequest)
    ? ' A proxy logs the errors of its upstream servers as its own.'
    : '';
  const why = tellsOfFailedCalls(input, facts)
    ? `Outgoing calls from ${who} also failed; check the services called.`
    : 'No recognized line gives the cause.';
  const found: Hypothesis = {
    pattern: 'cascading-failure',
    culprits: nodes.filter(({ kind }) => kind !== 'proxy'),
    nodes,
    startMs,
    endMs: endOfTrouble(input, [{ timeMs: lastMs }]),
    title: `requests to ${who} fail with server errors`,
    summary: `${countedOf(sum('count'), sum('among'), 'request')} failed ${during(startMs, lastMs)}${spared.length > 0 ? `; ${listNames(spared)} showed no such rise` : ''}. ${why}${behind}`,
    firstMove: { lasting: move, over: move },
    proofs: facts.flatMap(({ node, excerpts }) =>
      excerpts.map((seen, i) => ({ ...seen, node, weight: 4 - i / 2 })),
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
