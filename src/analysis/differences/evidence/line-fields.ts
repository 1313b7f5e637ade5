/**
 * Finds the fields of a kind of line, which are whatever varies among its lines: variable words, the keys and
 * fixed words that only some lines have, and the writer.
 *
 * An item is one line. A slot is a variable part of a line, such as `17` in `job 17 failed`. A form is all
 * lines that differ only in their slots, and a kind holds one or more similar forms. A label is a field's
 * value as text.
 */

import { distinct, memoize, tally } from '#common/collections';
import { highestFirst } from '#common/counting';
import { quoteLine } from '#common/safety/quote-line';
import { roleOf } from '#telemetry/requests/attributes';
import { formKeys } from '#telemetry/table/form-keys';
import { type NamedSlot, namedSlots } from '#telemetry/table/named-slots';
import { compactText } from '#telemetry/table/record-body';
import { hasWordSlots } from '#telemetry/table/table';
import type { ItemField } from './evidence.ts';
import { describeField, isIncidentalName } from './fields.ts';
import { formOfItem, type LineStore, rowOf } from './line-store.ts';
import { slotKey } from './running-numbers.ts';
import { variableWordField } from './variable-word-field.ts';

/** One record is read for each of this many forms, the most frequent first. Rarer forms are only counted. */
const MAX_FORMS = 300;
/**
 * The most varying words or keys that are compared, the most frequent first. More than this are usually
 * names.
 */
const MAX_WORDS = 60;
const MAX_VALUE_CHARS = 80;
const MAX_BODY_CHARS = 2_000;

/** A form of a kind on one side, and its first item. */
type Model = readonly [form: number, item: number];

export function lineFields(
  store: LineStore,
  items: readonly number[],
  isRequest: boolean,
  runningSlots: () => ReadonlySet<string>,
): ItemField[] {
  const formOf = (item: number): number => formOfItem(store, item);
  const seen = new Map<number, { item: number; count: number }>();
  for (const item of items) {
    const known = seen.get(formOf(item));
    if (known === undefined) seen.set(formOf(item), { item, count: 1 });
    else known.count++;
  }
  const models = [...seen]
    .sort(([, a], [, b]) => b.count - a.count)
    .slice(0, MAX_FORMS)
    .map(([form, { item }]): Model => [form, item]);
  const hasSlots = seen
    .values()
    .some(({ item }) => hasWordSlots(store.sideOf(item).table.formOf(rowOf(item))));
  const fields = [
    ...(isRequest ? requestFields(store, items) : []),
    ...slotFields(store, items, models, formOf, runningSlots),
    ...keyFields(store, models, formOf),
    hasSlots ? variableWordField(store, items, MAX_WORDS) : wordField(store, models, formOf),
    writerField(store, items),
  ];
  return fields.filter((field) => field !== undefined);
}

/** The status and the duration, which an access log has in columns without a name. */
function requestFields({ sideOf }: LineStore, items: readonly number[]): (ItemField | undefined)[] {
  const statusOf = (item: number): number => sideOf(item).requests.kindOf(rowOf(item))?.status ?? Number.NaN;
  const durationOf = (item: number): number => sideOf(item).requests.durationOf(rowOf(item));
  return [
    describeField(
      { name: 'status', isNumber: true, read: statusOf, labelOf: (item) => `status=${statusOf(item)}` },
      items,
    ),
    describeField({ name: 'duration_ms', isNumber: true, read: durationOf, labelOf: String }, items),
  ];
}

/**
 * One field for each slot. Slots of different forms are the same field if both are the nth slot of the same
 * name in their lines.
 */
