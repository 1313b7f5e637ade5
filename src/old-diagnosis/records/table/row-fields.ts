/** The values that the table holds of a record, as read from the parsed record. */

import { loadCatalog } from '../../../catalog/patterns/load-catalog.ts';
import { once } from '../../../common/once.ts';
import type { Quantity } from '../../../common/quantity.ts';
import type { LogEvent } from '../../../logs/event.ts';
import { eventAttributes, type Field, flattenFields } from '../../../logs/fields/attributes.ts';
import { isIdName, isTopologyName, roleOfField } from '../../../logs/fields/names.ts';
import { isVersionName } from '../../../requests/attributes.ts';
import { copyRecord, keptValues } from '../statements/kept-record.ts';
import { type Amount, amountIn, isNumeric, type Statement, statementOf } from '../statements/statement.ts';
import { Vocabulary } from '../statements/vocabulary.ts';

interface FieldSpec {
  /**
   * `serial` follows an `id`, and is the number at its end. A `measure` may be a version or progress. `release` is the
   * writer's version.
   */
  readonly role: 'value' | 'id' | 'serial' | 'writer' | 'measure' | 'release';
  readonly name: string;
  /** The last part of the name of a nested field. */
  readonly key?: string | undefined;
  /** Durations are in milliseconds and sizes in bytes. A word is held as its hash. */
  readonly unit: Quantity['unit'] | 'word';
  /** For an id: its prefix, its length if it is random, or its name if it is a number. */
  readonly idForm?: string;
}

export interface RowFields {
  readonly fields: readonly FieldSpec[];
  readonly values: readonly (number | string)[];
  readonly events: Statement['events'];
  /** The values that may name a stage of the work, such as a queue. */
  readonly parts: ReadonlyMap<string, string>;
}

export const workVocabulary = once(() => {
  // Any listed word counts as an event or a name here, so the lists that only `src/diagnosis` uses are left out.
  const { events, names, qualifiers } = loadCatalog().coordination;
  return new Vocabulary({
    events: { ...events, effect: [] },
    names: { ...names, deliverable: [], record: [], context: [] },
    qualifiers: { ...qualifiers, latter: [] },
  });
});

export function readFields(event: LogEvent): RowFields {
  const vocabulary = workVocabulary();
  const record = copyRecord(event, '');
  const [fields, values]: [FieldSpec[], (number | string)[]] = [[], []];
  const add = (field: FieldSpec, value: number | string): unknown => fields.push(field) + values.push(value);

  const named = keptValues(record, eventAttributes(record.event));
  named.sort((a, b) => Number(a.field !== undefined) - Number(b.field !== undefined));
  for (const { name, value, field } of new Map(named.map((one) => [one.name, one])).values()) {
    const role = roleOfField(name);
    const spec = { role: 'value', name, key: field?.key } as const;
    if (typeof value === 'string') add({ ...spec, unit: 'word' }, value);
    else if (value.unit === '' && role.kind === 'duration')
      add({ ...spec, unit: 'ms' }, value.value * role.factorMs);
    else add({ ...spec, unit: value.unit }, value.value);
  }

  const statement = statementOf(record, vocabulary);
  const parts = new Map<string, string>();
  let [worker, hasIds]: [string | undefined, boolean] = [undefined, false];
  for (const [name, value] of statement.values) {
    if (vocabulary.means(name, 'part') && !/\d/.test(value)) parts.set(name, value);
    if (vocabulary.means(name, 'worker') && event.fields?.[name] && !vocabulary.means(name, 'unrelated'))
      worker ??= value;
    const amount = amountIn(value);
    if (amount && mayMeasure(name, amount, statement, vocabulary))
      add({ role: 'measure', name, unit: '' }, amount.value);
    const idForm = idFormOf(name, value, vocabulary);
    if (idForm === undefined) continue;
    hasIds = true;
    add({ role: 'id', name, unit: 'word', idForm }, value);
    add({ role: 'serial', name, unit: '' }, value);
  }
  const writer = worker ?? event.component;
  if (hasIds && writer !== undefined) add({ role: 'writer', name: '', unit: 'word' }, writer);

  const release = releaseOf(event);
  if (release !== undefined && event.raw.includes(release))
    add({ role: 'release', name: '', unit: 'word' }, release);
  return { fields, values, events: statement.events, parts };
}

/** The version of the program that wrote a record. */
export function releaseOf({ fields, envelope }: LogEvent): string | undefined {
  const find = (members: LogEvent['fields']): Field | undefined =>
    flattenFields(members).find(({ name }) =>
      isVersionName(name.startsWith('resource.') ? name.slice('resource.'.length) : name),
    );
  const value = (find(envelope) ?? find(fields))?.value;
  return typeof value === 'string' || typeof value === 'number' ? String(value) : undefined;
}

function mayMeasure(
  name: string,
  { isPercent, total }: Amount,
  { words }: Statement,
  vocabulary: Vocabulary,
): boolean {
  return (
    isPercent ||
    total !== '' ||
    vocabulary.means(name, 'version', 'position', 'progress', 'percent') ||
    words.includes('progress')
  );
}

const MAX_ID_CHARS = 64;
const RANDOM_ID = /^[\da-f][\da-f-]{6,62}[\da-f]$|^[\dA-Z]{20,32}$/i;
/** `TKT-7`, `job_17`, `req-9f3c1a`. */
const PREFIXED_ID = /^([a-z]{1,24}(?:[-_:][a-z]{1,24}){0,3}[-_]|[a-z]{1,24}(?=\d{1,20}$))[\da-z_-]{1,48}$/i;

/** The form of an id: its prefix, its length if it is random, or its name if it is a number. Undefined for a non-id. */
function idFormOf(name: string, value: string, vocabulary: Vocabulary): string | undefined {
  if (value.length > MAX_ID_CHARS || !/\d/.test(value) || vocabulary.means(name, 'worker')) return undefined;
  if (/^\d+$/.test(value)) {
    const isId = (vocabulary.means(name, 'id', 'task') || isIdName(name)) && !isTopologyName(name);
    if (!isId || vocabulary.means(name, 'attempt', 'position')) return undefined;
    return `#${vocabulary.wordsOf(name).findLast((word) => word !== 'id') ?? 'id'}`;
  }
  if (isNumeric(value)) return undefined;
  return RANDOM_ID.test(value) ? `?${value.length}` : PREFIXED_ID.exec(value)?.[1];
}
