/**
 * Reports which parts of an outcome are masked, and whether so much is masked that a race cannot pass. A race first
 * runs its two operations one after the other, several times. A pattern (`pattern.ts`) describes what the outcomes of
 * those serial runs have in common. A value that varies between them, such as a time, is a slot: it is masked, which
 * means that other values of its type are accepted.
 */

import { distinct } from '#common/collections';
import { generalPath, type Path, type Value } from './outcome.ts';
import { isCounter, type Pattern, partsOf, patternOf } from './pattern.ts';

/**
 * The names of fields that a database or a library numbers. They may grow from run to run even if the setup resets
 * all data.
 */
const NUMBERED = /(?:id|seq|sequence|serial|rev|revision|offset|position|number|cursor|key|xmin)s?$/i;

/**
 * Why the serial runs cannot be used to judge a path: its shape varies, its value grows with each run, or all of the
 * state is masked.
 */
export interface Doubt {
  readonly cause: 'shape' | 'growth' | 'all masked';
  readonly path: Path;
}

/**
 * A pattern for each group of outcomes. A duration may be equal in all runs of one group by chance, so a number or a
 * boolean that varies in any group is masked in all groups.
 */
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

/** Names the masked parts for the report, such as `observed.*.id` or `the order of observed`. */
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

/**
 * Finds the counts that each run raises by the same amount. The setup did not reset such a count, and masking it
 * would hide a lost update.
 * @param patterns those of the two serial orders, which have run alternately, twice each
 */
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

/**
 * Whether the observed state is masked so completely that any state would fit. A fixed value, the length of a list,
 * or an id that also occurs in a result is enough to tell states apart.
 */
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
