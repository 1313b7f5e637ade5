/**
 * A cache that avoids matching the same JSON message against the catalog many times. Each level, status and
 * layout that a message comes with makes another form (a group of records that differ only in their values).
 * The message and the other JSON members are therefore read separately, once for each shape, which is a text
 * without its values. A signal is what a phrase of the catalog states, and an outcome is a value that reports
 * success or failure, such as `failed=3`.
 */

import { catalogMatcher } from '#catalog/signals/catalog-matcher';
import { type Outcome, readOutcomes } from '#catalog/signals/outcomes';
import { isOrdinary } from '#catalog/signals/quotations';
import { memoize } from '#common/collections';
import { isProblem, type LogEvent } from '#formats/logs/event';
import { shapeOf } from '#formats/logs/templates/shape';
import { recordBody } from '#telemetry/table/record-body';
import type { Form, Slot } from '#telemetry/table/table';
import { readSignals } from './form-signals.ts';

type Signals = ReturnType<typeof readSignals>;

interface Stated extends Signals {
  readonly outcomes: readonly Outcome[];
}

/** What the members beside a message contribute. */
interface Members {
  /** Equal for those that state and cancel the same signals. */
  readonly phrases: string;
  readonly mayHaveOutcomes: boolean;
}

export class KnownMessages {
  readonly #members = new Map<string, Members>();
  readonly #signals = new Map<string, Signals>();
  readonly #mayHaveOutcomes = new Map<number, boolean>();
  readonly #namesOf = memoize((slots: readonly Slot[]) => slots.flatMap(({ member }) => member ?? []).join());

  /**
   * What a record states. Whatever depends on its values is never taken from another.
   * Undefined if it is not just a message and members.
   * @param outcomesOf reads those of the whole record
   */
  statedBy(form: Form, event: LogEvent, outcomesOf: () => Outcome[]): Stated | undefined {
    const members = this.#membersOf(form, event);
    if (members === undefined) return undefined;
    const { level, slots } = form;
    const shape = shapeOf(event.message);
    const mayHaveOutcomes =
      members.mayHaveOutcomes ||
      this.#mayHaveOutcomes.getOrInsertComputed(shape, () => isJudged(event.message));
    const outcomes = mayHaveOutcomes ? outcomesOf() : [];
    // The numbers of an outcome may decide a phrase too: `exit code 137`.
    if (outcomes.length > 0) return { ...readSignals(event), outcomes };
    // A phrase may run on from the message into a member, so a warning or an error is read once for each layout.
    const context = isProblem(level) ? this.#namesOf(slots) : isOrdinary(level);
    const key = `${shape} ${context} ${members.phrases}`;
    const signals = this.#signals.get(key) ?? readSignals(event);
    if (signals.timedPhrases.length === 0) this.#signals.set(key, signals);
    return { ...signals, outcomes };
  }

  #membersOf(form: Form, event: LogEvent): Members | undefined {
    if (!form.isScanned || !form.isPlainJson || form.members || form.exception !== undefined)
      return undefined;
    // A shape hides the status, which a phrase may name.
    if (form.status !== undefined && event.message.includes(String(form.status))) return undefined;
    const raw = event.raw.replace(JSON.stringify(event.message), '""');
    if (raw === event.raw) return undefined;
    return this.#members.getOrInsertComputed(`${shapeOf(raw)} ${form.status} ${form.level}`, () => ({
      phrases: catalogMatcher().effectsOf({ ...event, raw, message: '' }),
      mayHaveOutcomes: isJudged(recordBody(event).slice(event.message.trim().length), form.status),
    }));
  }
}

/**
 * Whether a text has an outcome, or would with other numbers: `status=200` has none, but `status=1` does.
 * @param status the one number that all texts of its shape have
 */
function isJudged(text: string, status?: number): boolean {
  const other = text.replace(/\d+/g, (digits) => (Number(digits) === status ? digits : '1'));
  return readOutcomes(text).length > 0 || readOutcomes(other).length > 0;
}
