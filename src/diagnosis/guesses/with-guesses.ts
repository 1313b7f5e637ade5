import { lapsedNodes } from '../exchanges/lapsed-nodes.ts';
import type { ClusterModel, Hypothesis } from '../hypothesis.ts';
import type { Proposal } from '../proposal.ts';
import { answersSinceRollout } from './answers-since-rollout.ts';
import { backOtherwise } from './back-otherwise.ts';
import { errorsSinceChange } from './errors-since-change.ts';
import { failingRoutes } from './failing-routes.ts';
import { loneComplaints } from './lone-complaints.ts';
import { longWaits } from './long-waits.ts';
import { ownComplaints } from './own-complaints.ts';
import { rejectedRequests } from './rejected-requests.ts';
import { serverErrors } from './server-errors.ts';
import { stalledInstances } from './stalled-instances.ts';
import { withHintedReasons, withHints } from './with-hints.ts';
import { worseRelease } from './worse-release.ts';

type LastResort = (model: ClusterModel, known: readonly Hypothesis[]) => Hypothesis[];

/** Each speaks only of what those before it leave unexplained. These rest on single words. */
const OF_WORDS: readonly LastResort[] = [
  loneComplaints,
  stalledInstances,
  ownComplaints,
  lapsedNodes,
  longWaits,
];
/** These rest on requests and errors that were counted, and on changes. */
const OF_COUNTS: readonly LastResort[] = [
  answersSinceRollout,
  errorsSinceChange,
  backOtherwise,
  rejectedRequests,
  worseRelease,
  serverErrors,
  failingRoutes,
];

/** A proposal with what records in unknown words may mean, and then those that no rule made anything of. */
export function withGuesses(known: Proposal): Proposal {
  const hinted = withHints(known);
  const guessed = lastResorts(known, [...OF_WORDS, ...OF_COUNTS], hinted.hypotheses);
  return { ...hinted, hypotheses: [...hinted.hypotheses, ...guessed] };
}

/**
 * A proposal in which something convinces, with its hinted reasons and the failures that it does not explain: a fault at
 * another time is no reason to leave them out.
 * `all`: the hypotheses of all systems, since logs seldom tell all that a proxy depends on.
 */
export function withUnexplained(known: Proposal, all: readonly Hypothesis[]): Proposal {
  const { hypotheses } = withHintedReasons(known);
  return { ...known, hypotheses: [...hypotheses, ...lastResorts(known, OF_COUNTS, [...all, ...hypotheses])] };
}

function lastResorts(
  { model, input }: Proposal,
  guesses: readonly LastResort[],
  known: readonly Hypothesis[],
): Hypothesis[] {
  const found: Hypothesis[] = [];
  const calm = { ...model, input };
  for (const guess of guesses) found.push(...guess(calm, [...known, ...found]));
  return found;
}
