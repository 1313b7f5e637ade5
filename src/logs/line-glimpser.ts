import { type FormatContext } from './formats/format.ts';
import type { GlimpsedEvent } from './glimpsed-event.ts';

/** Reads lines of kinds that are known well in short: who wrote them and when, and nothing else. */
export interface LineGlimpser {
  /** Whether the line, UTF-8 in `[start, end)`, begins a record of a kind that is known well. */
  knows(bytes: Buffer, start: number, end: number, line: number, context: FormatContext): boolean;
  /**
   * The record that `knows` last said yes to, or undefined where it must be read wholly after all. To be asked once the
   * record before it was handed on; it stands until the next question, and its line until `settle`.
   */
  read(): GlimpsedEvent | undefined;
  /** To be called when the bytes are about to be overwritten. */
  settle(): void;
}