function slotFields(
  { sideOf }: LineStore,
  items: readonly number[],
  models: readonly Model[],
  formOf: (item: number) => number,
  runningSlots: () => ReadonlySet<string>,
): (ItemField | undefined)[] {
  const slotsOf = (item: number): NamedSlot[] =>
    sideOf(item)
      .slotsOf(rowOf(item))
      .filter(({ isInBody }) => isInBody);
  const names = distinct(models.flatMap(([, item]) => slotsOf(item).map(({ name }) => name)));
  // A negative JSON number is named by its own key, and a positive one by all keys that lead to it.
  const withPath = (slot: NamedSlot, _: number, siblings: readonly NamedSlot[]): NamedSlot => {
    if (slot.factor > 0) return slot;
    const paths = names.filter(
      (name) => name.endsWith(`.${slot.name}`) && !siblings.some((other) => other.name === name),
    );
    return paths.length === 1 ? { ...slot, name: paths[0] ?? slot.name } : slot;
  };
  const all = models.flatMap(([form, item]) => {
    const slots = slotsOf(item).map(withPath);
    return [...Map.groupBy(slots, ({ name }) => name).values()].flatMap((sameName) =>
      sameName.map((slot, i) => ({ form, slot, key: [slot.name, i, slot.isNumber, slot.unit].join() })),
    );
  });
  return [...Map.groupBy(all, ({ key }) => key).values()].flatMap((sameKey) => {
    const slots = new Map<number, NamedSlot>(sameKey.map(({ form, slot }) => [form, slot]));
    const [{ name, isKeyed, isNumber, unit } = NO_SLOT] = slots.values();
    const read = (item: number): number => {
      const slot = slots.get(formOf(item));
      return slot ? sideOf(item).table.valueAt(rowOf(item), slot.position) * slot.factor : Number.NaN;
    };
    const textOf = (item: number): string => {
      const wanted = slots.get(formOf(item))?.position;
      const all = namedSlots(sideOf(item).access, rowOf(item), true);
      return all.find(({ position }) => position === wanted)?.text ?? '';
    };
    const labelOf = (item: number): string => {
      const value = sideOf(item).access.record(rowOf(item)).quote(name, textOf(item), MAX_VALUE_CHARS);
      return isKeyed ? `${quoteLine(name)}=${value}` : String(value);
    };
    // A version with one dot is scanned as a number, but 1.10 is not 1.1, so its text tells the values apart.
    if (isNumber && roleOf(name) === 'version' && items.some((item) => read(item) % 1 > 0)) {
      let texts = 0;
      const numberOf = memoize((_text: string): number => texts++);
      const readText = memoize((item: number): number =>
        Number.isNaN(read(item)) ? Number.NaN : numberOf(textOf(item)),
      );
      return describeField({ name: quoteLine(name), isNumber: false, read: readText, labelOf }, items);
    }
    const field = describeField({ name: quoteLine(name), isNumber, unit, read, labelOf }, items);
    if (field === undefined || !isNumber) return field;
    const isRunning = (): boolean =>
      sameKey.every(({ form, slot }) => runningSlots().has(slotKey(form, slot.position)));
    if (!sameKey.some(({ slot }) => slot.factor < 0)) return { ...field, isRunning };
    const phrase = `a negative ${name ? `"${field.name}"` : 'number'}`;
    return [field, flagField(field.name, field.name, phrase, (item) => Number(read(item) < 0))];
  });
}

/** @param read 1 for an item that has the label, and 0 for another */
function flagField(name: string, label: string, phrase: string, read: ItemField['read']): ItemField {
  return { name, read, phrase, labels: new Map([[], [label]].entries()), isNumber: false, isId: false };
}

/** The keys that only some forms have, and those whose value in some is null, empty, true or false. */
function keyFields(
  { sideOf }: LineStore,
  models: readonly Model[],
  formOf: (item: number) => number,
): ItemField[] {
  if (models.length < 2) return [];
  const labels = new Map(
    models.map(([form, item]) => {
      const keys = [...formKeys(sideOf(item).access, rowOf(item))];
      return [form, keys.flatMap(([name, value]) => (value ? [`${name}=${value}`, name] : name))];
    }),
  );
  return varyingWords([...labels.values()]).flatMap((label) => {
    const [name = '', value] = label.split('=');
    const read = (item: number): number => Number(labels.get(formOf(item))?.includes(label));
    if (value !== undefined) return flagField(name, label, label, read);
    return isIncidentalName(name)
      ? []
      : { ...flagField(name, name, `the field "${name}"`, read), isKey: true };
  });
}

/** The words that some forms have and others lack, the most frequent first. */
function varyingWords(forms: readonly Iterable<string>[]): string[] {
  return highestFirst(tally(forms.flatMap((formNames) => [...formNames])))
    .flatMap(([word, count]) => (count < forms.length ? word : []))
    .slice(0, MAX_WORDS);
}

const NO_SLOT = { name: '', isKeyed: false, isNumber: false, unit: '' } as const;
const FIXED_WORD = /^[^\d…]{1,80}[^\d…=]$/;
const WORD_BREAK = /[\s,;"'()[\]{}]+/;

/** The words without digits that some forms have and others lack. */
function wordField(
  { sideOf }: LineStore,
  models: readonly Model[],
  formOf: (item: number) => number,
): ItemField | undefined {
  if (models.length < 2) return undefined;
  const words = models.map(([, item]) => {
    const { access, table } = sideOf(item);
    const body = compactText(access.reader.event(rowOf(item)), MAX_BODY_CHARS);
    const { message, slots, members } = table.formOf(rowOf(item));
    // The value of a JSON member varies within a form, with or without a digit in it. Only its message is fixed.
    const inMessage = slots.some(({ member }) => member !== undefined)
      ? new Set(members ? [] : message.split(WORD_BREAK))
      : undefined;
    const isFixed = (word: string): boolean => FIXED_WORD.test(word) && inMessage?.has(word) !== false;
    return new Set(
      // Of `okhttp/3.1`, the name is fixed.
      body
        .split(WORD_BREAK)
        .flatMap((word) => [word, ...word.split('/')])
        .filter(isFixed),
    );
  });
  const varying = new Set(varyingWords(words));
  const labels = new Map(
    models.map(([form], i) => [form, [...(words[i] ?? [])].filter((word) => varying.has(word))]),
  );
  return { name: '', read: formOf, isNumber: false, isId: false, labels };
}

/** The replica that wrote a line. */
function writerField({ sideOf, nodeOf }: LineStore, items: readonly number[]): ItemField | undefined {
  const read = (item: number): number =>
    sideOf(item).nodeIds[sideOf(item).table.stream[rowOf(item)] ?? 0] ?? Number.NaN;
  const labelOf = (item: number): string => `node=${nodeOf(item)}`;
  const field = describeField({ name: 'node', isNumber: false, read, labelOf }, items);
  return field && { ...field, isId: false };
}
