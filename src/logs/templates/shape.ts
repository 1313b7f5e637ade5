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
/** The limit on punctuation and spaces between a number and its context word. */
const MAX_SEPARATORS = 8;
const IS_NUMBER = /^\d+$/;
const COMMA = 44;
const SPACE = 32;

/** Open-addressing hash tables of the tokens with digits that a shape does not mask. Built by `keepTokens`. */
export interface KeptTokens {
  /** Tokens that may be kept. */
  readonly tokens: Int32Array;
  /** The hash of each token that is always kept, and of each other token combined with its context. */
  readonly places: Int32Array;
}

/**
 * Builds the `keep` argument of `shapeOf`. Each word is split like a text, and its parts with digits are kept in
 * lower case, upper case and capitalized (`er_dup_1062` is one part; of `http/1.1`, `1.1` is kept). A number with
 * a context word, as in `status 503` or `0 nodes`, is kept only next to a word with the same two nearest letters.
 * Small numbers are everywhere, and each kept one doubles the shapes of the lines that contain it.
 */
export function keepTokens(words: Iterable<string>): KeptTokens {
  const tokens = new Set<number>();
  const places = new Set<number>();
  for (const word of words) {
    const [first = '', second, ...more] = word.toLowerCase().split(' ');
    if (second !== undefined && more.length === 0 && (IS_NUMBER.test(first) || IS_NUMBER.test(second))) {
      const bytes = Buffer.from(`${first} ${second}`, 'latin1');
      const isNumberLast = IS_NUMBER.test(second);
      const beside = isNumberLast
        ? endingBefore(bytes, 0, first.length + 1)
        : beginningAfter(bytes, first.length, bytes.length);
      for (const hash of partsWithDigits(isNumberLast ? second : first)) {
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
  return { tokens: buildTable(tokens), places: buildTable(places) };
}

function buildTable(hashes: ReadonlySet<number>): Int32Array {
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
 * Hashes a line to its shape, an integer below 2^53. Every token with a digit counts as a wildcard, except those
 * in `keep`. Wildcards separated by `:`, `,`, `/` or `, ` count as one, so a list of numbers has one shape for any
 * length. One pass without allocation: tokens are hashed by cyclic polynomials (Cohen 1997) and mixed in two
 * lanes.
 */
export function shapeOf(text: string, keep?: KeptTokens): number {
  const length = scratch.write(text, 0, MAX_LENGTH, 'utf8');
  scratch[length] = 0;
  return shapeOfBytes(scratch, 0, length, keep);
}

/** `shapeOf` for UTF-8 text in `[from, end)`. The byte at `end` must not be a letter or digit. */
export function shapeOfBytes(bytes: Uint8Array, from: number, end: number, keep?: KeptTokens): number {
  const length = Math.min(end, from + MAX_LENGTH);
  // A module constant would be looked up again for each byte.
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
    let classes = 0;
    while ((value & LETTER) !== 0) {
      word = ((word << 7) | (word >>> 25)) ^ value;
      classes |= value;
      value = table[bytes[++at] ?? 0] ?? 0;
    }
    if (
      (classes & DIGIT) === DIGIT &&
      (keep === undefined ||
        !contains(keep.tokens, word) ||
        !isKeptAt(word, keep, endingBefore(bytes, from, wordStart), beginningAfter(bytes, at, length)))
    ) {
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

/** Whether a token that may be kept is kept between these neighbors. */
function isKeptAt(hash: number, { places }: KeptTokens, before: number, after: number): boolean {
  return contains(places, hash) || contains(places, hash ^ before) || contains(places, hash ^ after);
}

/** Hashes the last two characters of the word before `start`, in a text that begins at `from`. */
function endingBefore(bytes: Uint8Array, from: number, start: number): number {
  let at = start - 1;
  while (at >= from && at > start - MAX_SEPARATORS && !isAlphanumeric(bytes[at] ?? 0)) at--;
  const pair = pairOf(at > from ? (bytes[at - 1] ?? 0) : 0, at >= from ? (bytes[at] ?? 0) : 0);
  return Math.imul(pair, 0x9e3779b1);
}

/** Hashes the first two characters of the word after `stop`, in a text that ends at `end`. */
function beginningAfter(bytes: Uint8Array, stop: number, end: number): number {
  let at = stop;
  while (at < end && at < stop + MAX_SEPARATORS && !isAlphanumeric(bytes[at] ?? 0)) at++;
  return Math.imul(
    pairOf(at < end ? (bytes[at] ?? 0) : 0, at + 1 < end ? (bytes[at + 1] ?? 0) : 0),
    0x85ebca6b,
  );
}

/** Packs two characters in lower case into one number. A first one that is not alphanumeric counts as absent. */
function pairOf(first: number, second: number): number {
  return ((isAlphanumeric(first) ? first | 32 : 1) << 8) | (second | 32);
}

function isAlphanumeric(byte: number): boolean {
  const lower = byte | 32;
  return (lower >= 97 && lower <= 122) || (byte >= 48 && byte <= 57);
}

function contains(table: Int32Array, hash: number): boolean {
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
  let classes = 0;
  for (let at = 0; at <= bytes.length; at++) {
    const value = TABLE[bytes[at] ?? 0] ?? 0;
    if ((value & LETTER) !== 0) {
      hash = ((hash << 7) | (hash >>> 25)) ^ value;
      classes |= value;
      continue;
    }
    if ((classes & DIGIT) === DIGIT) hashes.push(hash);
    hash = 0;
    classes = 0;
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
    table[code] = (random & ~3) | classify(String.fromCharCode(code));
  }
  return table;
}

function classify(character: string): number {
  if (/\d/.test(character)) return DIGIT;
  if (/[:,/]/.test(character)) return JOINING;
  return /[a-zA-Z_.-]|[^\0-\x7f]/.test(character) ? LETTER : BREAKING;
}
