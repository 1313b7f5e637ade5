/**
 * Remembers where JSON records with the same members have their time, whatever their message, level and status. This
 * saves searching each new message's line for its timestamp. A layout is the list of a record's members, and a slot is
 * a variable part of a line (line-scanner.ts).
 */

import type { TimestampParser } from '#formats/logs/times/timestamp-parser';
import { Hash, HashMap } from '../hashing.ts';
import type { JsonMember } from './json-member.ts';
import type { LineScanner } from './line-scanner.ts';
import type { LineTimes, TimePlace } from './line-time.ts';

const MAX_LAYOUTS = 10_000;

export class JsonLayouts {
  readonly #scanner: LineScanner;
  readonly #times: LineTimes;
  readonly #hash = new Hash();
  readonly #known = new HashMap<{ member: JsonMember; place: TimePlace }>();

  constructor(scanner: LineScanner, times: LineTimes) {
    this.#scanner = scanner;
    this.#times = times;
  }

  /**
   * The place of the scanned line's time.
   * @param find called for a new layout, and if the place that the layout had does not give the time
   */
  placeOf(timeMs: number, parser: TimestampParser, find: () => TimePlace | undefined): TimePlace | undefined {
    const { members, isNumber, slots } = this.#scanner;
    const hash = this.#hash.start(0);
    for (let slot = 0; slot < slots; slot++) {
      const member = members[slot];
      if (member !== undefined) hash.addInt(member.id).addInt(isNumber[slot] ?? 0);
    }
    const known = this.#known.get(hash);
    if (known !== undefined) {
      const slot = members.indexOf(known.member);
      const moved = { ...known.place, first: slot, last: slot };
      if (this.#times.read(moved, parser) === timeMs) return moved;
    }
    const place = find();
    const member = place && place.first === place.last ? members[place.first] : undefined;
    if (place && member && known === undefined && this.#known.size < MAX_LAYOUTS)
      this.#known.add(hash, { member, place });
    return place;
  }
}
