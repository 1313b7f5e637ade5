import type { Target } from './target.ts';

/** Stops a service and continues it, as a long garbage collection does. Its host still accepts connections. */
export async function pause(target: Target, duration: () => Promise<void>): Promise<void> {
  const resume = target.suspend();
  await duration();
  resume();
}
