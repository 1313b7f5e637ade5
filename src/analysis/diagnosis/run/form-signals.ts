/**
 * An index of the signals that log records state. A signal is the catalog's name for a statement, such as
 * `connection-refused`, and is recognized by phrases. To save time, the phrases are tried once for each
 * variant: the records that differ only in values that do not change what they report.
 */

import { loadCatalog } from '#catalog/patterns/load-catalog';
import type { Signal } from '#catalog/patterns/names';
import { catalogMatcher } from '#catalog/signals/catalog-matcher';
import type { SignalMatch } from '#catalog/signals/signal';
import { mergeRows, type Rows } from '#common/time-order';
import type { LogEvent } from '#formats/logs/event';
import type { TableAccess } from '#telemetry/table/table-access';

/** Whether the writer of a line with this signal only reports something of another node. */
export function isAboutPeer(signal: Signal): boolean {
  return loadCatalog().signals.get(signal)?.about === 'peer';
}

/** The signals of a record, and the text of those phrases whose duration decides whether they match. */
export function readSignals(event: LogEvent): { signals: Signal[]; timedPhrases: string[] } {
  const matches = catalogMatcher().matchAnyDuration(event);
  const { raw, rest } = event.own ?? event;
  return {
    signals: matches
      .filter((match) => !catalogMatcher().isTooShort(match, event))
      .map(({ signal }) => signal),
    timedPhrases: matches
      .filter((match) => catalogMatcher().isTooShort(match, event) !== undefined)
      .map(({ lineOffset, start, end }) => (rest?.[lineOffset - 1] ?? raw).slice(start, end)),
  };
}

/** What is needed here of the variants of a run's forms. */
interface Stated {
  /** The variant of each row. */
  readonly column: Uint32Array;
  readonly variants: readonly ({ readonly signals: readonly Signal[] } | undefined)[];
}

export class FormSignals {
  readonly #access: TableAccess;
  readonly #stated: Stated;
  readonly #rowsByVariant: readonly Rows[];
  readonly #variants = new Map<Signal, number[]>();

  constructor(access: TableAccess, stated: Stated, rowsByVariant: readonly Rows[]) {
    this.#access = access;
    this.#stated = stated;
    this.#rowsByVariant = rowsByVariant;
    for (const id of rowsByVariant.keys())
      for (const signal of this.#ofVariant(id)) this.#variants.getOrInsert(signal, []).push(id);
  }

  /** The same signals for a part of each variant's rows. A variant without any then has none. */
  within(rowsByVariant: readonly Rows[]): FormSignals {
    return new FormSignals(this.#access, this.#stated, rowsByVariant);
  }

  #ofVariant(id: number): readonly Signal[] {
    return (this.#rowsByVariant[id]?.length ? this.#stated.variants[id]?.signals : undefined) ?? [];
  }

  /** The signals of a row's variant. */
  of(row: number): readonly Signal[] {
    return this.#ofVariant(this.#stated.column[row] ?? -1);
  }

  /** The rows of each variant that states any of the signals. All rows of a list have one form. */
  formsWith(...signals: readonly Signal[]): Rows[] {
    const ids = new Set(signals.flatMap((signal) => this.#variants.get(signal) ?? []));
    return [...ids].flatMap((id) => [this.#rowsByVariant[id] ?? new Int32Array()]);
  }

  /** All rows that state any of the signals. */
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
