import type { Catalogue } from '../../patterns/catalogue.ts';
import type { Hypothesis } from '../hypothesis.ts';
import { bringsAbout, SYMPTOMS } from '../ranking/brings-about.ts';
import { SHUTS_OUT } from '../ranking/drop-weaker.ts';
import { CLEARLY_MS } from '../ranking/is-sure-enough.ts';

/** They tell what became of a node, and not why. */
const WITHOUT_REASON = new Set([
  ...SYMPTOMS,
  'asymmetric-partition',
  'cascading-failure',
  'crash-loop',
  'membership-flapping',
  'network-partition',
  'node-crash',
  'process-pause',
]);

/** Whether one of two at one time may be why the other came about: it is known to bring that about, at its nodes, and is no later. */
export function isReasonOf(catalogue: Catalogue, cause: Hypothesis, effect: Hypothesis): boolean {
  if (WITHOUT_REASON.has(cause.pattern) || cause.unspecific) return false;
  const follows =
    bringsAbout(catalogue, cause.pattern, effect.pattern) ||
    (effect.pattern === 'network-partition' && SHUTS_OUT.has(cause.pattern));
  return (
    (effect.unspecific === true || (follows && WITHOUT_REASON.has(effect.pattern))) &&
    cause.startMs <= effect.startMs + CLEARLY_MS &&
    (SYMPTOMS.has(effect.pattern) ? effect.nodes : effect.culprits).some((node) => cause.nodes.includes(node))
  );
}
