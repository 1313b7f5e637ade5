import type { Value } from './column.ts';
import type { Excerpt } from './excerpt.ts';
import { excerptOf } from './excerpt.ts';
import type { Kind } from './kind.ts';
import { valuesOf } from './values-of.ts';

/** A record with its words and whole numbers by name. */
export interface Update {
  stream: string;
  timeMs: number;
  seen: Excerpt;
  values: ReadonlyMap<string, Value>;
}

const MAX_UPDATES = 10_000;

/** The kept records of one kind of several streams, in order of time, as long as those of all are kept. */
export function updateTable(kinds: ReadonlyMap<string, Kind>): Update[] {
  const cut = [...kinds.values()].filter(({ kept, count }) => kept.length < count);
  const untilMs = Math.min(...cut.map(({ kept }) => kept.at(-1)?.event.timeMs ?? 0));
  return [...kinds]
    .flatMap(([stream, { kept }]) =>
      kept.map(({ event, file }) => ({ stream, event, file, timeMs: event.timeMs ?? Number.NaN })),
    )
    .filter(({ timeMs }) => timeMs <= untilMs)
    .sort((a, b) => a.timeMs - b.timeMs)
    .slice(0, MAX_UPDATES)
    .map(({ stream, timeMs, event, file }) => ({
      stream,
      timeMs,
      seen: excerptOf(file, event),
      values: valuesOf(event),
    }));
}
