/**
 * Words the experiment with which a user can provoke a known failure (a *pattern* of the catalog) in their own
 * system: the faults to inject, the scenario to run and what to assert.
 */

import type { PatternFault } from './pattern-schema.ts';

/** A pattern's experiment as a short paragraph. */
export function describeFault({ operations, inject, scenario, assert, recipe }: PatternFault): string {
  const faults = inject.map(({ action, what }) => `${action} ${what}`).join('; and ');
  const actions = [...new Set(inject.map(({ action }) => action))];
  const harmful = actions.find((action) => action === 'cut' || action === 'kill');
  const caution =
    harmful === undefined
      ? ''
      : ` Since ${harmful} can harm data, a search tries it only with the actions ${actions.join(',')}.`;
  const example = recipe === undefined ? '' : ` Example: sessions/clusters/${recipe} in the package.`;
  const opening = operations
    ? `First try race() on two operations: ${operations.join(', and ')}. Or inject`
    : 'Inject';
  return `${opening}: ${faults}. Scenario: ${scenario}. Assert: ${assert}.${caution}${example}`;
}
