import type { LogEvent } from '../../../logs/event.ts';
import { isIdName, isShardKeyName, roleOfField } from '../../../logs/fields/names.ts';
import { getField } from '../../../logs/lazy-event.ts';
import type { Excerpt } from '../excerpt.ts';
import { excerptOf } from '../excerpt.ts';
import { hashId } from './id-set.ts';
import { identifiersOf, RESOURCE } from './values.ts';

/** A record that names an entity and its version: `{ "orderId": "o-7", "version": 3 }`. */
export interface VersionRecord {
  /** The hash of the entity's id (see `hashId`). */
  hash: number;
  version: number;
  timeMs: number;
  templateId: number;
  excerpt: Excerpt;
}

/** A template's version field, and the fields that may identify the versioned entity. */
export interface VersionFields {
  version: string;
  names: readonly string[];
  /** Whether they are in nested fields or in the message text: `order=7 rev=3`. */
  inText: boolean;
}

const VERSION = /(?:^|[ ._-])(?:version|revision|rev)$|[a-z](?:Version|Revision|Rev)$/;
/** Fields whose ids do not identify a versioned entity. */
const NOT_VERSIONED =
  /trace|span|parent|request|^req|status|level|^(?:[pt]id|port)$|session|time|date|host|instance|addr|url|path|message|msg/i;
/** Software and format versions. Old and new ones are normally in use side by side. */
const SOFTWARE_VERSION =
  /(?:app|api|client|server|sdk|os|build|protocol|proto|http|tls|schema|format)[ ._-]?(?:version|revision|rev)$/i;
const NUMBERED = /(?:version|revision|rev)"?[=: ]{1,2}\d/i;
const MAX_NAMES = 5;
const MAX_RECORDS = 4_096;

/**
 * The entity versions that one stream logs, by the field that identifies the entity. Above 4,096 records, half of
 * the entities are dropped by hash. All streams therefore sample the same entities, each with all its versions.
 */
export class VersionLog {
  readonly records = new Map<string, VersionRecord[]>();
  /** Entities whose hash has none of these bits are kept. */
  mask = 0;

  /** Adds a record. `members` are its template's fields from `findVersionFields`. */
  add(event: LogEvent, members: VersionFields, templateId: number, file: string): void {
    const { timeMs } = event;
    if (timeMs === undefined) return;
    const values = members.inText ? identifiersOf(event) : undefined;
    const read = (name: string): unknown => (values ? values.get(name) : getField(event, name));
    const version = Number(read(members.version) ?? Number.NaN);
    if (!Number.isSafeInteger(version)) return;
    let excerpt: Excerpt | undefined;
    for (const name of members.names) {
      const value = read(name);
      if (typeof value !== 'string' && typeof value !== 'number') continue;
      const hash = hashId(String(value));
      if ((hash & this.mask) !== 0) continue;
      excerpt ??= excerptOf(file, event);
      this.#keep(name, [{ hash, version, timeMs, templateId, excerpt }]);
    }
  }

  merge(other: VersionLog): void {
    this.#applyMask(this.mask | other.mask);
    for (const [name, records] of other.records) this.#keep(name, records);
  }

  #keep(name: string, more: readonly VersionRecord[]): void {
    const known = this.records.get(name) ?? [];
    this.records.set(name, known);
    for (const record of more) if ((record.hash & this.mask) === 0) known.push(record);
    while ((this.records.get(name)?.length ?? 0) > MAX_RECORDS) this.#applyMask(this.mask * 2 + 1);
  }

  #applyMask(mask: number): void {
    if (mask === this.mask) return;
    this.mask = mask;
    for (const [name, records] of this.records)
      this.records.set(
        name,
        records.filter(({ hash }) => (hash & mask) === 0),
      );
  }
}

/** Finds the version fields of a record, which then apply to its template. Undefined if it has none. */
export function findVersionFields(event: LogEvent): VersionFields | undefined {
  if (!NUMBERED.test((event.own ?? event).raw)) return undefined;
  const values = [...identifiersOf(event)];
  const [version] =
    values.find(
      ([name, value]) => VERSION.test(name) && !SOFTWARE_VERSION.test(name) && typeof value === 'number',
    ) ?? [];
  const names = values.flatMap(([name, value]) =>
    !VERSION.test(name) &&
    /\d/.test(String(value)) &&
    !NOT_VERSIONED.test(name) &&
    (typeof value === 'string' || roleOfField(name).kind !== 'duration')
      ? name
      : [],
  );
  if (version === undefined || names.length === 0) return undefined;
  return {
    version,
    names: names.slice(0, MAX_NAMES),
    inText:
      event.fields?.[version] === undefined ||
      (names.includes(RESOURCE) &&
        !names.some((name) => name !== RESOURCE && (isIdName(name) || isShardKeyName(name)))),
  };
}
