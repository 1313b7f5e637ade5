import { createHash } from 'node:crypto';
import { createRequire } from 'node:module';
import { availableParallelism } from 'node:os';
import { check } from 'recheck';

/** The checker is limited by step counts only. With timeouts, its verdict would depend on machine load. */
const UNTIMED = { timeout: null, seedingTimeout: null, incubationTimeout: null, attackTimeout: null };
/** The most steps per start position that a bounded expression may take without being checked. */
const MAX_STEPS = 100_000;

const CHECKER_VERSION = createRequire(import.meta.url)('recheck/package.json').version;

export interface Expression {
  source: string;
  flags: string;
  place: string;
}

/** Estimates the steps per start position. If they are bounded, the expression is linear. */
function estimateSteps(source: string): number {
  const bare = source.replace(/\\./g, 'x').replace(/\[[^\]]*\]/g, 'x');
  if (/[*+]|\{\d+,\}/.test(bare)) return Number.POSITIVE_INFINITY;
  let steps = 1;
  for (const [, max] of bare.matchAll(/\{(?:\d+,)?(\d+)\}/g)) if (Number(max) >= 10) steps *= Number(max) + 1;
  return steps;
}

/** Lookarounds can only be fuzzed, and fuzzing mistakes long bounded repeats for unbounded ones. */
function optionsFor(source: string) {
  return { ...UNTIMED, checker: Number.isFinite(estimateSteps(source)) ? 'automaton' : 'auto' } as const;
}

/** A hash of everything that the checker's verdict on an expression depends on. */
export function hashOf({ source, flags }: Expression, version: string = CHECKER_VERSION): string {
  const input = JSON.stringify([source, flags, version, optionsFor(source)]);
  return createHash('sha256').update(input).digest('hex').slice(0, 16);
}

/**
 * Checks the expressions whose hashes are not in `known`. Returns those that are not linear, and the hashes of those
 * that are, whether known or just checked.
 */
export async function findNonlinear(
  expressions: readonly Expression[],
  known: ReadonlySet<string> = new Set(),
) {
  const unbounded = expressions.filter(({ source }) => estimateSteps(source) > MAX_STEPS);
  const waiting = [...new Map(unbounded.map((each) => [hashOf(each), each]))];
  const problems: string[] = [];
  const linear: string[] = [];
  const work = async (): Promise<void> => {
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
      const [hash, { source, flags, place }] = next;
      const status = known.has(hash) ? 'safe' : (await check(source, flags, optionsFor(source))).status;
      if (status === 'safe') linear.push(hash);
      else problems.push(`${place}: /${source}/${flags} is ${status}`);
    }
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
  return { problems, linear };
}
