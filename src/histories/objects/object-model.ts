import type { Operation } from '../operation.ts';
import type { Value } from '../value.ts';

/** An operation as a model receives it: function, arguments and result. */
export interface Action {
  f: string;
  input: Value;
  /** Undefined if the result is unknown. */
  output: Value | undefined;
}

/** The sequential specification of an object. */
export interface ObjectModel {
  initial: Value;
  /** Translates an operation. Throws a `UserError` if the model does not support it. */
  actionOf(operation: Operation): Action;
  reads(action: Action): boolean;
  /** The state after an action, or undefined if the action is illegal in this state. */
  apply(state: Value, action: Action): Value | undefined;
}
