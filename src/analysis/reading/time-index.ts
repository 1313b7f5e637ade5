import type { LogEvent } from '../../logs/event.ts';

/** A time range in ms since the epoch. */
export interface Window {
  fromMs: number;
  toMs: number;
}

const BLOCK_LINES = 2_048;

/** A zone map of a file: the earliest and latest time in each block of lines. Records may be in any order. */
export class TimeIndex {
  readonly #blocks: (Window | undefined)[] = [];

  add({ line, timeMs }: LogEvent): void {
    if (timeMs === undefined) return;
    const block = this.#blocks[blockOf(line)];
    if (block === undefined) this.#blocks[blockOf(line)] = { fromMs: timeMs, toMs: timeMs };
    else if (timeMs > block.toMs) block.toMs = timeMs;
    else if (timeMs < block.fromMs) block.fromMs = timeMs;
  }

  /**
   * Returns a test for the lines to read for some windows, or undefined if the file has no record in them. The
   * first block is always read, because format detection needs it.
   */
  linesOf(windows: readonly Window[]): ((line: number) => boolean) | undefined {
    const wanted = this.#blocks.map(
      (block) => block !== undefined && windows.some((window) => overlap(window, block)),
    );
    if (!wanted.includes(true)) return undefined;
    return (line) => line < BLOCK_LINES || wanted[blockOf(line)] === true;
  }
}

/** Whether two windows have a moment in common. */
export function overlap(a: Window, b: Window): boolean {
  return a.fromMs <= b.toMs && b.fromMs <= a.toMs;
}

function blockOf(line: number): number {
  return Math.floor(line / BLOCK_LINES);
}
