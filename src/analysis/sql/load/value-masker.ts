/** Masks secrets in the values that go into the tables of `query_sql`, and caches the results. */

import { LRUCache } from 'lru-cache';
import { cleanText } from '#common/safety/clean-text';
import { maskSecrets } from '#common/safety/mask-secrets';
import { sanitizeLines } from '#common/safety/safe-output';
import { REDACTED } from '#common/safety/secrets/redaction';
import { flatten, mask } from '#telemetry/spans/readers/span-annotations';
import { MeasureFinder, typed } from '../values.ts';

const MAX_KNOWN = 50_000;
const MAX_KNOWN_CHARS = 500;

/** Masks values before they are stored, because `substr` would get a secret past the masking of results. */
export class ValueMasker {
  /** Most values recur, and masking is the slowest step of a load. */
  readonly #known = new LRUCache<string, string>({ max: MAX_KNOWN });
  /** Sees every attribute that is stored. */
  readonly measures = new MeasureFinder();

  text(text: string): string;
  text(text: string | undefined): string | undefined;
  text(text: string | undefined): string | undefined {
    // A secret may span lines, as a private key does.
    return (
      text &&
      this.#remember(text, () => sanitizeLines(text.includes('\n') ? maskSecrets(cleanText(text)) : text))
    );
  }

  /** The value of an attribute, masked by its name and by its content. */
  attribute(key: string, value: string): string {
    return this.#remember(`${key}\0${value}`, () => {
      const [, masked] = mask([key, value]);
      // `mask` also shortens and folds a value. That is undone unless its name showed a secret.
      const isShortened = masked !== value && !masked.includes(REDACTED);
      return isShortened ? this.text(value) : masked;
    });
  }

  /**
   * Lists of attributes in any span format, or plain objects, as the members of a JSON object without its braces.
   * @param keys the wanted keys, or undefined for all
   */
  members(lists: readonly unknown[], keys?: readonly string[]): string {
    const members: Record<string, unknown> = Object.create(null);
    for (const list of lists) {
      const copy: Record<string, unknown> = Object.create(null);
      for (const [given, text] of flatten(list)) {
        if (keys?.includes(given) === false) continue;
        const [key, value] = [this.text(given), typed(this.attribute(given, text))];
        this.measures.add(key, value);
        copy[key] = key in copy ? [copy[key], value].flat() : value;
      }
      for (const key in copy) members[key] ??= copy[key];
    }
    return JSON.stringify(members).slice(1, -1);
  }

  #remember(key: string, compute: () => string): string {
    let masked = this.#known.get(key);
    if (masked !== undefined) return masked;
    masked = compute();
    if (key.length <= MAX_KNOWN_CHARS) this.#known.set(key, masked);
    return masked;
  }
}
