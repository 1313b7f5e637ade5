/** Masks the words that give a service too many span names, such as the name of an article in `GET /shop/teapot`. */

import { memoize } from '#common/collections';
import { sumBy } from '#common/counting';
import { standsOut, variablePositions } from '#common/variable-positions';
import { VARIABLE } from '#telemetry/requests/mask-targets';
import { type Span, UNKNOWN_SERVICE } from '#telemetry/spans/span';

/** More names than this in one service hold ids. */
export const MAX_NAMES = 500;
/** So many of the names with this many spans stay, which leaves room for the masked ones. */
const FREQUENT = { names: 400, spans: 10 };

/** The words of a name are at the even positions, and what parts them at the odd ones. */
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
 * By service, what to call the names that have variable words. Such a name stays if it is frequent, or has many of the
 * failures of those like it.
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
