/**
 * Masks the words that give a service too many span names, such as the product in `GET /shop/teapot`. The input is all
 * spans. `operations.ts` uses the masked names, so that each operation has enough requests to be tested.
 */

import { memoize } from '#common/collections';
import { sumBy } from '#common/counting';
import { standsOut, variablePositions } from '#common/variable-positions';
import { VARIABLE } from '#telemetry/requests/mask-targets';
import { type Span, UNKNOWN_SERVICE } from '#telemetry/spans/span';

/** A service with more span names than this limit is taken to have variable words in them. */
export const MAX_NAMES = 500;
/** The 400 most frequent names with at least 10 spans stay unmasked, which leaves 100 of `MAX_NAMES` for the rest. */
const FREQUENT = { names: 400, spans: 10 };

/** Splits a name into words at the even positions and separators at the odd positions. */
const BETWEEN_WORDS = /([^\p{L}\d_.*-]+)/u;

interface Named {
  readonly parts: string[];
  spans: number;
  failures: number;
}

export function withoutIds(name: string): string {
  return name.includes('/') ? name.replace(VARIABLE, '*') : name;
}

/**
 * For each service with too many names, a map from a name to its masked form. A name is not masked if it is frequent,
 * or if it has many of the failures among the names with the same masked form.
 */
export function maskedNames(spans: Iterable<Span>): Map<string, Map<string, string>> {
  const byService = new Map<string, Map<string, Named>>();
  const nameOf = memoize(withoutIds);
  for (const { service, operation, error } of spans) {
    const names = byService.getOrInsertComputed(service || UNKNOWN_SERVICE, () => new Map());
    const named = names.getOrInsertComputed(nameOf(operation), (name) => ({
      parts: name.split(BETWEEN_WORDS),
      spans: 0,
      failures: 0,
    }));
    named.spans++;
    if (error) named.failures++;
  }
  const crowded = byService.entries().filter(([, names]) => names.size > MAX_NAMES);
  return new Map(crowded.map(([service, names]) => [service, maskService([...names.values()])]));
}

function maskService(names: readonly Named[]): Map<string, string> {
  const frequent = new Set(
    names
      .filter(({ spans }) => spans >= FREQUENT.spans)
      .sort((a, b) => b.spans - a.spans)
      .slice(0, FREQUENT.names),
  );
  // The names that differ only in their words.
  const families = Map.groupBy(names, ({ parts }) => parts.filter((_, i) => i % 2 === 1).join('*'));
  return new Map(families.values().flatMap((family) => maskFamily(family, frequent)));
}

function maskFamily(
  family: readonly Named[],
  frequent: ReadonlySet<Named>,
): [name: string, masked: string][] {
  const positions = variablePositions(family.map(({ parts }) => parts));
  const mask = ({ parts }: Named): string =>
    parts.map((part, i) => (positions.includes(i) ? '*' : part)).join('');
  return [...Map.groupBy(family, mask)].flatMap(([masked, alike]) => {
    const failing = alike.filter((named) => named.failures > 0);
    const failures = sumBy(failing, (named) => named.failures);
    return alike
      .filter(
        (named) =>
          alike.length > 1 && !frequent.has(named) && !standsOut(named.failures, failures, failing.length),
      )
      .map(({ parts }): [string, string] => [parts.join(''), masked]);
  });
}
