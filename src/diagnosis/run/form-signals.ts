/** Which of the catalog's signals the records of a table state. The phrases are tried once for each form. */

import { loadCatalog } from '../../catalog/patterns/load-catalog.ts';
import type { Signal } from '../../catalog/patterns/names.ts';
import { catalogMatcher } from '../../catalog/signals/catalog-matcher.ts';
import type { SignalMatch } from '../../catalog/signals/signal.ts';
import { append } from '../../common/collections.ts';
import { mergeRows, type Rows } from '../../common/time-order.ts';
import type { LogEvent } from '../../logs/event.ts';
import type { TableAccess } from '../../table/table-access.ts';

/** Whether the writer of a line with this signal only reports something of another node. */
export function isAboutPeer(signal: Signal): boolean {
  return loadCatalog().signals.get(signal)?.about === 'peer';
}

export class FormSignals {
  readonly #access: TableAccess;
  readonly #rowsByForm: readonly Rows[];
  readonly #byForm = new Map<number, Signal[]>();
  readonly #forms = new Map<Signal, number[]>();

  constructor(access: TableAccess, rowsByForm: readonly Rows[]) {
    this.#access = access;
    this.#rowsByForm = rowsByForm;
  }

  /** Takes the signals of a row for those of its form. */
  learn(row: number): void {
    const { id, isOverflow } = this.#access.loaded.table.formOf(row);
    for (const { signal } of isOverflow ? [] : this.matchesOf(row)) this.#add(id, signal);
  }

  /** The same signals for a part of each form's rows. A form without any then has none. */
  within(rowsByForm: readonly Rows[]): FormSignals {
    const part = new FormSignals(this.#access, rowsByForm);
    for (const [id, signals] of this.#byForm)
      for (const signal of rowsByForm[id]?.length ? signals : []) part.#add(id, signal);
    return part;
  }

  #add(id: number, signal: Signal): void {
    append(this.#byForm, id, signal);
    append(this.#forms, signal, id);
  }

  /** The signals of a row's form. */
  of(row: number): readonly Signal[] {
    return this.#byForm.get(this.#access.loaded.table.form[row] ?? -1) ?? [];
  }

  /** The rows of each form that states any of the signals. */
  formsWith(...signals: readonly Signal[]): Rows[] {
    const ids = new Set(signals.flatMap((signal) => this.#forms.get(signal) ?? []));
    return [...ids].flatMap((id) => [this.#rowsByForm[id] ?? new Int32Array()]);
  }

  /** All rows whose form states any of the signals. */
  rowsWith(...signals: readonly Signal[]): Rows {
    return mergeRows(this.#access.loaded.table, this.formsWith(...signals));
  }

  /** The signals of this very record, with what their phrases capture. It parses the record, which takes some 50 µs. */
  matchesOf(row: number): SignalMatch[] {
    return this.matchesIn(this.#access.reader.event(row));
  }

  matchesIn(event: LogEvent): SignalMatch[] {
    return catalogMatcher().match(event);
  }
}
