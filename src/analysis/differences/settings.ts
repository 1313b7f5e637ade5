/**
 * Compares the `key=value` pairs of lines that a process logs once, such as its settings. These lines are too
 * rare for the significance test. The parties that are compared are replicas, or the two sides (the bad and
 * the good input). An item is one line, and a kind is all lines of one type.
 */

import { loadCatalog } from '#catalog/patterns/load-catalog';
import { distinct, maxBy, tally } from '#common/collections';
import { once } from '#common/once';
import { isIdName, roleOfField } from '#formats/logs/fields/names';
import { compactText } from '#telemetry/table/record-body';
import type { Example, ItemKind } from './evidence/evidence.ts';
import { isIncidentalName, withoutIncidentals } from './evidence/fields.ts';
import { type LineStore, rowOf } from './evidence/line-store.ts';

/** A setting in which one party differs from all others. */
export interface OddSetting {
  readonly key: string;
  /** The value of the party that differs, as its line has it, masked. */
  readonly odd: Written;
  readonly others: readonly Written[];
}

interface Written {
  readonly party: string;
  readonly value: string;
  readonly example: Example;
}

/**
 * A line of settings may occur this often for each node, since a process that restarts logs its settings
 * again.
 */
export const MAX_PER_NODE = 3;
/** At most this many rare records are read, the earliest of each file first. */
const MAX_RECORDS = 3_000;
const MAX_LINE_CHARS = 4_000;
/** The first lines of a file, up to this number, count as settings however they are worded. */
const FIRST_LINES = 3;
const settingsWording = once(
  () => new RegExp(`^.{0,60}?\\b(?:${loadCatalog().words.settings.join('|')})`, 'i'),
);
const PAIR = /([A-Za-z][\w.-]{0,60})(?:=| = |: (?!\S{0,60}[=:]))("[^"]{0,300}"|[^\s,;]{1,300})/g;
/** Matches a key whose value identifies a process or its place, and so differs among healthy replicas. */
const IDENTITY =
  /(?:^|[._-])(?:id|name|host|hostname|node|member|instance|pod|addr|address|ip|listen|bind|dir|path|file|role|rank|index)$/i;

/**
 * Finds the settings in which exactly one party differs. Of two parties either may be the odd one; of more,
 * all others must agree.
 * @param partyOf who is compared: a replica or a side
 */
export function compareSettings(
  store: LineStore,
  kinds: readonly ItemKind[],
  partyOf: (item: number) => string,
): OddSetting[] {
  const isRare = ({ items, isProblem, store: kindStore }: ItemKind): boolean =>
    kindStore === store &&
    !isProblem &&
    items.length <= MAX_RECORDS &&
    [...Map.groupBy(items, (item) => `${item & 1} ${store.nodeOf(item)}`).values()].every(
      ({ length }) => length <= MAX_PER_NODE,
    );
  // Other rare lines report a state, such as a term, which differs among healthy replicas.
  const listsSettings = (item: number): boolean =>
    store.lineOf(item) <= FIRST_LINES ||
    settingsWording().test(store.sideOf(item).table.formOf(rowOf(item)).message);
  const examples = kinds
    .filter((kind) => kind.name === '' && isRare(kind))
    .flatMap((kind) => kind.items.filter(listsSettings).map((item): Example => [kind, item]))
    .sort(([, a], [, b]) => store.lineOf(a) - store.lineOf(b))
    .slice(0, MAX_RECORDS)
    .sort(([, a], [, b]) => a - b);
  const nodes = new Set(store.sides.flatMap((side) => side.nodes));
  const pairs = examples.flatMap((example) => {
    const [{ owner }, item] = example;
    const text = compactText(store.sideOf(item).access.reader.event(rowOf(item)), MAX_LINE_CHARS);

    const words = text.replace(PAIR, '$1').split(' ');
    const line = [owner, ...words.filter((word) => !/\d/.test(word))].join(' ');
    return Array.from(text.matchAll(PAIR), ([, key = '', value = '']) => ({
      id: `${line}\n${key}`,
      key,
      value,
      party: partyOf(item),
      plain: withoutIncidentals(value.replace(/[\w-]+/g, (word) => (nodes.has(word) ? '*' : word))).replace(
        ADDRESS,
        '*',
      ),
      example,
    }));
  });
  const found = [...Map.groupBy(pairs, ({ id }) => id).values()].flatMap((sameId): OddSetting | [] => {
    const { key = '' } = sameId[0] ?? {};
    const parties = [...Map.groupBy(sameId, ({ party }) => party).values()];
    // A value that changes within a party is no setting.
    if (!isSettingName(key) || parties.some((same) => distinct(same.map(({ plain }) => plain)).length > 1))
      return [];
    const camps = [
      ...Map.groupBy(
        parties.flatMap((same) => same[0] ?? []),
        ({ plain }) => plain,
      ).values(),
    ];
    const others = maxBy(camps.toReversed(), ({ length }) => length) ?? [];
    const [odd, ...further] = camps.filter((camp) => camp !== others).flat();
    return odd === undefined || further.length > 0 ? [] : { key, odd, others };
  });
  // A differing number is a setting only if its line has other pairs, and no other number that differs.
  // Otherwise it is probably a measurement.
  const differing = tally(found.flatMap(({ odd }) => (isNumber(odd) ? odd.example[1] : [])));
  const written = tally(pairs.map(({ example }) => example[1]));
  return found.filter(
    ({ odd }) =>
      !isNumber(odd) || (differing.get(odd.example[1]) === 1 && (written.get(odd.example[1]) ?? 0) > 1),
  );
}

function isNumber({ value }: Written): boolean {
  return /^-?[\d.]{1,30}[a-z%]{0,3}$/i.test(value);
}

const ADDRESS = /\b\d{1,3}(?:\.\d{1,3}){3}\b/g;

/** Not a measured time, a position, an id or an identity. */
function isSettingName(key: string): boolean {
  const { kind } = roleOfField(key);
  return (
    kind !== 'duration' &&
    kind !== 'position' &&
    !isIncidentalName(key) &&
    !isIdName(key) &&
    !IDENTITY.test(key)
  );
}
