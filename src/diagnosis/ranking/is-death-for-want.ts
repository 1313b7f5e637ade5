import { CALL_TIMEOUT_MS, type Hypothesis } from '../hypothesis.ts';
import { CLEARLY_MS } from './is-sure-enough.ts';

const OUT_OF_SERVICE = new Set([
  'node-crash',
  'crash-loop',
  'process-pause',
  'disk-full',
  'disk-failure',
  'memory-exhaustion',
  'connection-exhaustion',
]);
const CUT = new Set(['network-partition', 'asymmetric-partition']);
const LEAST = 0.5;

/**
 * Whether a process died for want of one that was gone, out of reach or out of something just then, as its last words say.
 * However often it dies of that, and however loudly, it is not what broke.
 */
export function isDeathForWant(cause: Hypothesis, death: Hypothesis): boolean {
  const { wanted, culprits, startMs, endMs = startMs, pattern } = death;
  if (wanted === undefined || cause.background || cause.isOld || cause.strength < LEAST) return false;
  // Of a loop most ends count, and a quiet server's end may be dated only by the later ones.
  const latestMs = startMs + Math.max(CLEARLY_MS, pattern === 'crash-loop' ? (endMs - startMs) / 2 : 0);
  if (cause.startMs > latestMs || (cause.endMs ?? startMs) < startMs - CALL_TIMEOUT_MS) return false;
  if (OUT_OF_SERVICE.has(cause.pattern)) return cause.culprits.includes(wanted);
  return CUT.has(cause.pattern) && cause.culprits.some((node) => node === wanted || culprits.includes(node));
}
