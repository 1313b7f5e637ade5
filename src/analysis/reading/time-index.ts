import type { LogEvent } from '../../logs/event.ts';

/** A stretch of time, ms since the epoch. */
export interface Window {
  fromMs: number;
  toMs: number;
}

const BLOCK_LINES = 2_048;

/** Which times stand where in a file: the earliest and the latest of each block of lines (a zone map), in whatever order they come. */
export class TimeIndex {
  readonly #blocks: (Window | undefined)[] = [];

  see({ line, timeMs }: LogEvent): void {
    if (timeMs === undefined) return;
    const block = this.#blocks[blockOf(line)];
    if (block === undefined) this.#blocks[blockOf(line)] = { fromMs: timeMs, toMs: timeMs };
    else if (timeMs > block.toMs) block.toMs = timeMs;
    else if (timeMs < block.fromMs) block.fromMs = timeMs;
  }

  /**
   * Whether a line has to be read for the records of some windows; undefined where the file holds none. Its first lines
   * always have to: they tell how the others are written.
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
