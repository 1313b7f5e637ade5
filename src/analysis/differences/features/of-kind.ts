/**
 * The features of one kind of item (a type of line, span or metric): its presence and count, and the values,
 * sizes and repeats of its fields. A feature is measured in each unit (a run, a stretch of time or a
 * request), and a probe measures several features in one pass. A label is a field's value as text, such as
 * `cache=miss`.
 */

import { distinct } from '#common/collections';
import { sortedCopy } from '#common/statistics/quantile';
import type { Example, ItemField, ItemKind } from '../evidence/evidence.ts';
import { isVersionName, withoutIncidentals } from '../evidence/fields.ts';
import type { Feature, FeatureValue, Probe } from './feature.ts';
import { actorOf, nounOf, presenceOf, subjectOf } from './wording.ts';

/** What the units are. A stretch of time has no first or last item that means anything. */
export type Scale = 'run' | 'time' | 'request';

/** A share is only measured in a unit with at least this many items that have the field. */
const MIN_FOR_SHARE = 10;

export function probesOfKind(kind: ItemKind, fields: readonly ItemField[], scale: Scale): Probe[] {
  // A running number only counts lines, so it is skipped, except among requests, where it tells when in the
  // log they were.
  const hasValues = (field: ItemField): boolean => scale === 'request' || !field.isRunning?.();
  return [
    kind.store.noun !== 'metric' && countProbe(kind),
    ...fields.flatMap((field) => [
      // The fields that a request's line has mostly restate how it ended.
      field.labels.size > 1 &&
        !(field.isKey && scale === 'request') &&
        hasValues(field) &&
        labelProbe(kind, field, scale),
      field.amount !== undefined && hasValues(field) && sizeProbe(kind, field, scale),
      field.isId && scale === 'run' && repeatProbe(kind, field),
      field.isNumber &&
        !field.amount?.unit &&
        kind.store.noun === 'line' &&
        scale === 'run' &&
        fallProbe(kind, field),
    ]),
  ].filter((probe) => probe !== false);
}

/** Pairs each of the items that is defined with its kind. */
export function examples(kind: ItemKind, ...items: (number | undefined)[]): Example[] {
  return items.flatMap((item): Example[] => (item === undefined ? [] : [[kind, item]]));
}

function countProbe(kind: ItemKind): Probe {
  const number: Feature = { type: 'count', kinds: [kind], what: subjectOf(kind, 'the number of') };
  return {
    features: [
      { type: 'presence', kinds: [kind], what: presenceOf(kind), opposite: presenceOf(kind, false) },
      ...(kind.store.noun === 'test' ? [] : [number]),
    ],
    read(unit) {
      const items = unit.itemsOf(kind);
      const count = items.length;
      return [
        { value: Number(count > 0), shown: examples(kind, items[0]), count },
        { value: count, shown: [], count },
      ];
    },
  };
}

/** For each label: whether an item has it, whether the last one does, and the share of those that do. */
function labelProbe(kind: ItemKind, field: ItemField, scale: Scale): Probe {
  // Within one run, a port or an id does tell requests apart.
  const isExact = scale === 'request' || isVersionName(field.name);
  const plain = (label: string): string => (isExact ? label : withoutIncidentals(label));
  const labels = distinct([...field.labels.values()].flat().map(plain));
  const positions = new Map(
    Array.from(field.labels, ([value, valueLabel]) => [
      value,
      distinct(valueLabel.map((label) => labels.indexOf(plain(label)))),
    ]),
  );
  const features = labels.flatMap((label): Feature[] => {
    const common = { kinds: [kind], focus: label };
    const shown = field.phrase ?? (label.includes('=') ? label : `"${label}"`);
    return [
      {
        ...common,
        type: 'value',
        what: `${actorOf(kind)} ${nounOf(kind)} with ${shown}`,
        opposite: `${subjectOf(kind, 'no', false)} has ${shown}`,
      },
      { ...common, type: 'order', what: `${subjectOf(kind, 'the last', false)} has ${shown}` },
      { ...common, type: 'share', what: `the share of ${shown} in ${subjectOf(kind)}` },
    ];
  });
  return {
    features,
    read(unit) {
      const items = unit.itemsOf(kind);
      const [counts, firsts] = [labels.map(() => 0), labels.map((): number | undefined => undefined)];
      let of = 0;
      for (const item of items) {
        const position = positions.get(field.read(item));
        if (position === undefined) continue;
        of++;
        for (const i of position) {
          counts[i] = (counts[i] ?? 0) + 1;
          firsts[i] ??= item;
        }
      }
      const last = items.at(-1) ?? 0;
      const ofLast = of > 1 && scale === 'run' ? positions.get(field.read(last)) : undefined;
      const readings: (FeatureValue | undefined)[] = [];
      for (const [i, count] of counts.entries()) {
        const shown = examples(kind, firsts[i] ?? items[0]);
        readings.push(
          of > 0 ? { value: Number(count > 0), shown, count, of } : undefined,
          ofLast && { value: Number(ofLast.includes(i)), shown: examples(kind, last) },
          of >= MIN_FOR_SHARE ? { value: count / of, shown, count, of } : undefined,
        );
      }
      return readings;
    },
  };
}

