import type { LogEvent } from '../event.ts';
import { LazyEvent } from '../lazy-event.ts';
import { ShapeTable } from '../templates/record-shape.ts';
import { shapeOf } from '../templates/shape.ts';

const MAX_SHAPES = 200_000;

/** Computes a value once for all indexed records of one shape, so that the others are not parsed. */
export class ShapeMemo<Value> {
  readonly #compute: (event: LogEvent) => Value;
  /** The format decides where the message starts in a line. */
  readonly #byFormat = new Map<string, ShapeTable<Value>>();
  #size = 0;

  constructor(compute: (event: LogEvent) => Value) {
    this.#compute = compute;
  }

  /** Undefined for a record that is parsed already, and for new shapes once there are too many. */
  of(event: LogEvent): Value | undefined {
    if (!(event instanceof LazyEvent)) return undefined;
    let values = this.#byFormat.get(event.format);
    if (values === undefined) {
      values = new ShapeTable();
      this.#byFormat.set(event.format, values);
    }
    let value = values.get(event.shape);
    if (value === undefined && this.#size < MAX_SHAPES) {
      value = this.#compute(event);
      values.add(event.shape, value);
      this.#size++;
    }
    return value;
  }
}

/** The shapes of the messages of records. */
export class MessageShapes {
  readonly #memo = new ShapeMemo(({ message }) => shapeOf(message));

  of(event: LogEvent): number {
    return this.#memo.of(event) ?? shapeOf(event.message);
  }
}
