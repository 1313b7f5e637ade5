import type { PatternFault } from './pattern-schema.ts';

/** A pattern's experiment as a short paragraph. */
export function describeFault({ inject, scenario, assert }: PatternFault): string {
  const faults = inject.map(({ action, what }) => `${action} ${what}`).join('; and ');
  const actions = [...new Set(inject.map(({ action }) => action))];
  const harmful = actions.find((action) => action === 'cut' || action === 'kill');
  const caution =
    harmful === undefined
      ? ''
      : ` Since ${harmful} can harm data, a search tries it only with the actions ${actions.join(',')}.`;
  return `Inject: ${faults}. Scenario: ${scenario}. Assert: ${assert}.${caution}`;
}
