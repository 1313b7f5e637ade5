import type { Target } from './target.ts';

/** Ends a service without warning, and starts it again at once, as a supervisor does. */
export async function kill(target: Target): Promise<void> {
  await target.crash();
  await target.recover();
}
