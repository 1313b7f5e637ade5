/**
 * Remembers which columns of which tables hold secrets, so that a value in `INSERT INTO users VALUES (…)` can be
 * masked. Statements and replies on any connection add to this knowledge. A table is known by its name alone.
 */

import { LRUCache } from 'lru-cache';
import type { KnownSecrets } from '#common/safety/known-secrets';
import { MIN_VALUE_CHARS } from '#common/safety/secrets/value-set';
import { detach } from '#common/shorten';

const MAX_TABLES = 5_000;
const MAX_WAITING_CHARS = 1_000_000;
const ENTRY_CHARS = 50;

export class TableColumns {
  readonly #secrets: KnownSecrets;
  readonly #withSecret = new LRUCache<string, true>({ max: MAX_TABLES });
  /** For each table, whether each column, in order, is named like a secret. */
  readonly #orders = new LRUCache<string, readonly boolean[]>({ max: MAX_TABLES });
  /** The values that were inserted by position into tables whose columns are not known yet. */
  readonly #waiting = new Map<string, { column: number; value: string }[]>();
  #waitingChars = 0;

  constructor(secrets: KnownSecrets) {
    this.#secrets = secrets;
  }

  hasSecret(table: string): boolean {
    return this.#withSecret.has(table);
  }

  orderOf(table: string): readonly boolean[] | undefined {
    return this.#orders.get(table);
  }

  /** Notes that some column of a table is named like a secret. */
  noteSecret(table: string): void {
    this.#withSecret.set(detach(table), true);
  }

  noteOrder(table: string, areSecret: readonly boolean[]): void {
    this.#orders.set(detach(table), areSecret);
    if (areSecret.includes(true)) this.noteSecret(table);
    for (const { column, value } of this.#waiting.get(table) ?? []) {
      if (areSecret[column]) this.#secrets.learn(value, 'named');
      this.#waitingChars -= value.length + ENTRY_CHARS;
    }
    this.#waiting.delete(table);
  }

  /** Learns a value as a secret if its column is named like one, now or once the table's columns are known. */
  noteValue(table: string, column: number, value: string): void {
    if (value.length < MIN_VALUE_CHARS) return;
    const order = this.#orders.get(table);
    if (order?.[column]) this.#secrets.learn(value, 'named');
    if (order !== undefined || this.#waitingChars > MAX_WAITING_CHARS) return;
    this.#waiting.getOrInsert(detach(table), []).push({ column, value: detach(value) });
    this.#waitingChars += value.length + ENTRY_CHARS;
  }
}
