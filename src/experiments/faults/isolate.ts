import type { Target } from './target.ts';

/** Holds all tapped traffic of a service, as a partition that heals does. The service and its timers keep running. */
export async function isolate(target: Target, duration: () => Promise<void>): Promise<void> {
  const reconnect = target.disconnect();
  await duration();
  reconnect();
}
