/** Kinds of characters: what parts tokens, what parts the numbers of one value (`10:00:01,250`), letters and the like, digits. */
const BREAKING = 0;
const JOINING = 1;
const LETTER = 2;
const DIGIT = 3;

/** By byte: the kind in the two lowest bits, above it a random number that stands for the character. */
const TABLE = makeTable();
/** Text past this many characters has no part in a shape. */
const MAX_LENGTH = 1 << 16;
/** Reading bytes is twice as fast as `charCodeAt`. The byte after the text is 0, which ends a word. */
const scratch = Buffer.alloc(MAX_LENGTH + 1);

const WILDCARD = 0x2b7e1516;
/** Between a number and the word beside it stand fewer marks and blanks. */
const MAX_APART = 8;
const IS_NUMBER = /^\d+$/;
const COMMA = 44;
const SPACE = 32;

/** Tokens with digits that a shape hashes as they are, made by `keepTokens`: open-addressing hash tables. */
export interface KeptTokens {
  /** Tokens that may be kept. */
  readonly tokens: Int32Array;
  /** Those that are kept wherever they stand, and the others with what they are kept beside. */
  readonly places: Int32Array;
}

/**
 * Prepares words for `shapeOf`'s `keep`. Each word is split as `shapeOf` splits text, and its parts with digits are kept
 * (`er_dup_1062` is one part; of `http/1.1`, `1.1` is kept) in lower case, upper case and capitalised. A number beside a
 * word, `status 503` or `0 nodes`, is kept only beside one that ends or begins with the same two letters: small numbers
 * are everywhere, and each that is kept doubles the shapes of all lines that hold it.
 */
export function keepTokens(words: Iterable<string>): KeptTokens {
  const tokens = new Set<number>();
  const places = new Set<number>();
  for (const word of words) {
    const [first = '', second, ...more] = word.toLowerCase().split(' ');
    if (second !== undefined && more.length === 0 && (IS_NUMBER.test(first) || IS_NUMBER.test(second))) {
      const bytes = Buffer.from(`${first} ${second}`, 'latin1');
      const isBehind = IS_NUMBER.test(second);
      const beside = isBehind ? endingBefore(bytes, first.length + 1) : beginningAfter(bytes, first.length);
      for (const hash of partsWithDigits(isBehind ? second : first)) {
        tokens.add(hash);
        places.add(hash ^ beside);
      }
      continue;
    }
    const lower = word.toLowerCase();
    for (const form of [lower, word.toUpperCase(), lower.charAt(0).toUpperCase() + lower.slice(1)])
      for (const hash of partsWithDigits(form)) {
        tokens.add(hash);
        places.add(hash);
      }
  }
  return { tokens: tableOf(tokens), places: tableOf(places) };
}

function tableOf(hashes: ReadonlySet<number>): Int32Array {
  let size = 16;
  while (size < hashes.size * 8) size *= 2;
  const table = new Int32Array(size);
  for (const hash of hashes) {
    let slot = slotOf(hash, size);
    while (table[slot] !== 0) slot = (slot + 1) & (size - 1);
    table[slot] = hash;
  }
  return table;
}

/**
 * Hash, an integer below 2^53, of the kind of a line: every token that holds a digit counts as a wildcard, and wildcards
 * parted by `:`, `,`, `/` or `, ` as one, so that a list of numbers has one shape whatever its length. Tokens in `keep` are
 * hashed as they are. One pass, no allocation; each token by cyclic polynomials (Cohen 1997), tokens mixed in two lanes.
 */
export function shapeOf(text: string, keep?: KeptTokens): number {
  const length = scratch.write(text, 0, MAX_LENGTH, 'utf8');
  scratch[length] = 0;
  return shapeOfBytes(scratch, 0, length, keep);
}

