/** Masks the words that give a service too many span names, such as the name of an article in `GET /shop/teapot`. */

import { memoize } from '#common/collections';
import { sumBy } from '#common/counting';
import { standsOut, variablePositions } from '#common/variable-positions';
import { VARIABLE } from '#telemetry/requests/mask-targets';
import { type Span, UNKNOWN_SERVICE } from '#telemetry/spans/span';

/** More names than this in one service hold ids. */
export const MAX_NAMES = 500;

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
 * By service, what to call the names that have variable words. Such a name stays if it has many of the spans, or of the
 * failures, of those like it.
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
  return new Map(
    crowded.map(([service, names]) => [service, new Map(familiesOf(names.values()).flatMap(maskFamily))]),
  );
}

/** The names that differ only in their words. */
function familiesOf(names: Iterable<Named>): Named[][] {
  return [...Map.groupBy(names, ({ parts }) => parts.filter((_, i) => i % 2 === 1).join('*')).values()];
}

function maskFamily(family: readonly Named[]): [name: string, masked: string][] {
  const positions = variablePositions(family.map(({ parts }) => parts));
  const mask = ({ parts }: Named): string =>
    parts.map((part, i) => (positions.includes(i) ? '*' : part)).join('');
  return [...Map.groupBy(family, mask)].flatMap(([masked, alike]) => {
    const spans = sumBy(alike, (named) => named.spans);
    const failures = sumBy(alike, (named) => named.failures);
    return alike
      .filter(
        (named) => alike.length > 1 && !standsOut(named.spans, spans) && !standsOut(named.failures, failures),
      )
      .map(({ parts }): [string, string] => [parts.join(''), masked]);
  });
}
