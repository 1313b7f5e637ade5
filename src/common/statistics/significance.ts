/** Measures how strong the evidence is that two proportions differ, such as the error rates of two nodes. */

/**
 * The log-likelihood ratio of two separate hit rates against one common rate: half the G-test statistic (Dunning
 * 1993). It is 0 if the rates are equal.
 */
export function logLikelihoodRatio(hitsA: number, trialsA: number, hitsB: number, trialsB: number): number {
  return (
    logLikelihood(hitsA, trialsA) +
    logLikelihood(hitsB, trialsB) -
    logLikelihood(hitsA + hitsB, trialsA + trialsB)
  );
}

function logLikelihood(hits: number, trials: number): number {
  const term = (count: number): number => (count > 0 ? count * Math.log(count / trials) : 0);
  return term(hits) + term(trials - hits);
}
