import { isKnown } from '../../scan/words-before.ts';
import type { NodeActivity, Observation } from '../case.ts';
import type { Span } from '../span.ts';

const QUIET_MS = 1_000;
const STEP_MS = 250;
const CHATTER_MS = 20_000;

/**
 * The silence before the lines that lead up to a start banner (settings, versions): there the process before ended, and
 * the new one began. Undefined where the banner itself follows a silence (`before` tells what came before that), or none is near.
 */
export function quietBefore(activity: NodeActivity, banner: Observation): Span | undefined {
  const previousMs = banner.previous?.timeMs;
  if (previousMs === undefined || banner.timeMs - previousMs >= QUIET_MS || isKnown(banner.before))
    return undefined;
  for (let toMs = previousMs; banner.timeMs - toMs < CHATTER_MS; toMs -= STEP_MS) {
    if (toMs - QUIET_MS <= activity.firstMs) return undefined;
    if (activity.count(toMs - QUIET_MS, toMs) > 0) continue;
    const fromMs = activity.lastBefore(toMs - QUIET_MS);
    return fromMs === undefined ? undefined : { fromMs, toMs };
  }
  return undefined;
}
