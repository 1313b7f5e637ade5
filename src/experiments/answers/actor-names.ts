/** Names the actors (threads or connections) of a process that races with itself: `app/a` and `app/b`. */

import { distinct } from '#common/collections';
import { plural } from '#common/plural';
import type { Actor, Event } from '../events/event.ts';

/** For each such process, whether its actors are told apart by their thread or by their number (their connection). */
export type Splits = ReadonlyMap<string, 'thread' | 'number'>;

/** @param racing the delayed events, and those that raced with them */
export function splitsAmong(racing: readonly Event[]): Splits {
  const byProcess = Map.groupBy(
    racing.filter(({ kind }) => kind.canBeHeld),
    ({ actor }) => actor.process,
  );
  return new Map(
    byProcess.entries().flatMap(([name, events]) => {
      const differs = (key: keyof Actor): boolean =>
        distinct(events.flatMap(({ actor }) => actor[key] ?? [])).length > 1;
      const key = (['thread', 'number'] as const).find(differs);
      return key ? [[name, key] as const] : [];
    }),
  );
}

/** The letters follow the order of the events, so that two runs give the same actor the same name. */
export function actorNamesIn(shown: readonly Event[], splits: Splits): (actor: Actor) => string | undefined {
  const idOf = (actor: Actor): number | undefined =>
    splits.has(actor.process) ? actor[splits.get(actor.process) ?? 'number'] : undefined;
  const actors = shown
    .filter(({ kind }) => kind.canBeHeld)
    .sort((a, b) => a.number - b.number)
    .map(({ actor }) => actor);
  return (actor) => {
    const ids = distinct(
      actors.flatMap((other) => (other.process === actor.process ? (idOf(other) ?? []) : [])),
    );
    const at = ids.indexOf(idOf(actor) ?? Number.NaN);
    return at < 0 ? undefined : `${actor.process}/${at < 26 ? String.fromCharCode(0x61 + at) : at + 1}`;
  };
}

/** A legend such as `app/a and app/b are threads of app.`, with every name that the shown events get. */
export function describeSplits(shown: readonly Event[], splits: Splits): string[] {
  const nameOf = actorNamesIn(shown, splits);
  return Array.from(splits, ([process, key]) => {
    const own = shown.filter(({ actor }) => actor.process === process).sort((a, b) => a.number - b.number);
    const names = distinct(own.flatMap(({ actor }) => nameOf(actor) ?? []));
    const noun =
      key === 'thread' ? (own.find(({ kind }) => kind.actors)?.kind.actors ?? 'thread') : 'connection';
    return `${new Intl.ListFormat('en').format(names)} ${plural(names.length, `is a ${noun}`, `are ${noun}s`)} of ${process}.`;
  });
}
