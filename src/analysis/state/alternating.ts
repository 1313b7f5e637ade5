/**
 * Reads a list in which names and values alternate as a mapping: `["a", 1, "b", 2]` becomes `{a: 1, b: 2}`.
 * HGETALL, CONFIG GET and `etcdctl get` reply with such lists.
 */

import { isSecretNeighbor } from '#common/safety/secrets/neighbors';
import { looksSecret } from '#common/safety/secrets/values';
import { isScalar, type Mapping, MappingBuilder, memberOf, sizeOf, type Value } from './value.ts';

const SAMPLED_ITEMS = 200;

/**
 * Reads the snapshots (the state files of the nodes) in turn. Nothing marks an alternating list, so lists are
 * read as pairs only if that fits every snapshot.
 */
export class AlternatingLists {
  #firstNames: readonly string[] | undefined;
  #isRefuted = false;

  /** Whether a snapshot showed that the lists are plain lists. Snapshots read as pairs must then be read again. */
  get isRefuted(): boolean {
    return this.#isRefuted;
  }

  /**
   * The pairs of a snapshot; undefined if it is no such list.
   * @param isReply whether a client printed the list. JSON could have used an object, so its lists need more evidence.
   */
  read(root: Value, isReply: boolean): Mapping | undefined {
    if (this.#isRefuted || !Array.isArray(root) || (root.length === 0 && !isReply)) return undefined;
    const pairs = pairUp(root);
    this.#isRefuted = pairs === undefined || (sizeOf(pairs) > 0 && !this.#fits(root, pairs, isReply));
    return this.#isRefuted ? undefined : pairs;
  }

  #fits(items: readonly Value[], pairs: Mapping, isReply: boolean): boolean {
    const sample = items.slice(0, SAMPLED_ITEMS).map(String);
    const names = sample.filter((_, i) => i % 2 === 0);
    const values = sample.filter((_, i) => i % 2 === 1);
    if (this.#firstNames !== undefined) {
      // In a plain set, members change places, so an item that was a name in the first snapshot may turn up
      // as a value. A real name does not.
      const lacked = this.#firstNames.filter((name) => memberOf(pairs, name) === undefined);
      return lacked.length < this.#firstNames.length && !lacked.some((name) => values.includes(name));
    }
    this.#firstNames = names;
    // In the first snapshot, half of the values must look unlike the names. In a client's reply it is enough
    // that most names have no digit.
    const shapes = new Set(names.map(shapeOf));
    const unlike = values.filter((value) => !shapes.has(shapeOf(value)));
    return (
      unlike.length * 2 >= values.length ||
      (isReply && names.filter((name) => /\d/.test(name)).length * 2 < names.length)
    );
  }
}

/** Undefined unless every other item is a distinct name. */
function pairUp(items: readonly Value[]): Mapping | undefined {
  const builder = new MappingBuilder();
  for (let i = 0; i < items.length; i += 2) {
    const [name, value] = [items[i], items[i + 1]];
    if (
      typeof name !== 'string' ||
      !/^[^\s{["][^\n]{0,500}$/.test(name) ||
      !isScalar(value) ||
      !builder.set(name, value)
    )
      return undefined;
    // If a value is the name of a secret that follows it, the pairs are off by one, and the secret would be
    // shown as a name.
    if (
      typeof value === 'string' &&
      isSecretNeighbor(value, String(items[i + 2] ?? '')) &&
      looksSecret(String(items[i + 2]))
    )
      return undefined;
  }
  return builder.build();
}

/** `user:17` and `cart:9` have one shape, and so have all hashes. */
function shapeOf(item: string): string {
  return item
    .slice(0, 100)
    .replace(/[\p{L}\d]+/gu, (word) => (/^\d+$/.test(word) ? '0' : /\d/.test(word) ? 'x' : 'a'));
}
