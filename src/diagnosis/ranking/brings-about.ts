import type { Catalogue } from '../../patterns/catalogue.ts';

/** What is seen at a node explains more of the same node alone, and only what it brings about directly. */
export const SYMPTOMS = new Set([
  'latency-spike',
  'throughput-collapse',
  'replication-lag',
  'message-duplication',
  'message-loss',
  'message-delay',
]);
/** Only what befalls a node damages its data, and seldom. */
export const DAMAGE = 'data-corruption';
/** They are explained only by what is known to bring them about directly: no election fills a disk. */
const OF_STORAGE = new Set(['disk-full', 'disk-failure', DAMAGE]);

/** Whether the catalogue says that a pattern brings about another, directly or through one between. */
export function bringsAbout(catalogue: Catalogue, cause: string, effect: string): boolean {
  const direct = catalogue.patterns.get(cause)?.causes ?? [];
  if (direct.includes(effect)) return true;
  if (SYMPTOMS.has(cause) || OF_STORAGE.has(effect)) return false;
  if (catalogue.patterns.get(effect)?.causes.includes(cause)) return false;
  const likely = direct.filter((between) => between !== DAMAGE);
  return (
    cause !== effect && likely.some((between) => catalogue.patterns.get(between)?.causes.includes(effect))
  );
}
