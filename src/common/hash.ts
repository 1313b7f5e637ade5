/** The 32-bit FNV-1a hash. Stored values depend on its results, so they must not change. */

export const FNV_PRIME = 0x01000193;
/** 2^32 divided by the golden ratio. Multiplying by it spreads the bits of a hash. */
export const GOLDEN_RATIO = 0x9e3779b1;

/** The hash of nothing. */
export const EMPTY_HASH = 0x811c9dc5 | 0;

/** The hash of a sequence with one more integer. */
export function extendHash(hash: number, value: number): number {
  return Math.imul(hash ^ value, FNV_PRIME);
}

/** The hash of a text's UTF-16 code units. */
export function hashText(text: string): number {
  let hash = EMPTY_HASH;
  for (let i = 0; i < text.length; i++) hash = extendHash(hash, text.charCodeAt(i));
  return hash;
}
