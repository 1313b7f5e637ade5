import { buildModel } from './build-model.ts';
import { type Case, type Observation, placeOf, placesOf } from './case.ts';
import { dependenciesOf } from './dependencies.ts';
import { guessedLosses } from './guesses/guessed-losses.ts';
import { guessedTroubles } from './guesses/guessed-troubles.ts';
import { mayBeGuessed } from './guesses/may-be-guessed.ts';
import type { ClusterModel, Hypothesis } from './hypothesis.ts';
import { withoutWordsOfPlans } from './only-trouble.ts';
import { confidenceOf } from './ranking/confidence.ts';
import { ofPlannedStop } from './ranking/of-planned-stop.ts';
import { inOrder, type Ranked, rank } from './ranking/rank.ts';
import { type Rival, rivalsOf } from './ranking/rivals.ts';
import { sinceFirstSign } from './ranking/since-first-sign.ts';
import { sinceRelease } from './ranking/since-release.ts';
import { traitsOf } from './ranking/traits.ts';
import { RULES } from './rules/index.ts';

/** What the logs of all nodes say together: root causes first, each consequence hung on its cause. */
export interface Diagnosis {
  /** One of each system that has nothing to do with the others. */
  models: ClusterModel[];
  ranked: Ranked[];
  /** Explanations that were weighed and found lighter. */
  rivals: Rival[];
}

/** A finding this strong is a diagnosis; below it, what is always there is looked at as well. */
const CONVINCING = 0.6;
const ALWAYS_THERE = 0.8;
/** A guess is never convincing: it is about so strong at most, the better ones a little more. */
const GUESSED = 0.54;

/**
 * Diagnoses systems that have nothing to do with each other, each for itself: builds the cluster over time, lets every rule
 * propose, and ranks what is proposed; the worst of all stands first. What a node states all the time counts only where
 * nothing else explains any of the logs: then the whole log may be the incident.
 */
export function diagnose(systems: readonly Case[]): Diagnosis {
  const calm = systems.map(propose);
  const isExplained = calm.some(({ hypotheses }) =>
    hypotheses.some((hypothesis) => hypothesis.strength >= CONVINCING),
  );
  const told = isExplained ? calm : calm.map(withSteady).map(withGuesses);
  const each = told.map(ranking);
  return {
    models: told.map(({ model }) => model),
    ranked: inOrder(each.flatMap(({ ranked }) => ranked)),
    rivals: each.flatMap(({ rivals }) => rivals),
  };
}

interface Proposal {
  /** Without what is always there. */
  input: Case;
  model: ClusterModel;
  /** Each has a line that speaks for it. */
  hypotheses: Hypothesis[];
}

function propose(input: Case): Proposal {
  const model = buildModel(input);
  const hypotheses = RULES.flatMap((rule) => rule(model)).filter(({ proofs }) => proofs.length > 0);
  return {
    input,
    model,
    hypotheses: hypotheses.map((hypothesis) => ofPlannedStop(model, sinceRelease(model, hypothesis))),
  };
}

/** The same with what is always there. */
function withSteady(calm: Proposal): Proposal {
  const steady = calm.input.steady();
  if (steady.length === 0) return calm;
  const { model, hypotheses } = proposeWith(calm.input, steady);
  for (const hypothesis of hypotheses) hypothesis.strength *= ALWAYS_THERE;
  return { input: calm.input, model, hypotheses: [...calm.hypotheses, ...hypotheses] };
}

/** The same with what records in unknown words may mean. */
function withGuesses(known: Proposal): Proposal {
  const model = { ...known.model, input: known.input };
  const unworded = known.input.unworded?.() ?? [];
  const guesses = [...guessedLosses(model, unworded), ...guessedTroubles(model, unworded)];
  if (guesses.length === 0) return known;
  const places = placesOf(guesses);
  const guessed = proposeWith(known.input, guesses)
    .hypotheses.filter(({ proofs }) => proofs.some((proof) => places.has(placeOf(proof))))
    .filter((hypothesis) => mayBeGuessed(known.input, hypothesis))
    .map((hypothesis) => ({
      ...hypothesis,
      guessed: true,
      strength: Math.min(hypothesis.strength, GUESSED + hypothesis.strength / 20),
      summary: `${hypothesis.summary} This is inferred from lines whose wording is not known here: read them.`,
    }));
  return { ...known, hypotheses: [...known.hypotheses, ...guessed] };
}

function proposeWith(input: Case, more: readonly Observation[]): Proposal {
  const observations = [...input.observations, ...more].sort(
    (a, b) => a.timeMs - b.timeMs || a.line - b.line,
  );
  return propose({ ...input, observations });
}

function ranking({ input, model, hypotheses }: Proposal): Pick<Diagnosis, 'ranked' | 'rivals'> {
  const hung = rank(hypotheses, input.catalogue, dependenciesOf(input));
  for (const one of hung) {
    one.traits = traitsOf(one, hung, model);
    const confidence = confidenceOf(one.traits, input.catalogue.calibration);
    one.confidence = withoutWordsOfPlans(confidence, one.hypothesis, input);
  }
  const ranked = inOrder(hung);
  const roots = ranked.filter(({ causedBy }) => causedBy === undefined);
  const causes = roots.map(({ hypothesis }) => hypothesis);
  for (const root of roots) root.hypothesis = sinceFirstSign(model, root.hypothesis, causes);
  return { ranked, rivals: rivalsOf(model, ranked) };
}
