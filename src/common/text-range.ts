/** The type for a part of a text, which searching, masking and shortening share. */

/** Offsets in a text; `end` is exclusive. */
export interface TextRange {
  start: number;
  end: number;
}
