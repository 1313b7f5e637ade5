import { precedesValue } from './json-scan.ts';

/** Receives the output of a {@link JsonSplitter}, in document order. */
export interface CutReceiver {
  /** A span: an element of an array named `spans`, or a top-level one in bare mode. */
  element(value: unknown): void;
  /** An object that may contain spans begins. Returns a mark for `close`. */
  open(): number;
  /** That object ends. `envelope` is the object without its spans. */
  close(mark: number, envelope: unknown, hadSpans: boolean): void;
}

/** An open object or array. */
export interface Frame {
  isObject: boolean;
  key: string;
  /** Index of its first piece of the envelope. */
  start: number;
  mark: number;
  hasSpans: boolean;
  /** Whether the receiver is notified of it: true for a document or an object in an array. */
  isPart: boolean;
  /** Whether any of the enclosing frames is an object. */
  inObject: boolean;
  expectsKey: boolean;
}

/**
 * Whether an object that begins a line starts a new document because the open one cannot continue with it.
 * @param token the last byte before the object that is not white space
 */
export function breaksOff(frame: Frame | undefined, token: number): boolean {
  if (frame === undefined || !(frame.isObject || frame.inObject)) return false;
  return frame.expectsKey || !precedesValue(token);
}