/** The same of text in UTF-8 that stands in `[from, end)`; the byte at `end` must be no letter or digit. */
export function shapeOfBytes(bytes: Uint8Array, from: number, end: number, keep?: KeptTokens): number {
  const length = Math.min(end, from + MAX_LENGTH);
  // A constant of the module would be looked up anew for each byte.
  const table = TABLE;
  let laneA = 0x811c9dc5 | 0;
  let laneB = 0x2f0b4a87;
  let afterWildcard = false;
  let at = from | 0;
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
    let seen = 0;
    while ((value & LETTER) !== 0) {
      word = ((word << 7) | (word >>> 25)) ^ value;
      seen |= value;
      value = table[bytes[++at] ?? 0] ?? 0;
    }
    if ((seen & DIGIT) === DIGIT && (keep === undefined || !isKept(word, keep, bytes, wordStart, at))) {
      const isListComma = wordStart === start + 2 && bytes[start] === COMMA && bytes[start + 1] === SPACE;
      if (afterWildcard && (joining === JOINING || isListComma)) continue;
      word = WILDCARD;
      afterWildcard = true;
    } else afterWildcard = false;
    const mixed = word ^ Math.imul(separators, 0x9e3779b1);
    laneA = (Math.imul(laneA ^ mixed, 0x01000193) + 1) | 0;
    laneB = Math.imul(((laneB << 13) | (laneB >>> 19)) ^ mixed, 0x5bd1e995);
  }
  laneB = Math.imul(laneB ^ (laneB >>> 15), 0x2c1b3c6d);
  return (laneB >>> 11) * 0x1_0000_0000 + ((laneA ^ (laneA >>> 16)) >>> 0);
}

/** Whether the token in `[start, end)` of the hash is kept where it stands. */
function isKept(hash: number, keep: KeptTokens, bytes: Uint8Array, start: number, end: number): boolean {
  if (!holds(keep.tokens, hash)) return false;
  const { places } = keep;
  return (
    holds(places, hash) ||
    holds(places, hash ^ endingBefore(bytes, start)) ||
    holds(places, hash ^ beginningAfter(bytes, end))
  );
}

/** Stands for the last two letters or digits of the word before `start`. */
function endingBefore(bytes: Uint8Array, start: number): number {
  let at = start - 1;
  while (at > start - MAX_APART && !isAlphanumeric(bytes[at] ?? 0)) at--;
  return Math.imul(pairOf(bytes[at - 1] ?? 0, bytes[at] ?? 0), 0x9e3779b1);
}

/** Stands for the first two of the word after `end`. */
function beginningAfter(bytes: Uint8Array, end: number): number {
  let at = end;
  while (at < end + MAX_APART && !isAlphanumeric(bytes[at] ?? 0)) at++;
  return Math.imul(pairOf(bytes[at] ?? 0, bytes[at + 1] ?? 0), 0x85ebca6b);
}

/** Two characters in lower case as one number; what is neither letter nor digit counts as none. */
function pairOf(first: number, second: number): number {
  return ((isAlphanumeric(first) ? first | 32 : 1) << 8) | (second | 32);
}

function isAlphanumeric(byte: number): boolean {
  const lower = byte | 32;
  return (lower >= 97 && lower <= 122) || (byte >= 48 && byte <= 57);
}

function holds(table: Int32Array, hash: number): boolean {
  const size = table.length;
  for (let slot = slotOf(hash, size); ; slot = (slot + 1) & (size - 1)) {
    const entry = table[slot];
    if (entry === hash) return true;
    if (entry === 0) return false;
  }
}

function slotOf(hash: number, size: number): number {
  return (hash ^ (hash >>> 16)) & (size - 1);
}

/** The hashes of the parts of a word that hold digits. */
function partsWithDigits(word: string): number[] {
  const hashes: number[] = [];
  const bytes = Buffer.from(word, 'latin1');
  let hash = 0;
  let seen = 0;
  for (let at = 0; at <= bytes.length; at++) {
    const value = TABLE[bytes[at] ?? 0] ?? 0;
    if ((value & LETTER) !== 0) {
      hash = ((hash << 7) | (hash >>> 25)) ^ value;
      seen |= value;
      continue;
    }
    if ((seen & DIGIT) === DIGIT) hashes.push(hash);
    hash = 0;
    seen = 0;
  }
  return hashes;
}

function makeTable(): Int32Array {
  const table = new Int32Array(256);
  let random = 0x9e3779b9 | 0;
  for (let code = 0; code < 256; code++) {
    random ^= random << 13;
    random ^= random >>> 17;
    random ^= random << 5;
    table[code] = (random & ~3) | kindOf(String.fromCharCode(code));
  }
  return table;
}

function kindOf(character: string): number {
  if (/\d/.test(character)) return DIGIT;
  if (/[:,/]/.test(character)) return JOINING;
  return /[a-zA-Z_.-]|[^\0-\x7f]/.test(character) ? LETTER : BREAKING;
}
