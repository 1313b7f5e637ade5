import { groupBy } from '../statistics/group-by.ts';
import { type Case, type Observation, observationsOf, placeOf, placesOf } from './case.ts';
import { onePerRecord } from './complaints.ts';
import { quotesStatus } from './server-error.ts';
import { episodesOf } from './stated-fault.ts';

/** What says that something failed, and not how. */
const VAGUE = ['retry', 'retries-exhausted', 'request-failed'];
const CALM_MS = 20_000;
const RECORDS = 3;
const LASTING_MS = 8_000;
/** What comes in more spells is this system's everyday. */
const SPELLS = 4;

/**
 * Testimony that needs no vocabulary: a node that after a calm warns again and again of one other, whatever its words, is
 * taken to miss it. Something must bear it out: unrest in its cluster, or errors about a fellow or one that is silent.
 */
export function guessedLosses(input: Case): Observation[] {
  const told = placesOf(
    input.observations.filter(({ tone, signal }) => tone === 'bad' && !VAGUE.includes(signal)),
  );
  const vague = observationsOf(input, VAGUE).filter((seen) => !told.has(placeOf(seen)));
  const ofOne = onePerRecord([...vague, ...(input.unworded?.() ?? [])])
    .filter((seen) => seen.subjects.length === 1 && !seen.untimed && !quotesStatus(seen))
    .sort((a, b) => a.timeMs - b.timeMs);
  const pairs = groupBy(ofOne, ({ observer, subjects }) => `${observer.name}\0${subjects[0]?.name}`);
  return [...pairs.values()]
    .map((said) => episodesOf(said, CALM_MS))
    .flatMap((spells) => (spells.length > SPELLS ? [] : spells.filter((spell) => isLoss(input, spell))))
    .flatMap((spell) =>
      spell.map((seen): Observation => ({ ...seen, signal: 'peer-unreachable', tone: 'bad' })),
    );
}

/** What members do when they miss each other. */
const UNREST = ['election-started', 'leader-lost', 'quorum-lost', 'connection-timeout'];

function isLoss(input: Case, spell: readonly Observation[]): boolean {
  const [first] = spell;
  const subject = first?.subjects[0];
  if (first === undefined || subject === undefined) return false;
  const { observer, timeMs: fromMs } = first;
  const toMs = spell.at(-1)?.timeMs ?? 0;
  if (spell.length < RECORDS || toMs - fromMs < LASTING_MS || fromMs - input.startMs < LASTING_MS)
    return false;
  const isFellow = subject.family === observer.family;
  const isRestless = observationsOf(input, UNREST, { fromMs: fromMs - LASTING_MS, toMs }).some(
    (seen) => seen.observer.family === observer.family,
  );
  if (isRestless && (isFellow || subject.speakers.length === 0)) return true;
  // A mere warning may be of anything.
  const hasFailed = spell.some(({ signal, level }) => VAGUE.includes(signal) || level !== 'warn');
  return hasFailed && (isFellow || input.activity.get(subject)?.count(fromMs, toMs - 1_000) === 0);
}
