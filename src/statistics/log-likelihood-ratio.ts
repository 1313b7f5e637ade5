/**
 * How much likelier two counts of hits in trials are under a rate for each than under one for both, as a natural logarithm:
 * half the statistic of the G-test (Dunning 1993). 0 where the rates are alike.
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
