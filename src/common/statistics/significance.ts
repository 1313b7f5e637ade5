/** The result of a rank-sum test. */
export interface RankSum {
  /**
   * The share of pairs in which the second sample's value is larger, with ties counting half. 0.5 means no
   * difference.
   */
  larger: number;
  /** The z-score of that share under the hypothesis that both samples have the same distribution. */
  z: number;
}

/**
 * The rank-sum test of Mann and Whitney, "On a test of whether one of two random variables is stochastically larger
 * than the other" (1947), using the normal approximation with tie correction. It assumes no particular
 * distribution. The share is the A measure of Vargha and Delaney (2000), and is NaN if a sample is empty.
 */
export function rankSum(first: ArrayLike<number>, second: ArrayLike<number>): RankSum {
  const [n, m] = [first.length, second.length];
  const a = Float64Array.from(first).sort();
  const b = Float64Array.from(second).sort();
  let below = 0;
  let tied = 0;
  let ties = 0;
  let i = 0;
  let j = 0;
  while (i < n || j < m) {
    const value = Math.min(a[i] ?? Number.POSITIVE_INFINITY, b[j] ?? Number.POSITIVE_INFINITY);
    let inA = 0;
    let inB = 0;
    for (; i < n && a[i] === value; i++) inA++;
    for (; j < m && b[j] === value; j++) inB++;
    if (inA + inB === 0) return { larger: Number.NaN, z: Number.NaN };
    below += inB * (i - inA);
    tied += inA * inB;
    ties += (inA + inB) ** 3 - (inA + inB);
  }
  const all = n + m;
  const u = below + tied / 2;
  const variance = ((n * m) / 12) * (all + 1 - ties / (all * (all - 1)));
  return { larger: u / (n * m), z: variance > 0 ? (u - (n * m) / 2) / Math.sqrt(variance) : 0 };
}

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
