/**
 * Relates failure patterns to each other and to the errors of a log excerpt, so that an effect, or a pattern
 * that explains too little, is not presented as a clear match. A signal is what a log phrase states. A
 * typical effect is one that nearly any problem has.
 */

import { type Catalog, findPattern } from '#catalog/patterns/catalog';
import { EFFECT_SIGNALS } from '#catalog/signals/effects';
import type { PatternEvidence } from './evidence.ts';
import type { LoggedError } from './read-log.ts';

/**
 * The `supported` patterns that cause this one, if it is an effect. The list is empty for a typical effect whose
 * cause the input does not show. Of two patterns that can cause each other, neither counts as the effect.
 */
export function findCauses(
  catalog: Catalog,
  pattern: string,
  evidence: readonly PatternEvidence[],
  supported: readonly string[],
): string[] | undefined {
  if (evidence.some(({ identifies }) => identifies === 'finding')) return undefined;
  const leadsTo = (from: string, to: string) => findPattern(catalog, from)?.causes.some((id) => id === to);
  const causes = supported.filter((other) => leadsTo(other, pattern) && !leadsTo(pattern, other));
  const hasOnlyEffects = evidence.length > 0 && evidence.every(({ signal }) => EFFECT_SIGNALS.has(signal));
  return causes.length > 0 || hasOnlyEffects || findPattern(catalog, pattern)?.typical_effect
    ? causes
    : undefined;
}

/** Real logs have unrelated errors, so a pattern may leave one kind in this many unexplained. */
const ERRORS_PER_UNRELATED = 4;

/**
 * The errors that a pattern does not explain; none if they are few enough to be unrelated. It explains its own
 * signals, those of the patterns that it causes, and typical effects.
 */
export function findUnexplained(
  catalog: Catalog,
  pattern: string,
  errors: readonly LoggedError[],
): LoggedError[] {
  const explained = new Set(EFFECT_SIGNALS);
  for (const id of [pattern, ...(findPattern(catalog, pattern)?.causes ?? [])])
    for (const { signal } of findPattern(catalog, id)?.signals ?? []) explained.add(signal);
  const left = errors.filter(({ signals }) => !signals.some((signal) => explained.has(signal)));
  return left.length * ERRORS_PER_UNRELATED > errors.length ? left : [];
}
