import { groupBy } from '../../statistics/group-by.ts';
import { type Case, caseWith, type Observation, observationsOf, placeOf, placesOf } from '../case.ts';
import { isLasting, type Spell, spellsOf } from '../guesses/spells.ts';
import { ANSWERED, BACK, UNREACHABLE } from '../signal-groups.ts';

/** Timers of several clients do not run out so close together; the connections of a process that ends are closed at once. */
const ONE_BLOW_MS = 250;
const SEVERAL = 3;

/**
 * Adds that a server is out of reach where a client only says that it reconnects to it, at whatever level, again and again and
 * never that it has. Where several begin with that in one moment, their connections were closed.
 */
export function tellReconnects(input: Case): Case {
  const tries = observationsOf(input, ['reconnecting']).filter(
    ({ subjects, untimed }) => subjects.length === 1 && !untimed,
  );
  if (tries.length === 0) return input;
  const told = placesOf(observationsOf(input, UNREACHABLE));
  const spells = spellsOf(input, tries, ({ subjects }) => subjects[0]?.name ?? '').filter(
    (spell) =>
      isLasting(spell) && !spell.records.some((seen) => told.has(placeOf(seen))) && !saysMore(input, spell),
  );
  const losses = [...groupBy(spells, ({ first }) => first.subjects[0]).values()].flatMap((own) =>
    own.flatMap(({ first, records, fromMs }) => {
      const isClosed =
        own.filter((other) => Math.abs(other.fromMs - fromMs) <= ONE_BLOW_MS).length >= SEVERAL;
      return records.map((seen): Observation => {
        const signal = isClosed && seen === first ? 'connection-reset' : 'peer-unreachable';
        return { ...seen, signal, tone: 'bad' };
      });
    }),
  );
  return caseWith(input, losses);
}

/** Whether the client tells meanwhile how its tries end: in a connection, or in a refusal of its login. */
function saysMore(input: Case, { first, fromMs, toMs }: Spell): boolean {
  const meanwhile = { observer: first.observer, fromMs, toMs: toMs - 1 };
  return observationsOf(input, [...BACK, ...ANSWERED], meanwhile).length > 0;
}
