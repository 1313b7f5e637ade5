import type { ClusterModel, Hypothesis, Rule } from './hypothesis.ts';

/** A rule that others build on: it is worked out once for each model, however many ask. */
export function oncePerModel(rule: Rule): Rule {
  const proposed = new WeakMap<ClusterModel, Hypothesis[]>();
  return (model) => {
    const hypotheses = proposed.get(model) ?? rule(model);
    proposed.set(model, hypotheses);
    return [...hypotheses];
  };
}
