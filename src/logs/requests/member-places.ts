import type { LogEvent } from '../event.ts';
import { isObject } from '../formats/json/parse.ts';
import { memberOf } from '../glimpsed-event.ts';

/** Where a value stands in a record: its key, and those of the objects around it before that. */
export type Place = readonly string[];

const DEEPEST = 3;

/**
 * The members of a record by their names in lower case and without `_`, `-`, `@` and `.`: by their own, and by those of their whole
 * way (`http.response.status_code` is that, as one key or as three). Of two of one name the upper counts.
 */
export function memberPlaces(fields: Record<string, unknown>): Map<string, Place> {
  const places = new Map<string, Place>();
  const walk = (members: Record<string, unknown>, above: Place): void => {
    for (const key in members) {
      const [value, place] = [members[key], [...above, key]];
      if (isObject(value)) {
        if (place.length < DEEPEST) walk(value, place);
        continue;
      }
      for (const name of [plain(key), plain(place.join(''))])
        if (place.length < (places.get(name)?.length ?? Number.POSITIVE_INFINITY)) places.set(name, place);
    }
  };
  walk(fields, []);
  return places;
}

function plain(name: string): string {
  return name.toLowerCase().replace(/[_.@-]/g, '');
}

/** The text or the number that a record has in a place. */
export function textAt(event: Pick<LogEvent, 'fields'>, place: Place | undefined): string | undefined {
  const key = place?.[0];
  if (place === undefined || key === undefined) return undefined;
  const value = memberOf(event, key, place[1], place[2]);
  return typeof value === 'string' ? value : typeof value === 'number' ? String(value) : undefined;
}
