import type { Node } from '../../nodes/node-directory.ts';
import { type Case, observationsOf } from '../case.ts';

const SOON_MS = 5_000;

/** Whether a process that starts finds that the one before it was not stopped in order: that outweighs what only looks planned. */
export function recoversAt(input: Pick<Case, 'observations'>, observer: Node, startMs: number): boolean {
  const soon = { observer, fromMs: startMs, toMs: startMs + SOON_MS };
  return observationsOf(input, ['unclean-shutdown-recovery'], soon).length > 0;
}
