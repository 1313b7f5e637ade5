/** What the patterns of the serial orders leave open, and whether that is too much for a verdict. */

import { distinct } from '#common/collections';
import { generalPath, type Path, type Value } from './outcome.ts';
import { isCounter, type Pattern, partsOf, patternOf } from './pattern.ts';

/** The fields that a database or a library numbers, whatever the set-up does. */
const NUMBERED = /(?:id|seq|sequence|serial|rev|revision|offset|position|number|cursor|key|xmin)s?$/i;

/** Why equal runs are no oracle. */
export interface Doubt {
  readonly cause: 'shape' | 'growth' | 'all masked';
  readonly path: Path;
}

/** A duration may be equal in all runs of one order by chance, so a number or a boolean that varies in any is masked in all. */
export function patternsOf(groups: readonly (readonly Value[])[]): Pattern[] {
  const strict = groups.map((samples) => patternOf(samples, new Set()));
  const loose = strict.flatMap((pattern) =>
    [...partsOf(pattern)].flatMap(([part, path]) =>
      part.form === 'slot' && part.samples.every((one) => typeof one === 'number' || typeof one === 'boolean')
        ? generalPath(path)
        : [],
    ),
  );
  return loose.length === 0 ? strict : groups.map((samples) => patternOf(samples, new Set(loose)));
}

/** `observed.*.id`, `the order of observed` */
export function maskedIn(patterns: readonly Pattern[]): string[] {
  const parts = patterns.flatMap((pattern) => [...partsOf(pattern)]);
  return distinct(
    parts.flatMap(([part, path]) => {
      if (part.form === 'slot' || part.form === 'unstable') return generalPath(path);
      return part.form === 'items' && part.stable ? `the order of ${generalPath(path)}` : [];
    }),
  );
}

export function unstableIn(patterns: readonly Pattern[]): Doubt[] {
  const parts = patterns.flatMap((pattern) => [...partsOf(pattern)]);
  return parts.flatMap(([{ form }, path]) => (form === 'unstable' ? { cause: 'shape' as const, path } : []));
}

/** A count that each run raises by the same amount was not reset, and masking it would hide a lost update. @param patterns of two orders that have taken turns twice */
export function growingIn(patterns: readonly Pattern[]): Doubt[] {
  const [first = [], second = []] = patterns.map((pattern) =>
    [...partsOf(pattern)].flatMap(([part, path]) => {
      const field = String(path.findLast((key) => typeof key === 'string'));
      if (part.form !== 'slot' || path[0] !== 'observed' || NUMBERED.test(field) || !isCounter(part.samples))
        return [];
      return { path, growth: `${path.join('.')} ${Number(part.samples[1]) - Number(part.samples[0])}` };
    }),
  );
  const others = new Set(second.map(({ growth }) => growth));
  return first.flatMap(({ path, growth }) => (others.has(growth) ? { cause: 'growth' as const, path } : []));
}

/** Whether any state would fit. The length of a list counts, and so does an id that a result has too. */
export function isFullyMasked(pattern: Pattern): boolean {
  const parts = [...partsOf(pattern)];
  const ids = new Set(
    parts.flatMap(([part, [root]]) => (root === 'results' && part.form === 'slot' ? part.samples : [])),
  );
  const observed = parts.flatMap(([part, [root]]) => (root === 'observed' ? part : []));
  const tells = (part: Pattern): boolean =>
    part.form === 'fixed' ||
    part.form === 'items' ||
    (part.form === 'slot' && part.isId && ids.has(part.samples[0]));
  return observed.some(({ form }) => form === 'slot') && !observed.some(tells);
}
