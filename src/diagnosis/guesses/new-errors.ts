import type { BurstFact } from '../../facts/fact.ts';
import { type Case, factsOf, type NodeFact } from '../case.ts';
import type { Proof } from '../hypothesis.ts';

/** Errors of one kind at one node, where it had none of that kind. */
export type NewErrors = NodeFact & BurstFact;

/** All of them, in whatever words, in order of time. `levels`: what counts as an error. */
export function newErrors(input: Case, levels: readonly string[] = ['error', 'fatal']): NewErrors[] {
  return factsOf(input, 'burst')
    .filter(({ level = '', usualPerMinute }) => levels.includes(level) && usualPerMinute === 0)
    .sort((a, b) => a.startMs - b.startMs);
}

/** Their first two records; of a stack trace the line that names the error. */
export function proofsOfErrors({ node, excerpts }: NewErrors): Proof[] {
  return excerpts.slice(0, 2).map((seen, i) => ({ ...(seen.errorLine ?? seen), node, weight: 4.2 - i }));
}
