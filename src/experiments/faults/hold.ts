import type { Direction } from '../taps/passage.ts';

/** Delays a message and what follows it in its direction, as a slow network may. */
export async function hold(direction: Direction, duration: () => Promise<void>): Promise<void> {
  const release = direction.hold();
  await duration();
  release();
}
