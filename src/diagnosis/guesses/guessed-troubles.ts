import { isProblem } from '../../logs/is-problem.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import type { ClusterModel } from '../hypothesis.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import { isLasting, type Spell, spellsOf, TOGETHER_MS } from './spells.ts';

/**
 * Troubles other than lost peers (a full disk, a refused login) that single words hint at, after a calm and outside of
 * planned restarts: in a warning or an error, or again and again; and the words that tell of their end.
 */
export function guessedTroubles(
  { input, isExcused }: ClusterModel,
  unworded: readonly Observation[],
): Observation[] {
  const hinted = unworded.filter(
    (seen) => seen.tone === 'bad' && !UNREACHABLE.includes(seen.signal) && seen.signal !== 'startup-failed',
  );
  const spells = spellsOf(input, hinted, ({ signal }) => signal);
  const isUnplanned = (timeMs: number): boolean => !input.nodes.some((node) => isExcused(node, timeMs));
  const troubles = spells
    .filter((spell) => !isHearsay(input, spell, spells))
    .filter(
      (spell) =>
        isMutualRefusal(spell, spells) ||
        isRefusedBySeveral(spell, spells) ||
        spell.records.some(isFoundAtStart) ||
        (isUnplanned(spell.toMs) && spell.records.some(isAlarm)) ||
        (isLasting(spell) && (isUnplanned(spell.toMs) || spell.toMs - spell.fromMs >= OUTLASTS_MS)),
    )
    .flatMap(({ records }) => records);
  const reliefs = observationsOf({ observations: unworded }, RELIEFS).filter((relief) =>
    troubles.some(({ observer, timeMs }) => observer === relief.observer && timeMs < relief.timeMs),
  );
  return [...troubles, ...reliefs];
}

/** What lasts so long is no passing trouble of a restart, though one may have brought it and another ends it. */
const OUTLASTS_MS = 20_000;

const REFUSALS = ['auth-failure', 'tls-failure'];
const RELIEFS = ['memory-relieved', 'overload-relieved', 'space-relieved'];

/** A wrong secret stays wrong: one refusal says nothing, nor does one stack trace. A wait that says how long it was is judged by that. */
function isAlarm({ signal, level, attrs, head }: Observation): boolean {
  if (signal === 'lock-wait' && attrs.ms) return true;
  return isProblem(level) && head === undefined && !REFUSALS.includes(signal);
}

const OF_STARTS = ['data-corruption', 'cluster-mismatch', 'id-in-use'];

/** Damaged files and a wrong identity are found at a start; no planned restart brings them about. */
function isFoundAtStart({ signal, level }: Observation): boolean {
  return OF_STARTS.includes(signal) && isProblem(level);
}

/** Whether two nodes each refuse the other's secret, with an error: no restart brings that about, unless it changed the secret. */
function isMutualRefusal({ first }: Spell, all: readonly Spell[]): boolean {
  const refuses = (one: Observation, other: Observation): boolean =>
    one.signal === 'auth-failure' && isProblem(one.level) && one.subjects.includes(other.observer);
  return all.some((other) => refuses(first, other.first) && refuses(other.first, first));
}

const SEVERAL = 3;

/** Whether several nodes refuse the same one at one time: that is no slip, though each says it once. */
function isRefusedBySeveral({ first }: Spell, all: readonly Spell[]): boolean {
  const [refused] = first.subjects;
  const isAlike = ({ first: other }: Spell): boolean =>
    other.signal === first.signal &&
    other.subjects[0] === refused &&
    Math.abs(other.timeMs - first.timeMs) <= TOGETHER_MS;
  return refused !== undefined && REFUSALS.includes(first.signal) && all.filter(isAlike).length >= SEVERAL;
}

/** Whether a node tells of what another lacks, which says so itself. */
function isHearsay({ catalogue }: Case, { first }: Spell, all: readonly Spell[]): boolean {
  return (
    catalogue.signals.get(first.signal)?.about === 'self' &&
    all.some((other) => other.first.signal === first.signal && first.subjects.includes(other.first.observer))
  );
}
