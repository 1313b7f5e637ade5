/** The 32-bit FNV-1a hash. Stored values depend on its results, so they must not change. */

/** The hash of nothing. */
export const EMPTY_HASH = 0x811c9dc5 | 0;

/** The hash of a sequence with one more integer. */
export function extendHash(hash: number, value: number): number {
  return Math.imul(hash ^ value, 0x01000193);
}

/** The hash of a text's UTF-16 code units. */
export function hashText(text: string): number {
  let hash = EMPTY_HASH;
  for (let i = 0; i < text.length; i++) hash = extendHash(hash, text.charCodeAt(i));
  return hash;
}
