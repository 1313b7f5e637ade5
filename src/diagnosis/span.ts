/** A stretch of time, in epoch milliseconds. */
export interface Span {
  fromMs: number;
  toMs: number;
}
