/** The rows of the table that mention ids, as records of those ids. */

import { memoize } from '../../../common/collections.ts';
import type { Level } from '../../../logs/event.ts';
import type { KeptRecord } from '../../records/statements/kept-record.ts';
import type { RecordTable, RowForm } from '../../records/table/record-table.ts';
import type { Source } from '../../records/table/sources.ts';

/** The template, level, events and stage of a record, without its ids. Records equal in these share one object. */
export interface RecordKind extends Pick<RowForm, 'events' | 'parts'> {
  /** A hash of the other fields. Its sum over an id's records identifies the id's class, in any order. */
  readonly hash: number;
  readonly templateId: number;
  readonly level: Level | undefined;
}

/** One field of the rows that have one form and source. */
export interface IdField {
  readonly source: Source;
  readonly kind: RecordKind;
  readonly name: string;
  /** The positions of the id and of the writer among the values of a row. */
  readonly at: number;
  readonly writerAt: number;
}

/** The mentions of the ids of one form, by column. */
export interface Mentions {
  readonly rows: number[];
  readonly fields: IdField[];
}

/** Finds the mentions of ids, and makes records of them. */
export class IdRows {
  readonly #kinds = new Map<string, RecordKind>();
  readonly #writers = new Map<number, string>();

  /** The mentions of one form, or of any, in the timed rows of some sources, up to a time. */
  mentionsOf(idForm: string | undefined, sources: readonly Source[], untilMs: number): Mentions {
    const mentions: Mentions = { rows: [], fields: [] };
    for (const source of sources) {
      const { table, rows } = source.stats;
      const fieldsOf = memoize((form: RowForm) => this.#fieldsOf(idForm, form, source));
      for (const row of rows) {
        const timeMs = table.timeOf(row);
        if (!timeMs || timeMs > untilMs) continue;
        for (const field of fieldsOf(table.formOf(row))) {
          mentions.rows.push(row);
          mentions.fields.push(field);
        }
      }
    }
    return mentions;
  }

  #fieldsOf(wanted: string | undefined, { fields, events, parts }: RowForm, source: Source): IdField[] {
    const {
      templateId,
      stats: { level },
    } = source;
    const key = `${templateId} ${level} ${[...events]} ${[...parts]}`;
    const kind = this.#kinds.get(key) ?? { hash: hashOf(key), templateId, level, events, parts };
    this.#kinds.set(key, kind);
    const writerAt = fields.findIndex(({ role }) => role === 'writer');
    return fields.flatMap(({ idForm, name }, at) =>
      idForm !== undefined && idForm === (wanted ?? idForm) ? { source, kind, name, at, writerAt } : [],
    );
  }

  recordOf(row: number, field: IdField): IdRecord {
    const { table } = field.source.stats;
    if (field.writerAt < 0) return new IdRecord(row, field, undefined);
    const hash = table.valueAt(row, field.writerAt);
    if (!this.#writers.has(hash)) this.#writers.set(hash, table.textOf(row, field.writerAt));
    return new IdRecord(row, field, this.#writers.get(hash));
  }
}

/** A record of one id. It is parsed only when `id` or `record` is read. */
export class IdRecord {
  readonly kind: RecordKind;
  /** The name of the id in the record. */
  readonly idName: string;
  readonly stream: string;
  /** The worker or logger that it names. */
  readonly writer: string | undefined;
  readonly timeMs: number;
  readonly file: string;
  readonly line: number;
  readonly #table: RecordTable;
  readonly #row: number;
  readonly #at: number;

  constructor(row: number, { source, kind, name, at }: IdField, writer: string | undefined) {
    const { table } = source.stats;
    this.kind = kind;
    this.idName = name;
    this.stream = source.stream;
    this.writer = writer;
    this.timeMs = table.clockOf(row);
    this.file = table.fileOf(row);
    this.line = table.lineOf(row);
    this.#table = table;
    this.#row = row;
    this.#at = at;
  }

  get id(): string {
    return this.#table.textOf(this.#row, this.#at);
  }

  /** The number at the end of the id, or NaN. */
  get serial(): number {
    return this.#table.valueAt(this.#row, this.#at + 1);
  }

  get record(): KeptRecord {
    return this.#table.record(this.#row);
  }
}

/** A 32-bit FNV-1a hash. */
function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash;
}
