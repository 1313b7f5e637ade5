import { plural } from '../../logs/plural.ts';
import { factsOf } from '../case.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames } from '../hypothesis.ts';
import { calleesOf, numbersOf } from '../services/bad-calls.ts';
import { explaining } from './explaining.ts';

const REFUSED = [
  'tls-auth-failure',
  'unauthorized',
  'find which key, token or permission expired at <time>, on <node> or its callers',
] as const;
/** By status (RFC 9110, 15.5; RFC 6585, 4): the pattern, as what requests are turned away, and what to do first. */
const MEANINGS: Readonly<Record<number, readonly [string, string, string]>> = {
  401: REFUSED,
  403: REFUSED,
  429: [
    'limit-reached',
    'rate-limited',
    'find which rate limit on <node> was lowered at <time>, or who shares it',
  ],
};
const LEAST = { records: 20, lastsMs: 30_000, share: 0.7 };
/** More requests than so many times the usual are somebody's who guesses passwords or crawls. */
const RUSH = 2;
const STRENGTH = 0.6;
const EXPLAINS = 0.45;

/** A server that turns away most of its usual requests for a while, by its access log; its callers seldom say whom they called. */
export function rejectedRequests({ input }: ClusterModel, known: readonly Hypothesis[]): Hypothesis[] {
  const found: Hypothesis[] = [];
  for (const fact of factsOf(input, 'bad-requests').filter(({ trouble }) => trouble === 'rejected')) {
    const { node, status, count, among, startMs, endMs, excerpts } = fact;
    const [pattern, as, move] = MEANINGS[status] ?? [];
    const lastsMs = endMs - startMs;
    if (!pattern || !move || count < Math.max(LEAST.records, among * LEAST.share) || lastsMs < LEAST.lastsMs)
      continue;
    const activity = input.activity.get(node);
    const beforeMs = Math.min(lastsMs, startMs - (activity?.firstMs ?? startMs));
    const usual = ((activity?.count(startMs - beforeMs, startMs) ?? 0) * lastsMs) / Math.max(1, beforeMs);
    const servers = fact.service === undefined ? [node] : calleesOf(input, fact);
    const one: Hypothesis = {
      pattern,
      culprits: servers,
      nodes: distinct(servers, [node]),
      startMs,
      endMs: endOfTrouble(input, [{ timeMs: endMs }]),
      title: `${listNames(servers)} ${plural(servers.length, 'rejects', 'reject')} requests as ${as} (${status})`,
      summary: numbersOf(fact),
      firstMove: { lasting: move, over: move },
      proofs: excerpts.map((seen) => ({ ...seen, node, weight: 4 })),
      support: count,
      guessed: true,
      strength: STRENGTH,
    };
    const same = explaining([...known, ...found], one, EXPLAINS);
    // What its callers were guessed to suffer from, of nobody, is this.
    if (among <= usual * RUSH && same.every(({ guessed, culprits }) => guessed && culprits.length === 0))
      found.push({ ...one, absorbs: same });
  }
  return found;
}
