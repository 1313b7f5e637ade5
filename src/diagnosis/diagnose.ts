import { outsetOf } from './background/old-complaints.ts';
import { GOES_ON, partEveryday, restsOn, withOldBeside, withOldInFull } from './background/old-trouble.ts';
import { type Case, caseWith, placesOf } from './case.ts';
import { dependenciesOf } from './dependencies.ts';
import { endedByRestart } from './ends/ended-by-restart.ts';
import { untilMended } from './ends/until-mended.ts';
import { untilResumed } from './exchanges/until-resumed.ts';
import { withGuesses, withUnexplained } from './guesses/with-guesses.ts';
import type { ClusterModel, Hypothesis } from './hypothesis.ts';
import { withLead } from './leaders/with-lead.ts';
import { type Proposal, propose } from './proposal.ts';
import { afterChange } from './ranking/after-change.ts';
import { confidenceOf, MOST_IF_UNDECIDED } from './ranking/confidence.ts';
import { datedByDeath } from './ranking/dated-by-death.ts';
import { failedRequestsAbout } from './ranking/failed-requests-about.ts';
import { joinIncidents } from './ranking/join-incidents.ts';
import { overshadowed } from './ranking/overshadowed.ts';
import { inOrder, type Ranked, rank, rootOf } from './ranking/rank.ts';
import { sinceFirstSign } from './ranking/since-first-sign.ts';
import { sinceStart } from './ranking/since-start.ts';
import { type AskedTime, touches, touching } from './ranking/touching.ts';
import { traitsOf } from './ranking/traits.ts';
import { withChangingRestarts } from './ranking/with-changing-restarts.ts';
import { withCutNeighbours } from './ranking/with-cut-neighbours.ts';
import { withoutWordsOfPlans } from './ranking/without-words-of-plans.ts';
import { type Rival, rivalsOf } from './rivals/rivals.ts';
import { withRoutes } from './services/with-routes.ts';

/** What the logs of all nodes say together: root causes first, each consequence hung on its cause. */
export interface Diagnosis {
  /** One of each system that has nothing to do with the others. */
  models: ClusterModel[];
  ranked: Ranked[];
  /** Explanations that were weighed and found lighter. */
  rivals: Rival[];
  asked: AskedTime;
  /** Likely root causes before or after that time. */
  outside: Hypothesis[];
}

const ALL_TIME: AskedTime = { fromMs: Number.NEGATIVE_INFINITY, toMs: Number.POSITIVE_INFINITY };
/** A finding this strong is a diagnosis; below it, what is always there and what is only hinted at are looked at as well. */
const CONVINCING = 0.6;
/** What is this strong and begins within the logs comes before what is older than they are. */
const LIKELY = 0.5;
const ALWAYS_THERE = 0.8;

/**
 * Diagnoses systems that have nothing to do with each other, each for itself: builds the cluster over time, lets every rule
 * propose, and ranks what is proposed; the worst of all stands first. Single words, and what a node states all the time, count
 * where nothing else explains any of the logs: then the whole log may be the incident. Otherwise single words count only as
 * the reason of what was found. Only what touches the time `asked` is told.
 */
export function diagnose(systems: readonly Case[], asked = ALL_TIME): Diagnosis {
  const holds = (all: readonly { proposal: Proposal }[], test: (one: Hypothesis, input: Case) => boolean) =>
    all.some(({ proposal: { hypotheses, input, model } }) =>
      hypotheses.some((one) => test(one, input) && touches(model, one, asked)),
    );
  const calm = systems.map(partEveryday).map((parted) => ({ parted, proposal: propose(parted.input) }));
  const ruled = calm.flatMap(({ proposal }) => proposal.hypotheses);
  const fresh = holds(calm, ({ strength, unspecific }) => strength >= CONVINCING && !unspecific)
    ? calm.map(({ parted, proposal }) => ({ parted, proposal: withUnexplained(proposal, ruled) }))
    : calm.map(({ parted, proposal }) => ({ parted, proposal: withGuesses(withSteady(proposal)) }));
  const withOld = holds(fresh, isNew) ? withOldBeside : withOldInFull;
  const told = fresh.map(({ parted, proposal }) => withOld(proposal, parted));
  const each = told.map((proposal) => ranking(proposal, asked, systems));
  return {
    models: told.map(({ model }) => model),
    ranked: inOrder(each.flatMap(({ ranked }) => ranked)),
    rivals: each.flatMap(({ rivals }) => rivals),
    asked,
    outside: each.flatMap(({ outside }) => outside),
  };
}

function isNew({ strength, background, startMs }: Hypothesis, input: Case): boolean {
  return strength >= LIKELY && !background && startMs > outsetOf(input);
}

/** The same with what is always there. */
function withSteady(calm: Proposal): Proposal {
  const steady = calm.input.steady();
  if (steady.length === 0) return calm;
  const { model, hypotheses } = propose(caseWith(calm.input, steady));
  const places = placesOf(steady);
  for (const hypothesis of hypotheses) {
    hypothesis.strength *= ALWAYS_THERE;
    if (restsOn(hypothesis, places)) hypothesis.summary += ` ${GOES_ON}`;
  }
  return { input: calm.input, model, hypotheses: [...calm.hypotheses, ...hypotheses] };
}

/** Gives each its confidence, which depends on its place among the others. */
function weigh(hung: readonly Ranked[], model: ClusterModel, input: Case): void {
  for (const one of hung) {
    one.traits = traitsOf(one, hung, model);
    const fitted = confidenceOf(one.traits, input.catalogue.calibration);
    const confidence = one.hypothesis.undecided ? Math.min(fitted, MOST_IF_UNDECIDED) : fitted;
    one.confidence = withoutWordsOfPlans(confidence, one.hypothesis, input);
  }
}

function ranking(
  { input, model, hypotheses }: Proposal,
  asked: AskedTime,
  systems: readonly Case[],
): Pick<Diagnosis, 'ranked' | 'rivals' | 'outside'> {
  const hung = rank(withChangingRestarts(hypotheses), input.catalogue, dependenciesOf(input));
  for (const one of hung) one.failedRequests = failedRequestsAbout(systems, one.hypothesis);
  weigh(hung, model, input);
  if (joinIncidents(model, hung)) weigh(hung, model, input);
  const all = inOrder(hung);
  const ranked = touching(model, all, asked);
  const roots = ranked.filter(({ causedBy }) => causedBy === undefined);
  const causes = roots.map(({ hypothesis }) => hypothesis);
  for (const root of roots)
    root.hypothesis = afterChange(model, sinceFirstSign(model, datedByDeath(root, ranked), causes));
  for (const root of roots) root.hypothesis = untilResumed(model, untilMended(model, root.hypothesis));
  for (const effect of ranked.filter((one) => !roots.includes(one))) {
    effect.hypothesis = untilMended(model, effect.hypothesis, rootOf(effect).hypothesis);
    endedByRestart(effect);
  }
  for (const root of roots) root.hypothesis = overshadowed(root, ranked);
  for (const root of roots)
    root.hypothesis = withCutNeighbours(model, withLead(model, sinceStart(model, root.hypothesis)));
  for (const root of roots) root.hypothesis = withRoutes(input, root.hypothesis);
  const outside = all
    .filter((one) => !ranked.includes(one) && !one.causedBy && one.confidence >= LIKELY)
    .map(({ hypothesis }) => hypothesis)
    .filter(({ background }) => !background);
  return { ranked, rivals: rivalsOf(model, ranked), outside };
}
