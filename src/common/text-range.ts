/** Offsets in a text; `end` is exclusive. */
export interface TextRange {
  start: number;
  end: number;
}