/** The median and the extremes of an amount, and in a run the lowest and the highest with which its files end. */
function sizeProbe(kind: ItemKind, field: ItemField, scale: Scale): Probe {
  const { name, amount, read } = field;
  const quantity = kind.store.noun === 'metric' ? `${name} of` : `${name ? `"${name}"` : 'number'} in`;
  const hasEnd = scale === 'run' && kind.store.noun === 'line';
  // In a long period the extremes are chance.
  const ranks =
    scale === 'time'
      ? { median: 0.5, '95th percentile of the': 0.95 }
      : { median: 0.5, highest: 1, lowest: 0 };
  const picks = [...Object.keys(ranks), ...(hasEnd ? ['lowest final', 'highest final'] : [])];
  return {
    features: picks.map((pick) => ({
      type: 'size',
      kinds: [kind],
      what: `the ${pick} ${quantity} ${subjectOf(kind)}`,
      focus: name,
      unit: amount?.unit,
    })),
    read(unit) {
      const items = unit.itemsOf(kind).filter((item) => !Number.isNaN(read(item)));
      if (items.length === 0) return [];
      const values = items.map(read);
      const sorted = sortedCopy(values);
      const overall = Object.values(ranks).map(
        (rank) =>
          items[values.indexOf(sorted[Math.min(sorted.length - 1, Math.floor(rank * sorted.length))] ?? 0)],
      );
      const lasts = new Map<unknown, number>();
      if (hasEnd) for (const item of items) lasts.set(kind.store.fileOf(item), item);
      const finals = [...lasts.values()].sort((a, b) => read(a) - read(b));
      return [...overall, ...(hasEnd ? [finals[0], finals.at(-1)] : [])].map((item) =>
        item === undefined ? undefined : { value: read(item), shown: examples(kind, item) },
      );
    },
  };
}

function repeatProbe(kind: ItemKind, { name, read }: ItemField): Probe {
  const what = `${actorOf(kind)} ${nounOf(kind, 'two', true)} with the same ${name ? `"${name}"` : 'id'}`;
  return {
    features: [{ type: 'repeat', kinds: [kind], what, focus: name }],
    read(unit) {
      const items = unit.itemsOf(kind);
      if (items.length === 0) return [];
      const sorted = sortedCopy(items.map(read));
      const repeated = sorted.find((value, i) => value === sorted[i + 1]);
      const [first, second] = repeated === undefined ? [] : items.filter((item) => read(item) === repeated);
      return [{ value: Number(second !== undefined), shown: examples(kind, first, second) }];
    },
  };
}

/** Whether a number is ever less than in the previous line of its file, as a sequence number is after a reordering. */
function fallProbe(kind: ItemKind, { name, read }: ItemField): Probe {
  const what = `${name ? `"${name}"` : 'a number'} goes back in ${subjectOf(kind)}`;
  return {
    features: [{ type: 'order', kinds: [kind], what, focus: name }],
    read(unit) {
      const items = unit.itemsOf(kind);
      const previous = new Map<unknown, number>();
      for (const item of items) {
        const earlier = previous.get(kind.store.fileOf(item));
        if (earlier !== undefined && read(item) < read(earlier))
          return [{ value: 1, shown: examples(kind, earlier, item) }];
        previous.set(kind.store.fileOf(item), item);
      }
      return items.length > 1 ? [{ value: 0, shown: [] }] : [];
    },
  };
}
