/**
 * The interface between the streaming JSON reader (`reader.ts`) and its callers. A document is a top-level
 * value, and a defect is damage in the input, which the reader reports before it continues.
 */

/** The key of array elements and of documents. */
export const ELEMENT = '*';

/**
 * - `scalar`, `container`: a value is malformed or too long, and is skipped. A missing name counts as a scalar.
 * - `punctuation`: a token is missing or out of place. Nothing is lost.
 * - `unmatched`: a closing bracket has no opening one, and is ignored.
 * - `cut`: a document breaks off, and reading resumes with the next one.
 * - `truncated`: the input ends inside a document.
 * - `unclosed`: the input ends between the elements of an array of documents.
 */
export type JsonDefect =
  'scalar' | 'container' | 'punctuation' | 'unmatched' | 'cut' | 'truncated' | 'unclosed';

/** What the grammar calls for next. A closing bracket may stand for a comma. */
export type JsonToken = 'value' | 'name' | 'colon' | 'comma';

/**
 * Chooses what to stream and receives it in document order. A place is the visitor's own record of an open object or
 * array: a name, a path, or whatever it needs to remember about the context of a value.
 */
export interface JsonVisitor<Place> {
  /** The place of documents. */
  readonly root: Place;
  /** Returns a place to stream the members of this object or array, or undefined to receive it whole. */
  enter(parent: Place, key: string, isArray: boolean): Place | undefined;
  /** Whether to pass over this object or array without parsing it. It is asked before `enter`. */
  skips?(parent: Place, key: string, isArray: boolean): boolean;
  value(parent: Place, key: string, value: unknown): void;
  /** Called for each place that `enter` returned, even if its document breaks off. */
  leave(place: Place, isComplete: boolean): void;
  defect(place: Place, defect: JsonDefect, expected: JsonToken): void;
}

export interface JsonOptions {
  /** A longer value is skipped, which bounds the memory. */
  maxValueBytes: number;
  /**
   * Matches the first bytes of a line that starts a document with a brace. Without it, a document breaks off at a line
   * feed in a string, and at a line that starts with a brace where no value may follow.
   */
  documentStart?: RegExp;
  /** Replaces `JSON.parse` for values other than strings, for example to keep long integers. Undefined if malformed. */
  parse?: (text: string) => unknown;
}
