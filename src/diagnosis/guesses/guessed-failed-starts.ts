import { isProblem } from '../../logs/is-problem.ts';
import { type Case, type Observation, observationsAbout, observationsOf } from '../case.ts';
import type { ClusterModel } from '../hypothesis.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import { isLasting, type Spell, spellsOf, TOGETHER_MS } from './spells.ts';

/** A process has ended so soon after it said that it cannot start. */
const EXITS_MS = 1_500;
/** A restart that goes well takes less. */
const DOWN_MS = 10_000;

/**
 * Records whose single words hint at a start that failed (a setting that is not known, a port that is not to be had), of a
 * node that has just been stopped, started or lost, and says so again and again or nothing more. One that runs says the same of what its
 * users ask for; what names another node is of a call to it.
 */
export function guessedFailedStarts(
  { input }: ClusterModel,
  unworded: readonly Observation[],
): Observation[] {
  const hinted = observationsOf({ observations: unworded }, ['startup-failed']).filter(
    ({ subjects }) => subjects.length === 0,
  );
  return spellsOf(input, hinted, ({ signal }) => signal)
    .filter((spell) => isOfStart(input, spell))
    .flatMap(({ records }) => records);
}

/** After its banner a quiet server may grumble once of its settings, and serve. */
function isOfStart(input: Case, spell: Spell): boolean {
  if (follows(input, spell, 'process-started')) return isLasting(spell);
  return isAway(input, spell) && (isLasting(spell) || spell.records.some((seen) => isLastWord(input, seen)));
}

/** Whether its stream has just taken leave, or others miss it. */
function isAway(input: Case, spell: Spell): boolean {
  const span = { fromMs: spell.fromMs - TOGETHER_MS, toMs: spell.toMs + TOGETHER_MS };
  const told = { observations: observationsAbout(input, spell.first.observer) };
  return follows(input, spell, 'process-stopping') || observationsOf(told, UNREACHABLE, span).length > 0;
}

function follows(input: Case, { first: { observer }, fromMs }: Spell, signal: string): boolean {
  return observationsOf(input, [signal], { observer, fromMs: fromMs - TOGETHER_MS, toMs: fromMs }).length > 0;
}

/** A line without a header of its own has the level of the record before it. */
function isLastWord({ activity, endMs }: Case, { observer, timeMs, level, head }: Observation): boolean {
  const nextMs = activity.get(observer)?.firstAfter(timeMs + EXITS_MS) ?? endMs;
  return (isProblem(level) || head !== undefined) && nextMs >= timeMs + DOWN_MS;
}
