// Seeded series in which nothing is wrong, for metrics-noise.mjs and the tests of the analysis.
import { seededRandom } from '#common/random';

/** Uniform and normal random numbers. */
export function seeded(seed) {
  const uniform = seededRandom(seed);
  const normal = () => Math.sqrt(-2 * Math.log(uniform())) * Math.cos(2 * Math.PI * uniform());
  return { uniform, normal };
}

function autoregressive({ normal }, memory) {
  let level = normal();
  return () => {
    level = memory * level + Math.sqrt(1 - memory ** 2) * normal();
    return level;
  };
}

function poisson({ uniform }, mean) {
  let count = 0;
  for (let product = uniform(); product > Math.exp(-mean); product *= uniform()) count++;
  return count;
}

/** Kinds of healthy series. Each takes a source of random numbers and returns the value at each index. */
export const HEALTHY = {
  gaussian: (random) => () => 100 + 10 * random.normal(),
  'log-normal': (random) => () => 20 * Math.exp(0.8 * random.normal()),
  pareto: (random) => () => 10 * random.uniform() ** (-1 / 2.5),
  student:
    ({ normal }) =>
    () =>
      100 + (5 * normal()) / Math.sqrt((normal() ** 2 + normal() ** 2 + normal() ** 2) / 3),
  autocorrelated(random) {
    const next = autoregressive(random, 0.9);
    return () => 100 + 15 * next();
  },
  periodic({ uniform, normal }) {
    const [period, phase] = [10 + 50 * uniform(), 7 * uniform()];
    return (i) => 100 + 50 * Math.sin(phase + (2 * Math.PI * i) / period) + 2 * normal();
  },
  sawtooth({ uniform, normal }) {
    const [period, phase] = [8 + Math.floor(40 * uniform()), Math.floor(50 * uniform())];
    return (i) => 200 + (300 * ((i + phase) % period)) / period + 2 * normal();
  },
  'scheduled job'({ uniform, normal }) {
    const [period, phase] = [30 + Math.floor(20 * uniform()), Math.floor(50 * uniform())];
    return (i) => ((i + phase) % period < 4 ? 80 : 10) + normal();
  },
  'rare events'(random) {
    const mean = 0.3 * random.uniform() ** 3;
    return () => poisson(random, mean);
  },
  'small counts'(random) {
    const mean = 0.5 + 5 * random.uniform();
    return () => poisson(random, mean);
  },
  'missing cells': (random) => () => (random.uniform() < 0.1 ? Number.NaN : 100 + 10 * random.normal()),
};

/** Series that wander, so that some of them look like a step or a trend. */
export const WANDERING = {
  'strongly autocorrelated'(random) {
    const next = autoregressive(random, 0.98);
    return () => 100 + 15 * next();
  },
  'random walk'({ normal }) {
    let level = 100;
    return () => {
      level += normal();
      return level;
    };
  },
};
