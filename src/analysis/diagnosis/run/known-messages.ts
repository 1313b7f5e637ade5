/** Reads a JSON message once, although each level, status and layout that it comes with makes another form. */

import { isOrdinary } from '#catalog/signals/quotations';
import { memoize } from '#common/collections';
import { isProblem, type LogEvent } from '#formats/logs/event';
import { shapeOf } from '#formats/logs/templates/shape';
import type { Form, Slot } from '#telemetry/table/table';

interface Stated {
  readonly signals: readonly unknown[];
  readonly outcomes: readonly unknown[];
  readonly isTimed: boolean;
}

/**
 * A record is its message and its other members. Those are silent if a record that has them states nothing. Beside
 * silent members, a message states what it did the first time, unless one of its values decides that.
 */
export class KnownMessages<Reading extends Stated> {
  readonly #byMessage = new Map<string, Reading>();
  /** The shapes of records without their messages. */
  readonly #silent = new Set<number>();
  readonly #namesOf = memoize((slots: readonly Slot[]) => slots.flatMap(({ member }) => member ?? []).join());

  /** @param read is called unless the record's message and its other members are both known */
  readingOf(form: Form, event: LogEvent, read: () => Reading): Reading {
    const { raw, message } = event;
    const isPlain = form.isScanned && form.isPlainJson && !form.members && form.exception === undefined;
    const written = isPlain ? JSON.stringify(message) : undefined;
    if (written === undefined || !raw.includes(written)) return read();
    const [key, members] = [this.#keyOf(form, message), shapeOf(raw.replace(written, ''))];
    const known = this.#silent.has(members) ? this.#byMessage.get(key) : undefined;
    if (known !== undefined) return known;
    const reading = read();
    if (reading.outcomes.length > 0 || reading.isTimed) return reading;
    if (reading.signals.length === 0) this.#silent.add(members);
    if (this.#silent.has(members)) this.#byMessage.getOrInsert(key, reading);
    return reading;
  }

  /** A phrase may have a status in it, or run on into a member, so a warning or an error is read once for each layout. */
  #keyOf({ level, status, slots }: Form, message: string): string {
    const context = isProblem(level) ? this.#namesOf(slots) : isOrdinary(level);
    return `${shapeOf(message)} ${message.includes(String(status)) && status} ${context}`;
  }
}
