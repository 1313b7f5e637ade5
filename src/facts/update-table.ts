import type { Value } from './column.ts';
import type { Sighting } from './fact.ts';
import { toValue } from './field-value.ts';
import type { Kind } from './kind.ts';
import type { Row } from './pending-record.ts';
import { sightingOf } from './sighting.ts';
import { scanFields } from './text-fields.ts';

/** A record with its words and whole numbers by name. */
export interface Update {
  speaker: string;
  timeMs: number;
  seen: Sighting;
  values: ReadonlyMap<string, Value>;
}

const MAX_UPDATES = 10_000;

/** The kept records of one kind of several speakers, in order of time, as long as those of all are kept. */
export function updateTable(kinds: ReadonlyMap<string, Kind>): Update[] {
  const cut = [...kinds.values()].filter(({ counted, count }) => counted.length < count);
  const untilMs = Math.min(...cut.map(({ counted }) => counted.at(-1)?.event.timeMs ?? 0));
  return [...kinds]
    .flatMap(([speaker, { counted }]) =>
      counted.map(({ event, file }) => ({ speaker, event, file, timeMs: event.timeMs ?? Number.NaN })),
    )
    .filter(({ timeMs }) => timeMs <= untilMs)
    .sort((a, b) => a.timeMs - b.timeMs)
    .slice(0, MAX_UPDATES)
    .map(({ speaker, timeMs, event, file }) => ({
      speaker,
      timeMs,
      seen: sightingOf(file, event),
      values: valuesOf(event),
    }));
}

function valuesOf({ fields, message }: Row): Map<string, Value> {
  const values = new Map<string, Value>();
  const number = (name: string, value: number, unit = ''): void => {
    if (unit === '' && Number.isSafeInteger(value)) values.set(name, value);
  };
  for (const [name, raw] of Object.entries(fields ?? {})) {
    const value = raw === message ? undefined : toValue(raw);
    if (typeof value === 'string') values.set(name, value);
    else if (typeof value === 'number') number(name, value);
    else if (value !== undefined) number(name, value.value, value.unit);
  }
  scanFields(message, { number, word: (name, value) => values.set(name, value) });
  return values;
}
