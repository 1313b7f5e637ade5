import type { Direction } from '../taps/passage.ts';

/** Closes a connection instead of delivering its next message. */
export async function cut(direction: Direction): Promise<void> {
  direction.cut();
}
