import type { LogEvent } from '../../logs/event.ts';
import { getField } from '../../logs/fast-path.ts';
import type { Excerpt } from '../excerpt.ts';
import { excerptOf } from '../excerpt.ts';
import { hashId } from './id-set.ts';
import { isIdName, isShardKeyName, roleOfField } from './names.ts';
import { RESOURCE, recordValues } from './values.ts';

/** A record that names something in one of its versions: `{ "orderId": "o-7", "version": 3 }`. */
export interface VersionRecord {
  /** Of what it names, see `hashOfId`. */
  hash: number;
  version: number;
  timeMs: number;
  templateId: number;
  excerpt: Excerpt;
}

/** The members of a kind of record that hold the version, and what may be in that version. */
export interface VersionFields {
  version: string;
  names: readonly string[];
  /** Whether they stand in a member's members, or in the text: `order=7 rev=3`. */
  inText: boolean;
}

const VERSION = /(?:^|[ ._-])(?:version|revision|rev)$|[a-z](?:Version|Revision|Rev)$/;
/** Members that hold ids, but of nothing that is kept in versions. */
const NOT_VERSIONED =
  /trace|span|parent|request|^req|status|level|^(?:[pt]id|port)$|session|time|date|host|instance|addr|url|path|message|msg/i;
/** Versions of software and formats: old and new ones are in use side by side. */
const SOFTWARE_VERSION =
  /(?:app|api|client|server|sdk|os|build|protocol|proto|http|tls|schema|format)[ ._-]?(?:version|revision|rev)$/i;
const NUMBERED = /(?:version|revision|rev)"?[=: ]{1,2}\d/i;
const MAX_NAMES = 5;
const MAX_RECORDS = 4_096;

/**
 * The versions in which one stream's records name things, by the member that names them. Beyond 4,096 records
 * half of the things is let go, chosen by their hash: streams keep the same ones, each with all of its versions.
 */
export class VersionLog {
  readonly records = new Map<string, VersionRecord[]>();
  /** Things whose hash has none of these bits are kept. */
  mask = 0;

  /** Takes in a record; `members`: those of its kind, see `versionMembersOf`. */
  add(event: LogEvent, members: VersionFields, templateId: number, file: string): void {
    const { timeMs } = event;
    if (timeMs === undefined) return;
    const values = members.inText ? recordValues(event) : undefined;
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

  /** Joins what another log saw. */
  merge(other: VersionLog): void {
    this.#applyMask(this.mask | other.mask);
    for (const [name, records] of other.records) this.#keep(name, records);
  }

  /** Renames the templates. */
  remap(ids: (templateId: number) => number): void {
    for (const records of this.records.values())
      for (const record of records) record.templateId = ids(record.templateId);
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

/** Which values of a record, and so of its kind, tell of versions; undefined where it names none. */
export function findVersionFields(event: LogEvent): VersionFields | undefined {
  if (!NUMBERED.test((event.own ?? event).raw)) return undefined;
  const values = [...recordValues(event)];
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
