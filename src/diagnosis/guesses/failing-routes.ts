import type { BadRouteFact } from '../../facts/fact.ts';
import { type Case, factsOf, type NodeFact } from '../case.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, overlap } from '../hypothesis.ts';
import { calleesOf, numbersOf } from '../services/bad-calls.ts';
import { explaining } from './explaining.ts';
import { type NewErrors, newErrors, proofsOfErrors } from './new-errors.ts';

type Route = NodeFact & BadRouteFact;

/** Pattern, and what the route does. That it is rejected is its clients' fault as often as not. */
const MEANINGS: Partial<Record<Route['trouble'], readonly [string, string]>> = {
  error: ['cascading-failure', 'fails'],
  timeout: ['latency-spike', 'times out'],
  slow: ['latency-spike', 'became slow'],
};
const LEAST = { records: 15, lastsMs: 20_000, share: 0.5 };
const STRENGTH = 0.55;
const EXPLAINS = 0.35;

/** One route of which most requests fail or are slow for a while, beside others that are well, where nothing tells why. */
export function failingRoutes({ input }: ClusterModel, known: readonly Hypothesis[]): Hypothesis[] {
  const found: Hypothesis[] = [];
  const all = factsOf(input, 'bad-route').filter(isMuch);
  for (const worst of all.toSorted((a, b) => b.count - a.count)) {
    const same = all.filter((other) => other.route === worst.route && overlap(other, worst, 0));
    const one = hypothesisOf(input, worst, same);
    if (one === undefined || explaining([...known, ...found], one, EXPLAINS).length > 0) continue;
    // Amid its trouble a few more failures make those of all requests stand out for a moment.
    const absorbs = known.filter(
      (other) => other.guessed && other.pattern === one.pattern && overlap(other, one, 0),
    );
    found.push({ ...one, absorbs });
  }
  return found;
}

/** Requests beyond the usual number may be those of one client that repeats what fails: they do not count. */
function isMuch({ count, among, due, startMs, endMs, wellRoutes }: Route): boolean {
  const usual = Math.min(among, due);
  const ofUsual = count - (among - usual);
  return (
    ofUsual >= Math.max(LEAST.records, usual * LEAST.share) &&
    endMs - startMs >= LEAST.lastsMs &&
    wellRoutes > 0
  );
}

/** `same`: that route at all who log it. */
function hypothesisOf(input: Case, worst: Route, same: readonly Route[]): Hypothesis | undefined {
  const { route, node, trouble, excerpts } = worst;
  const [pattern, does] = MEANINGS[trouble] ?? [];
  if (pattern === undefined) return undefined;
  const servers = same.flatMap((fact) => (fact.service === undefined ? fact.node : calleesOf(input, fact)));
  const culprits = distinct(servers).filter(({ kind }) => kind !== 'proxy');
  const meanwhile = (all: readonly NewErrors[]): NewErrors[] => all.filter((one) => overlap(one, worst, 0));
  const errors = meanwhile(newErrors(input));
  // What is slow and no more is told in warnings, if at all.
  const told = errors.length > 0 ? errors : meanwhile(newErrors(input, ['warn']));
  const why =
    told.length > 0
      ? `New ${errors.length > 0 ? 'errors' : 'warnings'} appeared at the same time; check them.`
      : 'No recognized line gives the cause.';
  const move = `find what only ${route} depends on (a query, a call, a flag), and what changed there at <time>`;
  return {
    pattern,
    culprits,
    nodes: distinct(culprits, [node]),
    startMs: Math.min(...same.map(({ startMs }) => startMs)),
    endMs: endOfTrouble(input, [{ timeMs: Math.max(...same.map(({ endMs }) => endMs)) }]),
    title: `${route} ${does} on ${node.name}`,
    summary: `${numbersOf(worst)} ${why}`,
    firstMove: { lasting: move, over: move },
    proofs: [...excerpts.map((seen) => ({ ...seen, node, weight: 4 })), ...told.flatMap(proofsOfErrors)],
    support: worst.count,
    guessed: true,
    unspecific: true,
    undecided: true,
    route,
    strength: STRENGTH,
  };
}
