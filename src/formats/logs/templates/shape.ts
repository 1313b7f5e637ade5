/**
 * Computes the shape of a line: a fast hash that is equal for lines that differ only in words with digits,
 * such as `job 17 failed` and `job 18 failed`.
 */
import { EMPTY_HASH, extendHash } from '#common/hash';
import { seededRandom } from '#common/random';

/** Character classes: token separators, separators within one value (`10:00:01,250`), word characters, digits. */
const BREAKING = 0;
const JOINING = 1;
const LETTER = 2;
const DIGIT = 3;

/** For each byte: its class in the two lowest bits, and a random hash value above them. */
const TABLE = makeTable();
/** Text past this many characters does not affect a shape. */
const MAX_LENGTH = 1 << 16;
/** Reading bytes is twice as fast as `charCodeAt`. The byte after the text is 0, which ends a word. */
const scratch = Buffer.alloc(MAX_LENGTH + 1);

const WILDCARD = 0x2b7e1516;
const COMMA = 44;
const SPACE = 32;

/**
 * Hashes a line to its shape, an integer below 2^53. Every token with a digit counts as a wildcard.
 * Wildcards separated by `:`, `,`, `/` or `, ` count as one, so a list of numbers has one shape for any
 * length. One pass without allocation: tokens are hashed by cyclic polynomials (Cohen 1997) and mixed into two
 * halves.
 */
export function shapeOf(text: string): number {
  const length = scratch.write(text, 0, MAX_LENGTH, 'utf8');
  scratch[length] = 0;
  // A module constant would be looked up again for each byte.
  const bytes = scratch;
  const table = TABLE;
  let low = EMPTY_HASH;
  let high = 0x2f0b4a87;
  let afterWildcard = false;
  let at = 0;
  while (at < length) {
    const start = at;
    let value = table[bytes[at] ?? 0] ?? 0;
    let separators = 0;
    let joining = JOINING;
    while ((value & LETTER) === 0 && at < length) {
      separators = ((separators << 7) | (separators >>> 25)) ^ value;
      joining &= value;
      value = table[bytes[++at] ?? 0] ?? 0;
    }
    const wordStart = at;
    let word = 0;
    let classes = 0;
    while ((value & LETTER) !== 0) {
      word = ((word << 7) | (word >>> 25)) ^ value;
      classes |= value;
      value = table[bytes[++at] ?? 0] ?? 0;
    }
    if ((classes & DIGIT) === DIGIT) {
      const isListComma = wordStart === start + 2 && bytes[start] === COMMA && bytes[start + 1] === SPACE;
      if (afterWildcard && (joining === JOINING || isListComma)) continue;
      word = WILDCARD;
      afterWildcard = true;
    } else afterWildcard = false;
    const mixed = word ^ Math.imul(separators, 0x9e3779b1);
    low = (extendHash(low, mixed) + 1) | 0;
    high = Math.imul(((high << 13) | (high >>> 19)) ^ mixed, 0x5bd1e995);
  }
  high = Math.imul(high ^ (high >>> 15), 0x2c1b3c6d);
  return (high >>> 11) * 0x1_0000_0000 + ((low ^ (low >>> 16)) >>> 0);
}

function makeTable(): Int32Array {
  const table = new Int32Array(256);
  const random = seededRandom(1);
  for (let code = 0; code < 256; code++)
    table[code] = ((random() * 2 ** 32) & ~3) | classify(String.fromCharCode(code));
  return table;
}

function classify(character: string): number {
  if (/\d/.test(character)) return DIGIT;
  if (/[:,/]/.test(character)) return JOINING;
  return /[a-zA-Z_.-]|[^\0-\x7f]/.test(character) ? LETTER : BREAKING;
}
