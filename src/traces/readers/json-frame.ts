import { precedesValue } from './json-scan.ts';

/** What a cutter finds in a document, in order. */
export interface CutReceiver {
  /** A span: an element of a list named `spans`, or of the document itself. */
  element(value: unknown): void;
  /** An object begins that may hold spans. */
  open(): number;
  /** It ended. `envelope` is the object with its spans left out; `hadSpans` says whether there were any. */
  close(mark: number, envelope: unknown, hadSpans: boolean): void;
}

/** An object or a list that is open. */
export interface Frame {
  isObject: boolean;
  key: string;
  /** Index of its first piece of the envelope. */
  start: number;
  mark: number;
  hasSpans: boolean;
  /** Whether its end is told: the document itself, or an element of a list. */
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
